import { describe, expect, it } from "vitest";
import { marksOf } from "../../src/model/index.ts";
import {
  type AnyScenario,
  declaredFaults,
  prepare,
  runCampaign,
  runOnce,
  type Scenario,
} from "../../src/tools/simulator/index.ts";
import { searchThatMustHold } from "../support/must-hold.ts";
import { freshSeeds, isCampaign, runsOf } from "../support/scale.ts";
import { brokenAtKnownSeed, collectSeed } from "./known-seeds.ts";
import { untilFound } from "./until-found.ts";

/** The default number of seeds per scenario and claimed model. */
const seedsByDefault = runsOf(100, 1_000);
/** The most seeds per scenario that are searched for coverage marks not yet reached. */
const markSeedsMax = 1_000;
const lawSeedsByDefault = runsOf(2, 20);
const markSeeds = 100;

/**
 * Returns the coverage marks that no run of these scenarios reaches. Ignores the marks in `reached`, and the
 * modules and marks in `elsewhere`, which other scenarios cover.
 */
export const unreachedMarks = (
  scenarios: readonly AnyScenario[],
  elsewhere: readonly string[] = [],
  reached: ReadonlySet<string> = new Set(),
): readonly string[] => {
  const left = new Set<string>();
  for (const prepared of scenarios.map((scenario) => prepare(scenario)))
    for (const { stack } of prepared.setup.processes)
      for (const mark of marksOf(stack))
        if (!elsewhere.some((name) => mark === name || mark.startsWith(`${name}: `))) left.add(mark);
  for (const mark of reached) left.delete(mark);
  for (const scenario of scenarios) {
    // Search in batches and stop early, because most marks are reached within a few hundred seeds.
    for (let seed = 1; seed <= markSeedsMax && left.size > 0; seed += markSeeds) {
      const { marks } = runCampaign(prepare(scenario), { seed, runs: markSeeds, cover: "outside", shrinkRunsMax: 0 });
      for (const mark of marks.keys()) left.delete(mark);
    }
  }
  return [...left];
};

/**
 * Declares the tests that every lab scenario must pass. Its properties hold in each claimed model, with every property
 * checked and every declared fault injected. Its counterexamples are found. Its runs stay the same when nodes are
 * rebuilt from plain data and messages are frozen.
 */
export const conformance = (
  scenarios: readonly AnyScenario[],
  {
    elsewhere = [],
    seeds = seedsByDefault,
    lawSeeds = lawSeedsByDefault,
    probable = [],
  }: {
    readonly elsewhere?: readonly string[];
    readonly seeds?: number;
    readonly lawSeeds?: number;
    /** The scenarios that hold only with high probability. They keep fixed seeds. */
    readonly probable?: readonly string[];
  } = {},
): void => {
  const reached = new Set<string>();
  for (const scenario of scenarios as unknown as readonly Scenario[]) {
    describe(scenario.id, () => {
      for (const model of [scenario.model, ...(scenario.alsoModels ?? [])]) {
        it(`holds in ${model.network} × ${model.nodes} × ${model.timing}`, () => {
          const prepared = prepare(scenario as unknown as AnyScenario, {}, model);
          // The test for hidden state, below, covers frozen messages.
          const laws = { rebuild: false, freeze: false };
          const search = probable.includes(scenario.id) ? runCampaign : searchThatMustHold;
          const { verdicts, struck, marks } = search(prepared, { runs: seeds, cover: "outside", laws });
          for (const mark of marks.keys()) reached.add(mark);
          expect(verdicts.length).toBeGreaterThan(0);
          expect(
            verdicts
              .filter(({ verdict }) => verdict !== "holds")
              .map(({ property, verdict, clause, replay }) => ({ property, verdict, clause, replay })),
          ).toEqual([]);
          for (const { exercised } of verdicts) expect(exercised).toBeGreaterThan(0);
          expect(declaredFaults(prepared).filter((fault) => !struck.has(fault))).toEqual([]);
        });
      }

      it("injects every declared fault within ten runs", () => {
        const prepared = prepare(scenario as unknown as AnyScenario);
        const { struck } = runCampaign(prepared, { runs: 10, cover: "outside", shrinkRunsMax: 0 });
        expect(declaredFaults(prepared).filter((fault) => !struck.has(fault))).toEqual([]);
      });

      it("keeps no hidden state and does not alias what it sends", () => {
        const prepared = prepare(scenario as unknown as AnyScenario);
        for (const seed of freshSeeds(lawSeeds)) {
          const plain = runOnce(prepared, { kind: "seed", seed, edits: [] }, { eventsMax: 3_000 });
          const checked = runOnce(
            prepared,
            { kind: "seed", seed, edits: [] },
            { eventsMax: 3_000, laws: { rebuild: true, freeze: true } },
          );
          expect(checked.violations).toEqual(plain.violations);
          expect(checked.hash).toBe(plain.hash);
        }
      });

      for (const counterexample of scenario.counterexamples ?? []) {
        const { name, change, model, parameters, rules, violates, eventsMax, search } = counterexample;
        it(`breaks ${violates}: ${change}`, () => {
          const prepared = prepare(scenario as unknown as AnyScenario, parameters ?? {}, model ?? {}, {
            rules: rules ?? {},
          });
          // Shrinking is slow, so only `npm run campaign` checks the length of the counterexample.
          const checksLength = isCampaign && eventsMax !== undefined;
          const key = `${scenario.id}: ${name ?? change}`;
          let broken = checksLength ? undefined : brokenAtKnownSeed(prepared, key, [violates]);
          if (broken === undefined) {
            const { verdicts, runs, counterexamples } = runCampaign(prepared, {
              runs: search === "exhaustive" ? 200_000 : 2_000,
              exhaustive: search === "exhaustive",
              cover: "outside",
              ...(checksLength ? { first: violates } : untilFound(violates)),
            });
            const verdict = verdicts.find(({ property }) => property === violates);
            if (verdict?.verdict === "violated") broken = verdict.property;
            collectSeed(prepared, key, violates, { runs, source: counterexamples.get(violates)?.source });
            if (checksLength) expect(verdict?.strength.events).toBeLessThanOrEqual(eventsMax);
          }
          expect(broken).toBe(violates);
        });
      }
    });
  }

  // This test must run last, so that it can skip the marks that the tests above reached.
  it("reaches every mark of the modules of its scenarios", () => {
    expect(unreachedMarks(scenarios, elsewhere, reached)).toEqual([]);
  });
};
