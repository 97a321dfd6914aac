import { describe, expect, it } from "vitest";
import { prepare, runCampaign } from "../../src/entries/quorate.ts";
import { firstSeed, runsOf } from "../support/scale.ts";
import { attacks } from "./attacks.ts";

const firstSeeds = [1, 100_001, 200_001, 300_001, 400_001];

describe.each(attacks)("default faults on $name", ({ name, scenario }) => {
  it("find the attack from every first seed", () => {
    const results = firstSeeds.map((seed) => runCampaign(prepare(scenario), { seed, runs: 30_000, shrinkRunsMax: 0 }));
    // docs/verify/faults.md quotes these numbers.
    console.log(`${name}: found after ${results.map(({ runs }) => runs).join(", ")} runs`);
    expect(results.map(({ verdicts }) => verdicts[0]!.verdict)).toEqual(firstSeeds.map(() => "violated"));
  });

  it("find nothing in the repair", () => {
    const { verdicts } = runCampaign(prepare(scenario, { repaired: true }), {
      seed: firstSeed,
      runs: runsOf(2_000, 10_000),
    });
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds"]);
  });
});
