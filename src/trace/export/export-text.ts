import type { Trace } from "../../model/index.ts";
import { drawDiagram } from "../text/diagram.ts";
import { oneLine } from "../view/event-text.ts";
import { pictureOf } from "../view/picture.ts";

/** A trace as a diagram of 80 columns under its title: what led to its violation or to its first answers, or all of it. */
export const exportText = (whole: Trace, { all = false }: { readonly all?: boolean | undefined } = {}): string => {
  if (all) return drawDiagram(whole, { marked: new Set(whole.header.violation?.events), rowsMax: whole.events.length });
  const { trace, marked, title, subtitle } = pictureOf(whole);
  const diagram = drawDiagram(trace, { marked, only: new Set(trace.events.map(({ id }) => id)) });
  return `${[oneLine(title), oneLine(subtitle)].filter((line) => line !== "").join("\n")}\n\n${diagram}`;
};
