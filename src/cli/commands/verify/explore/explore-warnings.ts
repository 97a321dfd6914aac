import type { Verdict } from "../../../../tools/checkers/index.ts";
import type { ExploreReport } from "../../../../tools/reports/reports.ts";
import { occurrenceWarnings } from "../../../../tools/reports/text/occurrences-text.ts";
import { labelled } from "../../../../tools/reports/warnings.ts";

/** The doubts about the properties that hold. A counterexample says more than they do. */
export const warningsOf = (report: ExploreReport): readonly string[] =>
  report.wasBugMissed !== true &&
  report.verdicts.some(({ verdict }) => verdict === "holds") &&
  report.verdicts.every(({ verdict }) => verdict !== "violated")
    ? occurrenceWarnings(report)
    : [];

export const warningLinesOf = (report: ExploreReport): readonly string[] => warningsOf(report).map(labelled);

/** If there is a warning, no property holds. */
export const strictly = (report: ExploreReport): ExploreReport => {
  const lines = warningLinesOf(report);
  if (lines.length === 0) return report;
  const verdicts = report.verdicts.map(
    (verdict): Verdict =>
      verdict.verdict === "holds" ? { ...verdict, verdict: "unknown", clause: lines.join("\n") } : verdict,
  );
  return { ...report, verdicts, failsOnWarnings: true };
};
