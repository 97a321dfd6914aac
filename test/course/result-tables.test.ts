// The searches of `quorate bounds` and `quorate models` take minutes, so these tables get made-up results.
import { expect, it } from "vitest";
import { boundsMarkdown, boundsText } from "../../src/cli/commands/learn/bounds/bounds-table.ts";
import {
  type FoundStep,
  modelsJson,
  modelsMarkdown,
  modelsText,
} from "../../src/cli/commands/learn/models/models-table.ts";
import { boundsCells } from "../../src/course/lab/catalog/bounds.ts";
import { nextStep, problems } from "../../src/course/lab/catalog/minimum-models.ts";
import type { Outcome } from "../../src/tools/checkers/index.ts";
import type { CellReport } from "../../src/tools/reports/reports.ts";
import { shortJson } from "../support/short-json.ts";

const terminal = { width: 80, colour: false, ascii: false, paint: (text: string) => text };
const reportOf = (strength: object) => ({ property: "P1", strength }) as CellReport;

it("draws the bounds that the theorems predict", () => {
  const ns = [2, 3, 4, 5, 6, 7];
  const found = boundsCells(ns, [1, 2]).map((cell) => {
    const { n, f, system, exhaustive } = cell;
    const verdict: Outcome = n < system.fewest(f) ? "violated" : n === 7 && f === 1 ? "unknown" : "holds";
    return { cell, verdict, report: reportOf({ by: exhaustive ? "exhaustive" : "random", runs: 100 * n, events: n }) };
  });
  return expect(boundsText(found, ns, terminal) + boundsMarkdown(found, ns)).toMatchFileSnapshot(
    "golden/bounds.golden.txt",
  );
});

it("draws the weakest model of each problem, and the steps below it", () => {
  const [holds, violated] = ["holds", "violated"] as const;
  const consensus = [holds, violated, violated];
  const broadcast = [holds, holds, holds, violated];
  const verdicts = [
    [violated, holds, holds],
    consensus,
    consensus,
    consensus,
    [holds, violated, holds],
    broadcast,
    broadcast,
    ["unknown"] as const,
  ];
  const rows = problems.map((problem, row) => {
    const steps: FoundStep[] = [];
    for (const verdict of verdicts[row]!) {
      const step = nextStep(problem, steps)!;
      const command = `run ${step.scenario} ${shortJson(step.set)}`;
      steps.push({ ...step, verdict, command, report: reportOf({ runs: 100 + steps.length }) });
    }
    return steps;
  });
  const json = shortJson(modelsJson([rows[0]!, rows[5]!, rows[7]!])).replace(/ ?\{property/g, "\n  {property");
  const text = [modelsText(rows, terminal), modelsMarkdown(rows.slice(-2)), json, ""].join("\n");
  return expect(text).toMatchFileSnapshot("golden/models.golden.txt");
});
