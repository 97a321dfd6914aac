// A warning is a doubt about a "holds". It changes no verdict, unless the user asks for strictness.
import { counted } from "../../model/text/numbers.ts";
import type { Verdict } from "../checkers/index.ts";
import { outcomeOf } from "./outcome.ts";
import type { RunReport } from "./reports.ts";
import { occurrenceWarnings } from "./text/occurrences-text.ts";

/** Fewer runs try each kind of fault at only a handful of steps. */
const fewRunsMax = 49;

const timeWarnings = ({ isOfPrograms, isTimeUp, runs }: RunReport): readonly string[] =>
  isOfPrograms === true && isTimeUp === true && runs <= fewRunsMax
    ? [`The time limit ended the search after only ${counted(runs, "run")}. Use --runs 200 without --seconds.`]
    : [];

const allWarnings = (report: RunReport): readonly string[] => [
  ...(report.summary?.warnings ?? []).map(({ text }) => text),
  ...occurrenceWarnings(report),
  ...timeWarnings(report),
];

export const labelled = (text: string): string => `Warning: ${text}`;

/** The warnings of a report, as sentences. Without strictness, there are none unless every property holds. */
export const warningsOf = (report: RunReport): readonly string[] =>
  outcomeOf(report) === "holds" || report.failsOnWarnings === true ? allWarnings(report) : [];

/** The same, as they are printed under the verdicts. A strict report has them in its verdicts. */
export const warningLinesOf = (report: RunReport): readonly string[] =>
  report.failsOnWarnings === true ? [] : warningsOf(report).map(labelled);

/** Makes every verdict undecided if there is a warning. One that is so already could otherwise hold after a merge. */
export const strictly = (report: RunReport): RunReport => {
  const lines = allWarnings(report).map(labelled);
  if (lines.length === 0 || outcomeOf(report) === "violated") return report;
  // This strength keeps other shards from overruling the verdict.
  const strength = { by: "budget", runs: report.runs } as const;
  const verdicts = report.verdicts.map((verdict): Verdict => {
    const reasons = verdict.verdict === "holds" ? [] : [verdict.clause ?? []].flat();
    return { ...verdict, verdict: "unknown", clause: [...reasons, ...lines].join("\n"), strength };
  });
  return { ...report, verdicts, failsOnWarnings: true };
};
