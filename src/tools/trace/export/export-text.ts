import type { Trace } from "../../../model/index.ts";
import { drawDiagram } from "../text/diagram.ts";
import { wrap } from "../text/text-line.ts";
import { oneLine } from "../view/event-text.ts";
import { captionLines, type NarratedTrace, narratedPart } from "../view/narration.ts";
import { summaryOf } from "../view/run-summary.ts";

/** Exports a trace as an 80-column text diagram: a titled summary of the run, or every event if `all` is set. */
export const exportText = (whole: Trace, { all = false }: { readonly all?: boolean | undefined } = {}): string => {
  const { narration } = whole as NarratedTrace;
  if (narration !== undefined) {
    const diagram = exportText(narratedPart(whole), { all: true });
    return `${[...wrap(oneLine(narration.title), 80, 2), "", ...captionLines(narration, 80)].join("\n")}\n\n${diagram}`;
  }
  if (all) return drawDiagram(whole, { marked: new Set(whole.header.violation?.events), rowsMax: whole.events.length });
  const { trace, marked, title, subtitle } = summaryOf(whole);
  const diagram = drawDiagram(trace, { marked, only: new Set(trace.events.map(({ id }) => id)) });
  return `${[oneLine(title), oneLine(subtitle)].filter((line) => line !== "").join("\n")}\n\n${diagram}`;
};
