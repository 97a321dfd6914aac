import type { Links, Module, Sessions } from "../../../../model/index.ts";

/** A control message that tells a server that its session (connection) with the sender has ended or opened. */
export interface SessionNotice {
  readonly kind: "session ended" | "session opened";
  readonly session: number;
}

const isNotice = (message: unknown): message is SessionNotice => {
  const { kind } = message as { readonly kind?: unknown };
  return kind === "session ended" || kind === "session opened";
};

/**
 * A stand-in for the connections between servers. It passes messages through unchanged, and ends a connection only when
 * it receives a `SessionNotice` from the script.
 */
export const scriptedSessions = <M>(): Module<{
  provides: Sessions<M>;
  uses: { links: Links<M | SessionNotice> };
  state: Record<never, never>;
}> => ({
  name: "scripted sessions",
  source: "RFC 9293, TCP, section 3.6: both ends learn that a connection has closed",
  init: () => ({}),
  start(_s, io) {
    for (const peer of io.nodes) if (peer !== io.self) io.up.opened(peer, io.incarnation + 1);
  },
  upon: {
    request: {
      send: (_s, io, to, message) => io.links.send(to, message),
    },
    links: {
      deliver(_s, io, from, message) {
        if (!isNotice(message)) return io.up.deliver(from, message);
        if (message.kind === "session ended") io.up.ended(from, message.session);
        else io.up.opened(from, message.session);
      },
    },
  },
});
