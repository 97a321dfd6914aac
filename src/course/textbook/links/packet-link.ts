import type { Links, Module, NodeId } from "../../../model/index.ts";

/** Part `index` of the `count` parts of a message. */
interface Packet {
  readonly kind: "packet";
  readonly message: number;
  readonly index: number;
  readonly count: number;
  readonly data: string;
}

/** A message between the two ends of a packet link. */
export type PacketFrame = Packet | { readonly kind: "ack" };

/** Options of a packet link. */
export interface PacketLinkOptions {
  /** Characters of a message in one packet. */
  readonly payload: number;
  /** Maximum number of unacknowledged packets. */
  readonly windowSize: number;
  readonly bug?: "joins-in-arrival-order" | undefined;
}

/**
 * Splits a text into packets, and joins them at the receiver. At most one window of packets is in flight, so the link
 * carries at most one window per round trip, whatever its bandwidth. It does not retransmit.
 *
 * Source: fragmentation as in RFC 791, with a window as in RFC 9293.
 */
export const packetLink = ({
  payload,
  windowSize,
  bug,
}: PacketLinkOptions): Module<{
  provides: Links<string>;
  uses: { links: Links<PacketFrame> };
  state: { sent: number; inFlight: number; queue: { to: NodeId; packet: Packet }[]; parts: Map<string, Packet[]> };
}> => ({
  name: "packet link",
  source: "RFC 791 (fragmentation), RFC 9293 (window)",
  init: () => ({ sent: 0, inFlight: 0, queue: [], parts: new Map() }),
  whenever(s, io) {
    for (const { to, packet } of s.queue.splice(0, windowSize - s.inFlight)) {
      s.inFlight++;
      io.links.send(to, packet);
    }
  },
  upon: {
    request: {
      send(s, _io, to, text) {
        const message = s.sent++;
        const count = Math.max(1, Math.ceil(text.length / payload));
        for (let index = 0; index < count; index++) {
          const data = text.slice(index * payload, (index + 1) * payload);
          s.queue.push({ to, packet: { kind: "packet", data, index, count, message } });
        }
      },
    },
    links: {
      deliver(s, io, from, packet) {
        if (packet.kind === "ack") {
          s.inFlight--;
          return;
        }
        io.links.send(from, { kind: "ack" });
        const key = `${from}/${packet.message}`;
        const parts = [...(s.parts.get(key) ?? []).filter(({ index }) => index !== packet.index), packet];
        s.parts.set(key, parts);
        if (parts.length < packet.count) return;
        s.parts.delete(key);
        const ordered = bug === "joins-in-arrival-order" ? parts : parts.toSorted((a, b) => a.index - b.index);
        io.up.deliver(from, ordered.map(({ data }) => data).join(""));
      },
    },
  },
});
