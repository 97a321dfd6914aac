import type { SystemModel } from "../../model/index.ts";
import { decideCell } from "../../search/cell.ts";
import type { Prepared } from "../../simulate/index.ts";
import { titleOf } from "./property-title.ts";

/** What a quick search says about a scenario in one system model. */
export interface ModelCell {
  readonly verdict: "holds" | "violated" | "unknown";
  readonly runs: number;
  /** The violated property, and the string that shows its counterexample. */
  readonly violates: string;
  readonly replay: string;
}

/** A system model of the table, and how it differs from the claimed one. */
export interface ModelColumn {
  readonly model: SystemModel;
  /** `claimed`, or what is weaker: `byzantine`. */
  readonly name: string;
  readonly isClaimed: boolean;
}

const runsMax = 50;
const shrinkRunsMax = 100;

/** Searches a few random runs for a violation. */
export const cellFor = (prepared: Prepared, code: string, isOver: () => boolean): ModelCell => {
  const options = { runs: runsMax, shrinkRunsMax, code, expired: isOver };
  const { outcome, runs, deciding } = decideCell(prepared, options, 0);
  if (outcome === "violated")
    return { verdict: outcome, runs, violates: titleOf(deciding!), replay: deciding!.replay! };
  return { verdict: deciding === undefined ? "unknown" : outcome, runs, violates: "", replay: "" };
};
