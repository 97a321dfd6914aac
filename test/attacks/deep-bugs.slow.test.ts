import { prepare, runCampaign, runOnce, runSaved } from "quorate";
import { describe, expect, it } from "vitest";
import { parseReplay, saveRun, writeSavedRun } from "#tools";
import { fencing } from "../../bench/time-to-bug/fencing.ts";
import { reconfiguration } from "../../bench/time-to-bug/reconfiguration.ts";
import { firstSeed, runsOf } from "../support/scale.ts";

describe.each([
  { scenario: reconfiguration, property: "OnePrimary", eventsMax: 40, hashOf50: 3_263_327_808 },
  { scenario: fencing, property: "NoLostEntry", eventsMax: 14, hashOf50: 2_638_640_220 },
])("the published bug against $property", ({ scenario, property, eventsMax, hashOf50 }) => {
  it("is found within 5,000 runs, with a short counterexample that replays and can be saved", () => {
    const prepared = prepare(scenario);
    const { verdicts, counterexamples } = runCampaign(prepared, { runs: 5_000, first: property });
    const { events, source, violation } = counterexamples.get(property)!;
    expect(events).toBeLessThanOrEqual(eventsMax);
    expect(runOnce(prepared, parseReplay(verdicts[0]!.replay!).source).violations).toEqual([violation]);
    expect(runSaved(scenario, writeSavedRun(saveRun(prepared, source, property)))).toMatchObject([{ property }]);
  });

  it("is gone from the repair", () => {
    const options = { seed: firstSeed, runs: runsOf(500, 20_000) };
    const { verdicts } = runCampaign(prepare(scenario, { repaired: true }), options);
    expect(new Set(verdicts.map(({ verdict }) => verdict))).toEqual(new Set(["holds"]));
  });

  it("has a repair whose first 50 runs have the hash that they had in 0.5.0", () =>
    expect(runCampaign(prepare(scenario, { repaired: true }), { runs: 50 }).hash).toBe(hashOf50));
});
