import type { EventId, Trace } from "../model/index.ts";
import { drawDiagram, focusOn, type ViolationToDraw } from "../trace/index.ts";
import type { Drawing } from "./reports.ts";

/** Rows of a diagram if it is one result of a search: more than a page is hard to read. */
export const rowsShownOfMany = 60;
/** Rows of a diagram if the user asked for this run. */
export const rowsShownOfOne = 400;

/**
 * Draws the events that led to a violation as a space-time diagram and marks those that violate the property.
 * Repetitions are folded. A long diagram shows both ends and the marked events.
 */
export const drawViolation = (
  trace: Trace,
  slice: ReadonlySet<EventId>,
  atFault: readonly EventId[],
  { width, colour, ascii }: Drawing,
  rowsMax: number,
  more: Partial<ViolationToDraw> = {},
  rowsLast: number = Math.floor(rowsMax / 2),
): string => {
  const focus = focusOn(trace, { clause: "", ...more, events: atFault });
  return drawDiagram(focus.trace, {
    width,
    colour,
    ascii,
    // The repeating part of a liveness counterexample is short, so it is drawn in full.
    brief: more.loop === undefined,
    only: new Set([...slice, ...focus.notes]),
    marked: focus.marked,
    rowsMax,
    rowsLast,
  });
};
