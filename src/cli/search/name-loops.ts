import { thrownId } from "../../check/properties/thrown-id.ts";
import type { ScenarioReference } from "../../runners/workers/search-task.ts";
import type { Drawing } from "../../search/draw-violation.ts";
import type { CellReport } from "../../search/reports.ts";
import { parseReplay } from "../../simulate/index.ts";
import { search } from "./search.ts";

/**
 * If a handler looped forever in the search of a matrix cell, adds that handler's source line to the cell's report. To
 * find the line, it replays the run in a single worker, since the debugger cannot tell several workers apart.
 */
export const withLine = async (
  cell: CellReport,
  scenario: ScenarioReference,
  { code, drawing, stepSeconds }: { readonly code: string; readonly drawing: Drawing; readonly stepSeconds: number },
): Promise<CellReport> => {
  if (cell.loops !== true || cell.replay === undefined) return cell;
  const text = cell.replay;
  const { report } = await search(
    { kind: "replay", scenario, code, replay: parseReplay(text), text, drawing, trace: false },
    stepSeconds,
  );
  const thrown = report.verdicts.find(({ property, verdict }) => property === thrownId && verdict === "violated");
  return thrown?.clause === undefined ? cell : { ...cell, clause: thrown.clause };
};
