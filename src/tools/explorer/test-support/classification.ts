import type { Configuration, Configurations } from "../valency/configuration.ts";

/** The number of configurations of each valency, in runs without crashes. */
export interface Classification {
  /** Configurations from which exactly one value can be decided, by value. */
  readonly univalent: ReadonlyMap<string, number>;
  /** Configurations from which several values can be decided. */
  readonly bivalent: number;
  /** Configurations from which no process ever decides. */
  readonly undecided: number;
  /** The values that can be decided from the initial configuration. */
  readonly initial: readonly string[];
}

interface Node {
  readonly reachable: Set<string>;
  readonly before: number[];
}

const keyOf = ({ locals, pending, decisions }: Configuration): string =>
  `${locals.join()}/${pending.toSorted((a, b) => a - b).join()}/${decisions.join()}`;

/** The configuration graph, with edges to predecessors. Null if it has more than `configurationsMax` vertices. */
const graphOf = (all: Configurations, configurationsMax: number): readonly Node[] | null => {
  const numbers = new Map<string, number>();
  const nodes: Node[] = [];
  const open: Configuration[] = [];
  const numberOf = (configuration: Configuration): number => {
    const key = keyOf(configuration);
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, nodes.length);
    open.push(configuration);
    const decided = configuration.decisions.filter((value) => value !== null);
    return nodes.push({ reachable: new Set(decided), before: [] }) - 1;
  };
  numberOf(all.initial);
  for (let at = 0; at < open.length; at++) {
    if (nodes.length > configurationsMax) return null;
    const here = open[at]!;
    for (const event of new Set(here.pending))
      for (let outcome = 0; outcome < all.outcomes(here, event); outcome++)
        nodes[numberOf(all.take(here, event, outcome))]!.before.push(at);
  }
  return nodes;
};

/**
 * Classifies all configurations of a finite protocol by the decisions that remain reachable; null if there are too
 * many.
 */
export const classify = (all: Configurations, configurationsMax = 100_000): Classification | null => {
  const nodes = graphOf(all, configurationsMax);
  if (nodes === null) return null;
  // Propagate the reachable decisions backwards to a fixed point.
  const changed = nodes.map((_, at) => at);
  for (let at = changed.pop(); at !== undefined; at = changed.pop()) {
    const { reachable, before } = nodes[at]!;
    for (const earlier of before) {
      const known = nodes[earlier]!.reachable;
      const { size } = known;
      for (const value of reachable) known.add(value);
      if (known.size > size) changed.push(earlier);
    }
  }
  const univalent = new Map<string, number>();
  for (const { reachable } of nodes)
    if (reachable.size === 1) for (const value of reachable) univalent.set(value, (univalent.get(value) ?? 0) + 1);
  const count = (isCounted: (size: number) => boolean): number =>
    nodes.filter(({ reachable }) => isCounted(reachable.size)).length;
  return {
    univalent,
    bivalent: count((size) => size > 1),
    undecided: count((size) => size === 0),
    initial: [...nodes[0]!.reachable].toSorted(),
  };
};
