import { expect, it } from "vitest";
import type { RunReport } from "./reports.ts";
import { mergeVerdicts } from "./shards/merge-runs.ts";
import { strictly, warningsOf } from "./warnings.ts";

it.each([
  [{}, [expect.stringContaining("after only 49 runs")]],
  [{ runs: 50 }, []],
  [{ isTimeUp: undefined }, []],
  [{ verdicts: [{ verdict: "violated" }] }, []],
])("warns only of a search that holds, and that time has cut very short: %j", (change, warnings) => {
  const report = { isOfPrograms: true, isTimeUp: true, runs: 49, verdicts: [{ verdict: "holds" }], ...change };
  expect(warningsOf(report as unknown as RunReport)).toEqual(warnings);
});

it("keeps another shard from overruling a strict shard that has a warning, and that lacks a case", () => {
  const verdictOf = (verdict: string) => ({ verdict, strength: { by: "seeds", runs: 50 }, exercised: 0 });
  const report = { runs: 50, summary: { warnings: [{ text: "odd" }] }, verdicts: [verdictOf("unknown")] };
  const { verdicts } = strictly(report as unknown as RunReport);
  expect(mergeVerdicts([...verdicts, verdictOf("holds") as never], 100)).toMatchObject({
    verdict: "unknown",
    clause: "Warning: odd",
  });
});
