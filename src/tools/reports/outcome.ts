import { type Outcome, worst } from "../checkers/index.ts";
import type { RunReport } from "./reports.ts";

type Judged = Pick<RunReport, "bug" | "isReplay"> & { readonly verdicts: readonly { readonly verdict: Outcome }[] };

/**
 * Whether a search with a known bug found no violation. The protocol is wrong nevertheless, so no verdict may be
 * "holds".
 */
export const missesBug = ({ bug, verdicts, isReplay }: Judged): boolean =>
  bug !== undefined &&
  bug.equivalent === undefined &&
  isReplay !== true &&
  verdicts.every(({ verdict }) => verdict !== "violated");

/** The worst outcome of the verdicts of a search. */
export const outcomeOf = (report: Judged): Outcome =>
  missesBug(report) ? "unknown" : worst(report.verdicts.map(({ verdict }) => verdict));
