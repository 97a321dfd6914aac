// A warning is a doubt about a "holds". It changes no verdict, unless the user asks for strictness.
import { counted } from "../../model/text/numbers.ts";
import type { Verdict } from "../checkers/index.ts";
import { outcomeOf } from "./outcome.ts";
import type { RunReport } from "./reports.ts";

/** Fewer runs try each kind of fault at only a handful of steps. */
const fewRunsMax = 49;

const timeWarnings = ({ isOfPrograms, isTimeUp, runs }: RunReport): readonly string[] =>
  isOfPrograms === true && isTimeUp === true && runs <= fewRunsMax
    ? [`The time limit ended the search after only ${counted(runs, "run")}. Use --runs 200 without --seconds.`]
    : [];

/** The warnings of a report, as sentences. There are none unless every property has held in the search. */
export const warningsOf = (report: RunReport): readonly string[] =>
  outcomeOf(report) === "holds" || report.failsOnWarnings === true
    ? [...(report.summary?.warnings ?? []).map(({ text }) => text), ...timeWarnings(report)]
    : [];

/** The same, as they are printed. */
export const warningLinesOf = (report: RunReport): readonly string[] =>
  // A strict report has them in its verdicts.
  report.failsOnWarnings === true ? [] : warningsOf(report).map((text) => `Warning: ${text}`);

/** Makes every verdict undecided if there is a warning. */
export const strictly = (report: RunReport): RunReport => {
  const clause = warningLinesOf(report).join("\n");
  if (clause === "") return report;
  // This strength keeps other shards from overruling the verdict.
  const strength = { by: "budget", runs: report.runs } as const;
  const verdicts = report.verdicts.map((verdict): Verdict => ({ ...verdict, verdict: "unknown", clause, strength }));
  return { ...report, verdicts, failsOnWarnings: true };
};
