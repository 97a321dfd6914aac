import { expect, it } from "vitest";
import {
  type Prepared,
  parseReplay,
  prepare,
  replayString,
  runOnce,
  searchedSource,
  shrink,
} from "../../tools/simulator/index.ts";
import { runSaved, saveRun, writeSavedRun } from "../../tools/simulator/replay/saved-run.ts";
import { knownBugs } from "./catalog/bugs.ts";
import { findScenario } from "./index.ts";

const options = { cover: "outside" } as const;
const seedsMax = 2_000;
const runsMax = 400;

/** The first harsh run whose counterexample is too long to read, but not so long that the test gets slow. */
const longViolation = (prepared: Prepared) => {
  for (let seed = 1; seed <= seedsMax; seed++) {
    const source = searchedSource(seed);
    if (source.kind !== "seed" || source.edits.length === 0) continue;
    const [violation] = runOnce(prepared, source, options).violations;
    const stated = prepared.setup.properties.find(({ id }) => id === violation?.property);
    if (stated?.kind !== "safety") continue;
    const { events } = shrink(prepared, source, stated.id, { runsMax: 1 }, options)!;
    if (events >= 100 && events <= 600) return { source, property: stated.id };
  }
  throw new Error(`no long violation in ${seedsMax} seeds`);
};

it.each([
  ["raft-figure-2/forgets-vote", 20],
  ["multi-paxos/overwrites-votes", 25],
  ["viewstamped/skips-recovery", 25],
  ["pbft/quorum-2f", 40],
])("a harsh run of 100 or more events that shows %s shrinks to at most %i", (id, eventsMax) => {
  const bug = knownBugs().find((one) => one.id === id)!;
  const scenario = findScenario(bug.scenario)!;
  const prepared = prepare(scenario, bug.parameters, bug.model, { rules: bug.rules });
  const { source: long, property } = longViolation(prepared);
  const { source, events, runs, result } = shrink(prepared, long, property, { runsMax }, options)!;
  expect(events).toBeLessThanOrEqual(eventsMax);
  expect(runs).toBeLessThanOrEqual(runsMax);

  const text = replayString({ scenario: scenario.id, code: "test", model: prepared.model, parameters: {}, source });
  expect(text.length).toBeLessThan(800);
  const replayed = runOnce(prepared, parseReplay(text).source, { ...options, stopAtViolation: property });
  expect(replayed.hash).toBe(result.hash);

  // The same steps are harmless without the bug, and can be saved as a regression test.
  expect(runOnce(prepare(scenario, bug.parameters, bug.model), source).violations).toEqual([]);
  expect(runSaved(scenario, writeSavedRun(saveRun(prepared, source, property)), { skips: true })).toEqual([]);
});
