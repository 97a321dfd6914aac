import { describe, expect, it } from "vitest";
import { searchThatMustHold } from "../../../../test/support/must-hold.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { storyIndications } from "../../../../test/support/story-indications.ts";
import { prepare, runOnce } from "../../../tools/simulator/index.ts";
import { detectionPeriods, expectedDetectionPeriods } from "./detection-time.ts";
import { swimScenario } from "./swim.scenario.ts";
import { viewSynchronyScenario } from "./views.scenario.ts";

describe("SWIM", () => {
  it("SWIM spreads a refutation to all members that had the suspicion", () => {
    expect(storyIndications(swimScenario)).toEqual([
      "p0 suspect [1,0]",
      "p2 suspect [1,0]",
      "p1 alive [1,1]",
      "p2 alive [1,1]",
      "p0 alive [1,1]",
    ]);
  });

  it("SWIM's mean time to detect a crash matches the paper's formula, within three standard errors", () => {
    const parameters = { n: 6, selection: "random", delayMsMin: 0, delayMsMax: 0 };
    const prepared = prepare(swimScenario, parameters, { network: "reliable", timing: "synchronous" });
    const periods: number[] = [];
    for (let seed = 1; seed <= runsOf(60, 1_500); seed++) {
      const { events } = runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true }).trace!;
      const crash = events.find(({ kind }) => kind === "crash");
      // A crash inside a step may be caused by the very probe that detects it.
      if (crash === undefined || events[crash.id - 1]!.at === crash.at) continue;
      periods.push(detectionPeriods(events.find(({ name }) => name === "suspect")!.at - crash.at, 100));
    }
    const expected = expectedDetectionPeriods(6);
    const mean = periods.reduce((sum, count) => sum + count, 0) / periods.length;
    expect(Math.abs(mean - expected)).toBeLessThan(3 * Math.sqrt((expected * (expected - 1)) / periods.length));
    expect(expectedDetectionPeriods(10_000)).toBeCloseTo(Math.E / (Math.E - 1), 3);
  });
});

describe("view synchrony", () => {
  it("view synchrony delivers the last message of a crashed sender before the new view", () => {
    expect(storyIndications(viewSynchronyScenario).slice(1)).toEqual([
      'p1 deliver [2,"c1"]',
      'p0 deliver [2,"c1"]',
      "p0 view [1,[0,1]]",
      "p1 view [1,[0,1]]",
    ]);
  });

  it("view synchrony holds if a second process crashes during the view change", () => {
    const { verdicts } = searchThatMustHold(prepare(viewSynchronyScenario, { n: 5, f: 2 }), {
      runs: runsOf(20, 1_000),
      cover: "outside",
    });
    expect(verdicts.filter(({ verdict }) => verdict !== "holds")).toEqual([]);
  });
});
