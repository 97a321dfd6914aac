import { type Choices, type Links, type Module, network, seeded, stack } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../simulator/index.ts";

/** The randomly generated behaviour of one process. */
interface Gathering {
  /** The processes that it sends to at boot. */
  readonly starts: readonly number[];
  /** The size of its quorum. It ignores all messages after the first `heardMax`. */
  readonly wanted: number;
  readonly heardMax: number;
  /** The processes that it sends to on reaching its quorum. It then indicates `shows`, unless that is 0. */
  readonly tells: readonly number[];
  readonly shows: number;
  /**
   * The receivers that replace `tells` if the favoured sender has an odd id. Depending on `favours`, the favoured
   * sender is the sender of the first or of the last message.
   */
  readonly alsoTells: readonly number[];
  readonly favours: "none" | "first" | "last";
  /** Whether it stores the messages in arrival order, which never affects its behaviour. */
  readonly keepsOrder: boolean;
}

const gatheringOf = (draws: Choices, node: number, n: number): Gathering => {
  const draw = (what: string, count: number, below: number): number => draws.below(what, node, count, below);
  const some = (what: string): readonly number[] =>
    Array.from({ length: n }, (_, to) => to).filter((to) => to !== node && draw(what, to, 3) > 0);
  const wanted = 1 + draw("wanted", 0, 3);
  return {
    starts: some("starts"),
    wanted,
    heardMax: wanted + draw("more", 0, 2),
    tells: some("tells"),
    shows: draw("shows", 0, 3),
    alsoTells: some("also"),
    favours: (["none", "none", "first", "last"] as const)[draw("favours", 0, 4)]!,
    keepsOrder: draw("order", 0, 2) === 1,
  };
};

interface Voice {
  readonly round: number;
}

const gatherer = (
  gatherings: readonly Gathering[],
): Module<{
  provides: { requests: Record<never, never>; indications: { readonly is: (value: number) => void } };
  uses: { links: Links<Voice> };
  state: { heard: number[]; favourite: number };
}> => ({
  name: "gatherer",
  source: "numbers drawn from a seed",
  init: () => ({ heard: [], favourite: 0 }),
  start(_s, io) {
    for (const to of gatherings[io.self]!.starts) io.links.send(to, { round: 0 });
  },
  upon: {
    request: {},
    links: {
      deliver(s, io, from, { round }) {
        const { wanted, heardMax, tells, alsoTells, favours, shows, keepsOrder } = gatherings[io.self]!;
        if (s.heard.length === heardMax) return;
        s.heard.push(from * 2 + round);
        if (favours === "last" || (favours === "first" && s.heard.length === 1)) s.favourite = from % 2;
        if (!keepsOrder) s.heard.sort((a, b) => a - b);
        if (s.heard.length !== wanted) return;
        if (shows > 0) io.up.is(shows);
        for (const to of s.favourite === 0 ? tells : alsoTells) io.links.send(to, { round: 1 });
      },
    },
  },
});

/** A property: process `then` gives no indication before process `first` has given one. */
const before = (first: number, then: number): AnyProperty =>
  property<{ seen: boolean }>({
    id: "BEFORE",
    kind: "safety",
    text: "What the seed forbids does not come first.",
    init: () => ({ seen: false }),
    on(s, { kind, node, event }, report) {
      if (kind !== "indication") return;
      report.premise();
      if (node === first) s.seen = true;
      else if (node === then && !s.seen) report.violated(`process ${node} is early`, event);
    },
  });

/** Generated processes that wait for a quorum of messages and then send their own, like most textbook protocols. */
export const gatheringProtocol: AnyScenario = scenario({
  id: "test/gathering",
  title: "Processes that wait for a quorum",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: { seed: integer("seed of the numbers", 1, 0, 1_000_000), n: integer("processes", 3, 2, 5) },
  setup: ({ seed, n }) => {
    const draws = seeded(seed);
    const gatherings = Array.from({ length: n }, (_, node) => gatheringOf(draws, node, n));
    const one = stack(gatherer(gatherings), { links: network() });
    const first = draws.below("first", 0, 0, n);
    return {
      f: 0,
      processes: Array.from({ length: n }, (_, node) => ({ name: `p${node + 1}`, stack: one })),
      workload: () => [],
      properties: [before(first, (first + 1 + draws.below("then", 0, 0, n - 1)) % n)],
    };
  },
});
