import { expect, it } from "vitest";
import { prepare, runOnce, searchedSource } from "../../../tools/simulator/index.ts";
import { findScenario } from "../index.ts";
import { bugSeeds } from "./bug-seeds.ts";
import { knownBugs } from "./bugs.ts";

// If a scenario changes, run `npm run known-seeds`, and move the new seed from test/conformance/known-seeds.json.
it.each(Object.entries(bugSeeds))("%s shows with seed %i", (id, seed) => {
  const { scenario, parameters, model, rules, violates } = knownBugs().find((bug) => bug.id === id)!;
  const prepared = prepare(findScenario(scenario)!, parameters, model, { rules });
  const { violations } = runOnce(prepared, searchedSource(seed), { stopAtViolation: violates[0]! });
  expect(violations.filter(({ property }) => violates.includes(property))).not.toEqual([]);
});
