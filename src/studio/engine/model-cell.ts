import { storedRunOf } from "../../course/lab/catalog/refutations.ts";
import { expectationOf, type Finding, findingOf, theoryText } from "../../course/lab/catalog/theory.ts";
import type { SystemModel } from "../../model/index.ts";
import { decideCell } from "../../tools/reports/cell.ts";
import type { AnyScenario, Prepared } from "../../tools/simulator/index.ts";
import { titleOf } from "./property-title.ts";

/** What a quick search says about a scenario in one system model. */
export interface ModelCell {
  readonly finding: Finding;
  readonly runs: number;
  /** The violated property, and the string that shows its counterexample. */
  readonly violates: string;
  readonly replay: string;
  /** For a cell without a violation: what theory predicts, and which processes the search never made faulty. */
  readonly remark: string;
}

/** A system model of the table, and how it differs from the claimed one. */
export interface ModelColumn {
  readonly model: SystemModel;
  /** `claimed`, or what is weaker: `byzantine`. */
  readonly name: string;
}

const runsMax = 50;
const shrinkRunsMax = 100;

/** Searches a few random runs for a violation. If they find none, tries the stored counterexample. */
export const cellFor = (prepared: Prepared, code: string, isOver: () => boolean): ModelCell => {
  const scenario = prepared.scenario as unknown as AnyScenario;
  const options = { runs: runsMax, shrinkRunsMax, code, expired: isOver };
  const { outcome, runs, deciding, neverFaulty } = decideCell(
    prepared,
    options,
    0,
    storedRunOf(scenario, prepared.model),
  );
  if (outcome === "violated")
    return { finding: outcome, runs, violates: titleOf(deciding!), replay: deciding!.replay!, remark: "" };
  const expectation = expectationOf(scenario, prepared.model);
  const remark = [theoryText(expectation), neverFaulty.length === 0 ? "" : `Never faulty: ${neverFaulty.join(", ")}.`];
  const finding = findingOf(deciding === undefined ? "unknown" : outcome, expectation);
  return { finding, runs, violates: "", replay: "", remark: remark.join(" ").trim() };
};
