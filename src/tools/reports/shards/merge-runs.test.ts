import { expect, it } from "vitest";
import type { Verdict } from "../../checkers/index.ts";
import type { RunReport } from "../reports.ts";
import { mergeRuns, mergeVerdicts } from "./merge-runs.ts";

const verdict = (outcome: Verdict["verdict"], strength: Verdict["strength"], exercised = 5): Verdict => ({
  ...({ property: "P", kind: "safety", text: "" } as const),
  ...{ verdict: outcome, strength, exercised },
});
const holds = verdict("holds", { by: "seeds", runs: 50 });
const neverChecked = verdict("unknown", { by: "seeds", runs: 50 }, 0);
const violated = (events: number) => verdict("violated", { by: "counterexample", events });

it.each([
  ["a premise that another shard met", [neverChecked, holds], { verdict: "holds", strength: { runs: 100 } }],
  ["a premise that no shard met", [neverChecked, neverChecked], { verdict: "unknown", exercised: 0 }],
  ["a run that was not judged", [holds, verdict("unknown", { by: "budget", runs: 50 })], { verdict: "unknown" }],
  [
    "too few runs to inject each fault",
    [verdict("holds", { by: "seeds", runs: 3 }), neverChecked],
    { verdict: "unknown" },
  ],
  ["two counterexamples", [violated(9), holds, violated(4)], { verdict: "violated", strength: { events: 4 } }],
])("merges the verdicts of shards, in any order: %s", (_name, verdicts, expected) => {
  expect(mergeVerdicts(verdicts, 100)).toMatchObject(expected);
  expect(mergeVerdicts(verdicts.toReversed(), 100)).toMatchObject(expected);
});

it("lists what any shard has not tried", () => {
  const verdicts = ["a; b", undefined, "a; c"].map((notTried) => ({ ...holds, ...(notTried && { notTried }) }));
  expect(mergeVerdicts(verdicts, 150).notTried).toBe("a; b; c");
});

it("adds up the runs, cases, faults and seconds of shards, and joins their fault windows", () => {
  const shard = (seed: number, runs: number, more: Partial<RunReport>) =>
    ({ seed, runs, seconds: runs / 10, hash: "1", verdicts: [holds], violations: [], ...more }) as RunReport;
  const merged = mergeRuns([
    shard(1, 30, { struck: [["crash", 2]], windowMs: { min: 5, max: 9 } }),
    shard(31, 40, {
      struck: Object.entries({ loss: 7, crash: 4 }),
      windowMs: { min: 3, max: 8 },
      wasShrinkingCut: true,
    }),
  ]);
  expect(merged).toEqual({
    ...{ seed: 1, runs: 70, seconds: 7, hash: expect.stringMatching(/^[\da-f]{8}$/), violations: [] },
    ...{ struck: Object.entries({ crash: 6, loss: 7 }), windowMs: { min: 3, max: 9 }, wasShrinkingCut: true },
    verdicts: [verdict("holds", { by: "seeds", runs: 70 }, 10)],
  });
});
