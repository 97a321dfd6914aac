import { type Choices, type Links, type Module, network, seeded, stack } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../checkers/index.ts";
import { type AnyScenario, integer, scenario, toggle } from "../../simulator/index.ts";

/** A message of a generated protocol. `says` is its value, and `left` limits how many more hops may follow from it. */
interface Word {
  readonly says: number;
  readonly left: number;
}

const valuesMax = 3;
const wordsMax = 2;

/** A process's reaction to a message: its next value and the messages to send. */
interface Rule {
  readonly next: number;
  readonly tells: readonly { readonly to: number; readonly says: number }[];
}

const ruleOf = (draws: Choices, which: number, n: number): Rule => {
  const draw = (what: string, count: number, below: number): number => draws.below(what, which, count, below);
  return {
    next: draw("next", 0, valuesMax),
    tells: Array.from({ length: draw("tells", 0, 3) }, (_, at) => ({
      to: draw("to", at, n),
      says: draw("says", at, wordsMax),
    })),
  };
};

/** A process that changes its value and sends messages according to a table of rules. */
const walker = (
  rules: readonly Rule[],
  starts: readonly number[],
): Module<{
  provides: { requests: Record<never, never>; indications: { readonly is: (value: number) => void } };
  uses: { links: Links<Word> };
  state: { value: number };
}> => ({
  name: "walker",
  source: "a table drawn from a seed",
  init: () => ({ value: 0 }),
  start(_s, io) {
    for (const to of starts) if (io.self === 0) io.links.send(to, { says: to % wordsMax, left: 2 });
  },
  upon: {
    request: {},
    links: {
      deliver(s, io, _from, { says, left }) {
        const rule = rules[(io.self * valuesMax + s.value) * wordsMax + says]!;
        if (rule.next !== s.value) {
          s.value = rule.next;
          io.up.is(s.value);
        }
        if (left > 0) for (const { to, says: word } of rule.tells) io.links.send(to, { says: word, left: left - 1 });
      },
    },
  },
});

/** A property over (process, value) pairs: `then` is never indicated after `first`. */
const forbids = (first: readonly [number, number], then: readonly [number, number]): AnyProperty =>
  property<{ seen: boolean }>({
    id: "ORDER",
    kind: "safety",
    text: "What the seed forbids does not happen.",
    init: () => ({ seen: false }),
    on(s, { kind, node, args, event }, report) {
      if (kind !== "indication") return;
      report.premise();
      if (s.seen && node === then[0] && args[0] === then[1])
        report.violated(`process ${node} takes ${String(args[0])} too late`, event);
      if (node === first[0] && args[0] === first[1]) s.seen = true;
    },
  });

/** A protocol of three processes with random rules, and a property that holds for some seeds and not for others. */
export const smallProtocol: AnyScenario = scenario({
  id: "test/small",
  title: "A protocol with random rules",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: { seed: integer("seed of the rules", 1, 0, 1_000_000) },
  setup: ({ seed }) => {
    const n = 3;
    const draws = seeded(seed);
    const rules = Array.from({ length: n * valuesMax * wordsMax }, (_, which) => ruleOf(draws, which, n));
    const pair = (what: string): readonly [number, number] => [
      draws.below(what, 0, 0, n),
      1 + draws.below(what, 1, 0, valuesMax - 1),
    ];
    const one = stack(walker(rules, [1, 2]), { links: network() });
    return {
      f: 0,
      processes: Array.from({ length: n }, (_, node) => ({ name: `p${node + 1}`, stack: one })),
      workload: () => [],
      properties: [forbids(pair("first"), pair("then"))],
    };
  },
});

/** The receivers of a message in a symmetric protocol: the sender of the trigger, process 0, or all but process 0. */
const audiences = ["teller", "first", "others"] as const;

interface EqualRule {
  readonly next: number;
  readonly tells: readonly { readonly to: (typeof audiences)[number]; readonly says: number }[];
}

const equalRuleOf = (draws: Choices, which: number): EqualRule => {
  const draw = (what: string, count: number, below: number): number => draws.below(what, which, count, below);
  return {
    next: draw("next", 0, valuesMax),
    tells: Array.from({ length: draw("tells", 0, 3) }, (_, at) => ({
      to: audiences[draw("to", at, audiences.length)]!,
      says: draw("says", at, wordsMax),
    })),
  };
};

/**
 * Like `walker`, but its rules name no process except process 0. `biased` makes the last process behave differently.
 */
const equalWalker = (
  rules: readonly EqualRule[],
  biased: boolean,
): Module<{
  provides: { requests: Record<never, never>; indications: { readonly is: (value: number) => void } };
  uses: { links: Links<Word> };
  state: { value: number; heard: number[] };
}> => ({
  name: "equal walker",
  source: "a table drawn from a seed",
  init: () => ({ value: 0, heard: [] }),
  start(_s, io) {
    for (const to of io.nodes) if (io.self === 0 && to !== 0) io.links.send(to, { says: 0, left: 2 });
  },
  upon: {
    request: {},
    links: {
      deliver(s, io, from, { says, left }) {
        const role = io.self === 0 ? 0 : 1;
        const rule = rules[(role * valuesMax + s.value) * wordsMax + says]!;
        const isBiased = biased && io.self === io.nodes.length - 1;
        if (!s.heard.includes(from)) s.heard.push(from);
        s.value = isBiased ? (rule.next + 1) % valuesMax : rule.next;
        io.up.is(s.value);
        if (left === 0) return;
        for (const { to: audience, says: word } of rule.tells) {
          const to =
            audience === "teller" ? [from] : io.nodes.filter((node) => (node === 0) === (audience === "first"));
          for (const node of to) if (node !== io.self) io.links.send(node, { says: word, left: left - 1 });
        }
      },
    },
  },
});

/** A property of all processes except process 0: no two have `value` at once, and none indicates it twice. */
const rare = (value: number): AnyProperty =>
  property<{ readonly having: number[]; readonly had: number[] }>({
    id: "RARE",
    kind: "safety",
    text: "A value is rare.",
    init: () => ({ having: [], had: [] }),
    canonical: ({ having, had }) => ({ having: having.toSorted((a, b) => a - b), had: had.toSorted((a, b) => a - b) }),
    on({ having, had }, { kind, node, args, event }, report) {
      if (kind !== "indication" || node === 0) return;
      report.premise();
      if (having.includes(node)) having.splice(having.indexOf(node), 1);
      if (args[0] !== value) return;
      if (had.includes(node) || having.length > 0) report.violated(`process ${node} has ${value} too`, event);
      having.push(node);
      had.push(node);
    },
  });

/** A protocol of four processes. Three of them are interchangeable, unless `biased` is set. */
export const equalProtocol: AnyScenario = scenario({
  id: "test/equal",
  title: "A protocol with random rules that name no process",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    seed: integer("seed of the rules", 1, 0, 1_000_000),
    biased: toggle("whether one process behaves differently", false),
  },
  setup: ({ seed, biased }) => {
    const draws = seeded(seed);
    const rules = Array.from({ length: 2 * valuesMax * wordsMax }, (_, which) => equalRuleOf(draws, which));
    const one = stack(equalWalker(rules, biased), { links: network() });
    return {
      f: 0,
      processes: Array.from({ length: 4 }, (_, node) => ({ name: `p${node + 1}`, stack: one })),
      workload: () => [],
      properties: [rare(1 + draws.below("value", 0, 0, valuesMax - 1))],
    };
  },
});
