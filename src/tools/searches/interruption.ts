import type { ExploreReport } from "../reports/reports.ts";
import type { SearchClock } from "./search-clock.ts";

const renamedClause = (clause: string): string =>
  clause
    .replace(/(the search is incomplete[^:]*: )time(?: limit)?/, "$1interrupted")
    .replace("the search for cycles ran out of time", "the search for cycles was interrupted");

const renamed = <T extends { readonly clause?: string | undefined }>(owner: T): T =>
  owner.clause === undefined ? owner : { ...owner, clause: renamedClause(owner.clause) };

/** The explorer has one hook for both a signal and the time limit, so it reports a signal as the time limit. */
export const withInterruption = (report: ExploreReport, { stopped }: Pick<SearchClock, "stopped">): ExploreReport => {
  const { cut, unfinished, verdicts, reach } = report;
  if (!stopped) return report;
  const wasCut = cut === "time" || unfinished?.limit === "time";
  return {
    ...report,
    ...(wasCut && { wasInterrupted: true, unfinished: undefined }),
    verdicts: verdicts.map((verdict) => (verdict.verdict === "unknown" ? renamed(verdict) : verdict)),
    reach: reach && renamed(reach),
  };
};
