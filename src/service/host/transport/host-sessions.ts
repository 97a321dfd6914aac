import {
  type Bound,
  type Links,
  type Module,
  type NodeId,
  network,
  type Sessions,
  stack,
} from "../../../model/index.ts";

/** On channels with this prefix, the host reports sessions as messages from the node to itself. */
export const sessionChannelPrefix = "sessions/";

/** A message of the host on such a channel. */
export interface SessionNews {
  readonly kind: "opened" | "ended";
  readonly peer: NodeId;
  readonly session: number;
}

const hostSessionModule = <M>(): Module<{
  provides: Sessions<M>;
  uses: { wire: Links<M | SessionNews> };
  state: Record<never, never>;
}> => ({
  name: "sessions of the host",
  source: "RFC 9293",
  init: () => ({}),
  upon: {
    request: {
      send(_s, io, to, message) {
        // A module can't send to its own node: on this channel, messages from the node to itself are the host's reports
        // of sessions.
        if (to === io.self) io.note("has no session with itself");
        else io.wire.send(to, message);
      },
    },
    wire: {
      deliver(_s, io, from, message) {
        if (from !== io.self) return io.up.deliver(from, message as M);
        const news = message as SessionNews;
        io.up[news.kind](news.peer, news.session);
      },
    },
  },
});

/**
 * Sessions over TCP: one connection is one session. A stack for `NodeHost` uses this where a simulated stack has
 * `sessionLink` over a fair-loss network. Within a session, messages arrive in order and without gaps. Both ends are
 * notified when it ends, and the next session with the same peer has a higher number. Not for members of a family.
 */
export const hostSessions = <M>(name: string): Bound<Sessions<M>> =>
  stack(hostSessionModule<M>(), { wire: network<M | SessionNews>(`${sessionChannelPrefix}${name}`) });
