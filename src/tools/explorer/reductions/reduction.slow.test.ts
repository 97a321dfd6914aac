import { describe, expect, it } from "vitest";
import { findScenario } from "../../../course/lab/index.ts";
import { type Prepared, prepare } from "../../simulator/index.ts";
import { explore } from "../explore.ts";
import type { ExploreOptions } from "../explore-options.ts";
import { abdReference } from "../reference/abd.ts";
import { paxosReference } from "../reference/paxos.ts";
import type { ExploreResult } from "../results/explore-result.ts";
import { gatheringProtocol } from "../test-support/gathering-protocols.ts";
import { smallProtocol } from "../test-support/small-protocols.ts";

// The first four seeds have a step whose sends depend on when it is taken, so it must not count as commuting.
const seeds = [172, 185, 224, 263, ...Array.from({ length: 20 }, (_, seed) => seed)];
const judged = ({ verdicts, complete }: ExploreResult): string =>
  verdicts.map(({ property, verdict, exercised }) => `${property} ${verdict} ${complete ? exercised : ""}`).join();

interface Sizes {
  all: number;
  left: number;
  single: number;
  vanished: number;
  merged: number;
}

/** Compares the verdicts with and without reduction, and sums the savings. */
const compare = (
  each: readonly Prepared[],
  options: ExploreOptions,
  reduction: NonNullable<ExploreOptions["reduction"]>,
): Sizes => {
  const sizes: Sizes = { all: 0, left: 0, single: 0, vanished: 0, merged: 0 };
  for (const [at, prepared] of each.entries()) {
    const bounded = { statesMax: 20_000, ...options };
    const all = explore(prepared, bounded);
    if (!all.complete && all.cut !== "violation") continue;
    const reduced = explore(prepared, { ...bounded, reduction });
    expect(`${at}: ${judged(reduced)}`).toBe(`${at}: ${judged(all)}`);
    if (reduced.reduction === undefined || !all.complete) continue;
    const { localStates, localStatesLeft, single, vanished } = reduced.reduction;
    sizes.all += all.distinct;
    sizes.left += reduced.distinct;
    sizes.single += single;
    sizes.vanished += vanished;
    sizes.merged += localStates - localStatesLeft;
  }
  return sizes;
};

/** Runs `compare` on both families of generated protocols. */
const compareAll = (
  count: number,
  options: ExploreOptions,
  reduction: NonNullable<ExploreOptions["reduction"]>,
): Sizes =>
  compare(
    seeds.slice(0, count).flatMap((seed) => [prepare(smallProtocol, { seed }), prepare(gatheringProtocol, { seed })]),
    options,
    reduction,
  );

const kinds = [
  { what: "a multiset", count: 8, options: {} },
  { what: "a set", count: 5, options: { network: "set" } },
  { what: "links in order", count: 5, options: { network: "ordered" } },
  { what: "losses and duplicates", count: 5, options: { lossesMax: 1, duplicatesMax: 1 } },
  { what: "crashes", count: 5, options: { crashesMax: 1 } },
  { what: "depth first", count: 5, options: { order: "depth-first" } },
] as const;

describe("reduction on generated protocols", () => {
  it.each(kinds)("gives the same verdicts as a full search: $what", ({ options, count }) => {
    const sizes = compareAll(count, options, { stepsMax: 3_000, triedMax: 0 });
    expect(sizes.left).toBeLessThan(sizes.all);
  });

  it.each(kinds)(
    "gives the same verdicts as a full search, even if it samples very few states: $what",
    ({ options, count }) => {
      const sizes = compareAll(count, { ...options, goesOn: true }, { stepsMax: 0, triedMax: 10 });
      expect(sizes.left).toBeLessThan(sizes.all);
    },
  );
});

