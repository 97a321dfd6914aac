import type { Module, NodeId } from "../../../../model/index.ts";
import { perNode } from "../../../../model/index.ts";
import type { Broadcast } from "../broadcast.ts";

/** A message, or a notification that its sender's clock has passed this time. */
export type Timed<M> =
  | { readonly kind: "message"; readonly time: number; readonly message: M }
  | { readonly kind: "heard"; readonly time: number };

/** A message that can't be delivered yet. */
interface Waiting<M> {
  readonly time: number;
  readonly origin: NodeId;
  readonly message: M;
}

/** The broadcast's rule, which a known bug can change. */
export interface LamportTotalOrderRules {
  /**
   * Whether the message with the smallest timestamp may be delivered, given the latest time received from each process.
   */
  readonly nothingSmallerToCome: (time: number, heard: readonly number[]) => boolean;
}

/**
 * The textbook rule: every process has sent a later timestamp. Links are FIFO, so no smaller timestamp is in transit.
 */
const lamportTotalOrderRules: LamportTotalOrderRules = {
  nothingSmallerToCome: (time, heard) => heard.every((latest) => latest > time),
};

/** Timestamps, with ties broken by process id: a total order that contains happens-before. */
const earlier = <M>(a: Waiting<M>, b: Waiting<M>): boolean =>
  a.time < b.time || (a.time === b.time && a.origin < b.origin);

/**
 * Total-order broadcast by Lamport clocks: deliver in timestamp order, and only after every process has sent a later
 * timestamp. The order is also FIFO and causal. A single silent process blocks all deliveries (TOB1).
 *
 * The broadcast below must be FIFO. If links reorder messages, a later timestamp doesn't rule out earlier ones in
 * transit.
 *
 * Source: Lamport 1978, "Time, Clocks, and the Ordering of Events"; Kleppmann, Distributed Systems, lecture 4.
 */
export const lamportTotalOrderBroadcast = <M>({
  rules,
}: {
  readonly rules?: Partial<LamportTotalOrderRules>;
} = {}): Module<{
  provides: Broadcast<M>;
  uses: { fifo: Broadcast<Timed<M>> };
  state: { clock: number; heard: number[]; waiting: Waiting<M>[] };
}> => {
  const { nothingSmallerToCome } = { ...lamportTotalOrderRules, ...rules };
  return {
    name: "total-order broadcast by Lamport clocks",
    source: "Lamport 1978",
    init: ({ nodes }) => ({ clock: 0, heard: perNode(nodes, () => 0), waiting: [] }),
    upon: {
      request: {
        broadcast(s, io, message) {
          io.fifo.broadcast({ kind: "message", time: ++s.clock, message });
        },
      },
      fifo: {
        deliver(s, io, from, timed) {
          s.clock = Math.max(s.clock, timed.time) + 1;
          s.heard[from] = timed.time;
          if (timed.kind === "message") {
            s.waiting.push({ time: timed.time, origin: from, message: timed.message });
            io.fifo.broadcast({ kind: "heard", time: ++s.clock });
          }
          while (s.waiting.length > 0) {
            const first = s.waiting.reduce((least, other) => (earlier(other, least) ? other : least));
            if (!nothingSmallerToCome(first.time, s.heard)) return;
            s.waiting.splice(s.waiting.indexOf(first), 1);
            io.up.deliver(first.origin, first.message);
          }
        },
      },
    },
  };
};
