import { expect, it } from "vitest";
import type { RunReport } from "./reports.ts";
import { warningsOf } from "./warnings.ts";

it.each([
  [{}, [expect.stringContaining("after only 49 runs")]],
  [{ runs: 50 }, []],
  [{ isTimeUp: undefined }, []],
  [{ verdicts: [{ verdict: "violated" }] }, []],
])("warns only of a search that holds, and that time has cut very short: %j", (change, warnings) => {
  const report = { isOfPrograms: true, isTimeUp: true, runs: 49, verdicts: [{ verdict: "holds" }], ...change };
  expect(warningsOf(report as unknown as RunReport)).toEqual(warnings);
});