describe("reduction on lab scenarios", () => {
  const commit = (participants: number): Prepared =>
    prepare(
      findScenario("commit/two-phase")!,
      { participants, transactions: 1, noOneIn: 2 },
      { network: "reliable", nodes: "crash-stop" },
    );

  it("two-phase commit: leaves less than a quarter of the states, with the same verdicts", () => {
    const bounded = { crashesMax: 1, timeoutsMax: 1 } as const;
    const all = explore(commit(2), bounded);
    const reduced = explore(commit(2), { ...bounded, reduction: true });
    expect(judged(reduced)).toBe(judged(all));
    expect([all.complete, reduced.complete]).toEqual([true, true]);
    expect(reduced.distinct * 4).toBeLessThan(all.distinct);
  });

  it("on Paxos, reduction by sampling keeps the verdicts and visits less than a third of the states", () => {
    const paxos = prepare(paxosReference, { clients: 2, servers: 3 });
    const reduced = explore(paxos, { reduction: { stepsMax: 0, triedMax: 2_000 } });
    expect(judged(reduced)).toBe(judged(explore(paxos)));
    expect([reduced.irreducible, reduced.complete]).toEqual([undefined, true]);
    expect(reduced.distinct * 3).toBeLessThan(16_668);
  });

  it("finds a bug in two-phase commit, and returns a full trace for it", () => {
    const broken = prepare(
      findScenario("commit/two-phase")!,
      { participants: 2, transactions: 1, noOneIn: 0 },
      { network: "reliable", nodes: "crash-stop" },
      { rules: { endsVote: () => false } },
    );
    const bounded = { crashesMax: 0, timeoutsMax: 1 } as const;
    const all = explore(broken, bounded);
    const reduced = explore(broken, { ...bounded, reduction: true });
    expect(judged(reduced)).toBe(judged(all));
    expect([...reduced.counterexamples.keys()]).toEqual(["AC1"]);
    expect(reduced.counterexamples.get("AC1")!.trace.events.length).toBeGreaterThan(10);
  });
});

describe("a violation found by a trial search", () => {
  it("if the sampling phase finds a violation, it is reported even if the time then runs out", () => {
    const broken = prepare(
      findScenario("commit/two-phase")!,
      { participants: 2, transactions: 1, noOneIn: 0 },
      { network: "reliable", nodes: "crash-stop" },
      { rules: { endsVote: () => false } },
    );
    const verdictAfter = (looksMax: number): string | undefined => {
      let looks = 0;
      const { verdicts } = explore(broken, {
        crashesMax: 0,
        timeoutsMax: 1,
        reduction: { stepsMax: 0, triedMax: 2_000 },
        expired: () => ++looks > looksMax,
      });
      return verdicts.find(({ property }) => property === "AC1")?.verdict;
    };
    const found = [3, 12, 18, 24, 36].map(verdictAfter);
    expect(found).toEqual(["unknown", "violated", "violated", "violated", "violated"]);
  });
});

describe("no reduction", () => {
  it("if sampling is disabled and the analysis needs more than stepsMax steps, reduction is skipped", () => {
    const abd = prepare(abdReference, { clients: 2, servers: 2 });
    const found = explore(abd, { reduction: { stepsMax: 100, triedMax: 0 } });
    expect(found.irreducible).toContain("more than 100 steps");
    expect(found.distinct).toBe(544);
  });

  it("reduction is skipped if the time runs out while sampling, which makes the verdict unknown", () => {
    const paxos = prepare(paxosReference, { clients: 2, servers: 3 });
    let looks = 0;
    const found = explore(paxos, { reduction: { stepsMax: 0, triedMax: 200 }, expired: () => ++looks > 60 });
    expect([found.cut, found.verdicts[0]!.verdict, found.distinct > 1]).toEqual(["time", "unknown", true]);
  });

  it("if sampling still finds new steps after roundsMax rounds, reduction is skipped and every state is visited", () => {
    const paxos = prepare(paxosReference, { clients: 2, servers: 3 });
    const found = explore(paxos, { reduction: { stepsMax: 0, triedMax: 50, roundsMax: 1 } });
    expect(found.irreducible).toContain("not all predicted after 1 rounds");
    expect([found.distinct, found.verdicts[0]!.verdict]).toEqual([16_668, "holds"]);
  });

  it("reduction is skipped if the analysis takes too long, so every state is visited", () => {
    const prepared = prepare(smallProtocol, { seed: 3 });
    const found = explore(prepared, { reduction: true, hurries: () => true });
    expect(found.irreducible).toContain("the analysis took too long");
    expect([found.complete, found.distinct]).toEqual([true, explore(prepared).distinct]);
  });
});
