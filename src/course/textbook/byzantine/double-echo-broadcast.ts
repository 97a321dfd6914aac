import type { Module, NodeId, Shape } from "../../../model/index.ts";
import { anything, equal, kindsOf, perNode, wholeNumber } from "../../../model/index.ts";
import type { Broadcast } from "../broadcast/broadcast.ts";

/** The messages of a double-echo broadcast: the origin's message, and the two rounds of echo and ready. */
export type DoubleEcho<M> =
  | { readonly kind: "send"; readonly message: M }
  | { readonly kind: "echo"; readonly origin: NodeId; readonly message: M }
  | { readonly kind: "ready"; readonly origin: NodeId; readonly message: M };

const isDoubleEcho: Shape = kindsOf<DoubleEcho<unknown>>({
  send: { message: anything },
  echo: { origin: wholeNumber, message: anything },
  ready: { origin: wholeNumber, message: anything },
});

/** A message with the process that sent it. */
export interface Voice<M> {
  readonly from: NodeId;
  readonly message: M;
}

/** The rules of double echo. Each can be broken separately. Counts are numbers of senders per message. */
export interface DoubleEchoRules {
  /** Whether a process hasn't been counted yet: senders are counted, not messages. */
  readonly counts: (voices: readonly Voice<unknown>[], from: NodeId) => boolean;
  /**
   * Whether to send ready. Any two sets of more than (n + f) / 2 echoes share a correct process, which echoes only one
   * message. Of more than f readies, at least one is from a correct process.
   */
  readonly isReady: (echoes: number, readies: number, n: number, f: number) => boolean;
  /**
   * Whether to deliver: after more than 2f readies. More than f of them are from correct processes, and make every
   * correct process send ready. If echoes sufficed, some processes might deliver and others never.
   */
  readonly delivers: (echoes: number, readies: number, n: number, f: number) => boolean;
}

/** The textbook rules. */
const doubleEchoRules: DoubleEchoRules = {
  counts: (voices, from) => voices.every((voice) => voice.from !== from),
  isReady: (echoes, readies, n, f) => 2 * echoes > n + f || readies > f,
  delivers: (_echoes, readies, _n, f) => readies > 2 * f,
};

/** The state of one origin's message. */
interface Origin<M> {
  echoed: boolean;
  ready: boolean;
  delivered: boolean;
  echoes: Voice<M>[];
  readies: Voice<M>[];
}

const support = <M>(voices: readonly Voice<M>[], message: M): number =>
  voices.filter((voice) => equal(voice.message, message)).length;

/**
 * Byzantine reliable broadcast of one message per origin (for more, use a family by slot or epoch). Correct processes
 * deliver the same message or none, even if a traitor sends different messages to different processes, as long as n >
 * 3f. The links below must authenticate the sender.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.18, "Authenticated Double-Echo Broadcast"; Bracha 1987.
 */
export const doubleEchoBroadcast = <M>({
  f,
  rules = {},
}: {
  readonly f: number;
  readonly rules?: Partial<DoubleEchoRules>;
}): Module<{
  provides: Broadcast<M>;
  uses: { bestEffort: Broadcast<DoubleEcho<M>> };
  state: { origins: Origin<M>[] };
}> => {
  const { counts, isReady, delivers } = { ...doubleEchoRules, ...rules };
  return {
    name: "double-echo broadcast",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 3.18",
    init: ({ nodes }) => ({
      origins: perNode(nodes, () => ({ echoed: false, ready: false, delivered: false, echoes: [], readies: [] })),
    }),
    upon: {
      request: {
        broadcast(_s, io, message) {
          io.bestEffort.broadcast({ kind: "send", message });
        },
      },
      bestEffort: {
        deliver(s, io, from, m) {
          // A sender outside the group must not count: two quorums might then share no correct process.
          if (!io.nodes.includes(from) || !isDoubleEcho(m)) return io.note("ignores a malformed message from", from);
          const origin = m.kind === "send" ? from : m.origin;
          const known = s.origins[origin];
          if (known === undefined) return io.note("no such origin", origin);
          const { message } = m;
          if (m.kind === "send") {
            if (known.echoed) return;
            known.echoed = true;
            return io.bestEffort.broadcast({ kind: "echo", origin, message });
          }
          const voices = m.kind === "echo" ? known.echoes : known.readies;
          if (!counts(voices, from)) return;
          // Sorted by sender, because the order of arrival doesn't matter. This gives an exhaustive search fewer
          // states.
          voices.push({ from, message });
          voices.sort((one, other) => one.from - other.from);
          const n = io.nodes.length;
          const echoes = support(known.echoes, message);
          const readies = support(known.readies, message);
          if (!known.ready && isReady(echoes, readies, n, f)) {
            known.ready = true;
            io.bestEffort.broadcast({ kind: "ready", origin, message });
          }
          if (!known.delivered && delivers(echoes, readies, n, f)) {
            known.delivered = true;
            io.up.deliver(origin, message);
          }
        },
      },
    },
  };
};
