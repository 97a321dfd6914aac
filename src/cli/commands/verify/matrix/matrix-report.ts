import { isClaimed } from "../../../../course/lab/catalog/claimed-models.ts";
import { findingOf } from "../../../../course/lab/catalog/theory.ts";
import { worst } from "../../../../tools/checkers/index.ts";
import { modelText } from "../../../../tools/reports/text/report-head.ts";
import type { TestCase } from "../../../terminal/junit.ts";
import type { Presentation } from "../../../terminal/presentation.ts";
import { terminalOf } from "../../../terminal/terminal.ts";
import { evidence, type MatrixBlock, type MatrixCell, matrixMarkdown, matrixText } from "./matrix-table.ts";

/** A table of scenarios and system models, or a shard of one. */
export interface MatrixResult {
  readonly subjects: readonly MatrixBlock["subject"][];
  /** Each with the index of its subject. */
  readonly cells: readonly { readonly subject: number; readonly report: MatrixCell }[];
}

/** A cell as JSON. It has no field for the violated property, because the replay string contains that. */
const cellJson = (cell: MatrixCell): object => {
  const { scenario, model, verdict, strength, clause, replay, error, adversaryIn, expected, reason, settings } = cell;
  const neverFaulty = cell.neverFaulty?.length === 0 ? undefined : cell.neverFaulty;
  const finding = findingOf(verdict, cell);
  // Fields without a value are not printed.
  return {
    scenario,
    model,
    verdict,
    strength,
    clause,
    replay,
    adversaryIn,
    error,
    finding,
    expected,
    reason,
    settings,
    neverFaulty,
  };
};

const caseOf = (cell: MatrixCell): TestCase => ({
  suite: cell.scenario,
  name: modelText(cell.model),
  outcome: cell.verdict,
  message: evidence(cell),
  details: [evidence(cell), cell.clause ?? cell.error ?? [], cell.replay ?? []].flat().join("\n"),
});

/**
 * The table in each output format. Only the cells of claimed models, and searches that failed with an error, count
 * towards the outcome. In the other cells, violations are expected.
 */
export const matrixPresentation = ({ subjects, cells }: MatrixResult, markdown: boolean): Presentation => {
  const blocks = subjects
    .map(
      (subject, at): MatrixBlock => ({
        subject,
        cells: cells.flatMap((cell) => (cell.subject === at ? [cell.report] : [])),
      }),
    )
    .filter((block) => block.cells.length > 0);
  const judged = blocks.flatMap((block) =>
    block.cells.filter(({ model, error }) => error !== undefined || isClaimed(block.subject, model)),
  );
  return {
    outcome: worst(judged.map(({ verdict }) => verdict)),
    text: () => (markdown ? matrixMarkdown(blocks) : matrixText(blocks, terminalOf())),
    json: () => ({ cells: cells.map(({ report }) => cellJson(report)) }),
    cases: () => judged.map(caseOf),
  };
};
