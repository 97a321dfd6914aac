import type { Links, Module, NodeId, Port } from "../../../model/index.ts";

/** Asks which processes are there. */
interface RollCall extends Port {
  readonly requests: { readonly ask: (round: number) => void };
  readonly indications: {
    /** This process received the question. */
    readonly asked: (round: number) => void;
    readonly present: (round: number, nodes: readonly NodeId[]) => void;
  };
}

/** Options of a roll call. */
export interface RollCallOptions {
  /** The known bound on delays. Without one, the caller waits for a majority instead of a timeout. */
  readonly delayMsMax?: number;
  readonly bug?: "one-way-timeout" | "waits-for-every-pong" | "counts-old-pongs" | undefined;
}

/**
 * One process pings the others, and lists those that reply. With a bound on delays it can wait for every live process.
 * Without one it can't tell slow from crashed, and must go on with a majority.
 */
export const rollCall = ({
  delayMsMax,
  bug,
}: RollCallOptions): Module<{
  provides: RollCall;
  uses: { links: Links<{ readonly kind: "ping" | "pong"; readonly round: number }> };
  state: { round: number | null; present: Set<NodeId> };
  timers: { timeout: [] };
}> => ({
  name: "roll call",
  source: "Cachin, Guerraoui, Rodrigues 2011, chapter 2",
  init: () => ({ round: null, present: new Set() }),
  upon: {
    request: {
      ask(s, io, round) {
        s.round = round;
        s.present = new Set([io.self]);
        for (const node of io.nodes) if (node !== io.self) io.links.send(node, { kind: "ping", round });
        if (delayMsMax === undefined) return;
        const roundTripMs = bug === "one-way-timeout" ? delayMsMax : 2 * delayMsMax;
        io.timers.timeout.set(roundTripMs + 1);
      },
    },
    links: {
      deliver(s, io, from, { kind, round }) {
        if (kind === "ping") {
          io.up.asked(round);
          return io.links.send(from, { kind: "pong", round });
        }
        if (round === s.round || bug === "counts-old-pongs") s.present.add(from);
        const n = io.nodes.length;
        const isEnough = bug === "waits-for-every-pong" ? s.present.size === n : s.present.size > n / 2;
        if (delayMsMax !== undefined || s.round === null || !isEnough) return;
        io.up.present(s.round, [...s.present]);
        s.round = null;
      },
    },
    timer: {
      timeout(s, io) {
        if (s.round !== null) io.up.present(s.round, [...s.present]);
        s.round = null;
      },
    },
  },
});
