import { describe, expect, it } from "vitest";
import { runsOf } from "../../../../test/support/scale.ts";
import type { SystemModel, TimingModel } from "../../../model/index.ts";
import { prepare, runCampaign } from "../../../tools/simulator/index.ts";
import { eventuallyPerfectDetectorScenario } from "./eventually-perfect-detector.scenario.ts";
import { perfectDetectorScenario } from "./perfect-detector.scenario.ts";

const timings: readonly TimingModel[] = ["synchronous", "eventually-synchronous", "unknown-bound", "asynchronous"];

const outcomes = (scenario: typeof perfectDetectorScenario, change: Partial<SystemModel>): Record<string, string> => {
  const { verdicts } = runCampaign(prepare(scenario, {}, change), {
    runs: runsOf(100, 300),
    cover: "outside",
    shrinkRunsMax: 0,
  });
  return Object.fromEntries(verdicts.map(({ property, verdict }) => [property, verdict]));
};

describe("the system models in which each failure detector works", () => {
  it("P is accurate only with synchronous timing", () => {
    expect(timings.filter((timing) => outcomes(perfectDetectorScenario, { timing })["PFD2"] === "holds")).toEqual([
      "synchronous",
    ]);
  });

  it("P needs reliable links", () => {
    expect(outcomes(perfectDetectorScenario, { network: "fair-loss" })["PFD2"]).toBe("violated");
  });

  it("P is inaccurate under crash-recovery, because it suspects a recovered node forever", () => {
    expect(outcomes(perfectDetectorScenario, { nodes: "crash-recovery" })["PFD2"]).toBe("violated");
  });

  it("◇P exists in both forms of partial synchrony, and in no asynchronous system", () => {
    const right = timings.filter((timing) => {
      const found = outcomes(eventuallyPerfectDetectorScenario, { timing });
      return found["EPFD1"] !== "violated" && found["EPFD2"] !== "violated";
    });
    expect(right).toEqual(["synchronous", "eventually-synchronous", "unknown-bound"]);
  });
});

describe("a timeout that grows in small steps", () => {
  it("a slowly growing timeout leaves EPFD2 undecided, not violated, if the run ends before it converges", () => {
    const prepared = prepare(eventuallyPerfectDetectorScenario, { stepMs: 10 });
    const { verdicts } = runCampaign(prepared, { runs: 100, cover: "outside", shrinkRunsMax: 0 });
    const verdict = verdicts.find(({ property }) => property === "EPFD2");
    expect([verdict?.verdict, verdict?.clause?.split(",")[0]]).toEqual([
      "unknown",
      expect.stringMatching(/^the liveness timeout ended \d+ runs too early to tell$/),
    ]);
  });
});
