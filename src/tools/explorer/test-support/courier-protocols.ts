import { type Links, type Module, network, seeded, stack } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../simulator/index.ts";

/** A process's reaction to a word or a timer tick. A "mood" is a process's local state, a small integer. */
export interface CourierRule {
  readonly mood: number;
  /** On a word: the message to send, or null for none. */
  readonly tells: { readonly to: number; readonly says: number } | null;
  /** On a tick: whether to rearm the timer. */
  readonly again: boolean;
}

/** A generated protocol. The number of messages in transit never grows, so its state space is finite. */
export interface CourierTable {
  readonly processes: number;
  /** By process and mood: one rule per word, followed by the rule for a tick. */
  readonly rules: readonly (readonly (readonly CourierRule[])[])[];
  readonly starts: readonly { readonly to: number; readonly says: number }[];
  /** By process: its target mood. The processes in `waiting` must eventually reach theirs. */
  readonly wanted: readonly number[];
  readonly waiting: readonly number[];
  /** By process: whether it arms a timer at boot. */
  readonly ticks: readonly boolean[];
}

/** The number of distinct words. */
export const courierWords: number = 2;
const moods = 3;

/** Generates a protocol from a seed. */
export const courierTable = (seed: number): CourierTable => {
  const draws = seeded(seed);
  const processes = 2 + draws.below("processes", 0, 0, 2);
  const each = <T>(count: number, make: (at: number) => T): T[] => Array.from({ length: count }, (_, at) => make(at));
  const wordTo = (which: number): { to: number; says: number } => ({
    to: draws.below("to", which, 0, processes),
    says: draws.below("says", which, 0, courierWords),
  });
  const ruleOf = (which: number): CourierRule => ({
    mood: draws.below("mood", which, 0, moods),
    tells: draws.below("tells", which, 0, 8) === 0 ? null : wordTo(which),
    again: draws.below("again", which, 0, 3) > 0,
  });
  return {
    processes,
    rules: each(processes, (node) =>
      each(moods, (mood) => each(courierWords + 1, (word) => ruleOf((node * moods + mood) * 8 + word))),
    ),
    starts: each(1 + draws.below("starts", 0, 0, 2), (at) => wordTo(1_000 + at)),
    wanted: each(processes, (node) => 1 + draws.below("wanted", node, 0, moods - 1)),
    waiting: each(processes, (node) => node).filter((node) => node === 0 || draws.below("waits", node, 0, 3) === 0),
    ticks: each(processes, (node) => draws.below("ticks", node, 0, 3) === 0),
  };
};

const courier = ({
  rules,
  starts,
  wanted,
  ticks,
}: CourierTable): Module<{
  provides: { requests: Record<never, never>; indications: { readonly done: () => void } };
  uses: { links: Links<number> };
  state: { mood: number };
  timers: { tick: [] };
}> => ({
  name: "courier",
  source: "a table drawn from a seed",
  init: () => ({ mood: 0 }),
  start(_s, io) {
    if (ticks[io.self]) io.timers.tick.set(1);
    if (io.self === 0) for (const { to, says } of starts) io.links.send(to, says);
  },
  upon: {
    request: {},
    links: {
      deliver(s, io, _from, says) {
        const { mood, tells } = rules[io.self]![s.mood]![says]!;
        s.mood = mood;
        if (mood === wanted[io.self]) io.up.done();
        if (tells !== null) io.links.send(tells.to, tells.says);
      },
    },
    timer: {
      tick(s, io) {
        const { mood, again } = rules[io.self]![s.mood]![courierWords]!;
        s.mood = mood;
        if (mood === wanted[io.self]) io.up.done();
        if (again) io.timers.tick.set(1);
      },
    },
  },
});

const allOnce = (waiting: readonly number[]): AnyProperty =>
  property<{ readonly open: number[] }>({
    id: "ONCE",
    kind: "liveness",
    text: "Every process gets what it wants once.",
    init: () => ({ open: [...waiting] }),
    on({ open }, { kind, node }, report) {
      report.premise();
      if (kind === "indication" && open.includes(node)) open.splice(open.indexOf(node), 1);
    },
    pending: ({ open }, { correct }) => {
      const waits = open.find((node) => correct.includes(node));
      return waits === undefined ? null : `process ${waits} waits`;
    },
  });

/** A protocol with random rules, whose liveness property holds for some seeds only. */
export const courierProtocol: AnyScenario = scenario({
  id: "test/courier",
  title: "A finite protocol with random rules",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: { seed: integer("seed of the rules", 1, 0, 1_000_000) },
  setup: ({ seed }) => {
    const table = courierTable(seed);
    const one = stack(courier(table), { links: network() });
    return {
      f: 0,
      processes: Array.from({ length: table.processes }, (_, node) => ({ name: `p${node + 1}`, stack: one })),
      workload: () => [],
      properties: [allOnce(table.waiting)],
      // The messages that traitors may send.
      vocabulary: Array.from({ length: courierWords }, (_, body) => ({ body })),
    };
  },
});
