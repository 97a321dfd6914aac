import type { EventId, Trace } from "../model/index.ts";
import { grouped } from "../model/text/numbers.ts";
import { drawDiagram, focusOn, type ViolationToDraw } from "../trace/index.ts";

import type { DrawnOptions } from "./drawn-options.ts";
import { wrapText } from "./text/terminal-text.ts";

/** The maximum number of rows if the diagram is one of the results of a search. More than a page is hard to read. */
export const rowsShownOfMany = 60;
/** The maximum number of rows if the user asked for this particular run. */
export const rowsShownOfOne = 400;

/**
 * Says how many requests and indications before the violation the diagram leaves out. They matter because the violated
 * property may have observed them.
 */
const omittedText = (
  { events }: Trace,
  slice: ReadonlySet<EventId>,
  atFault: readonly EventId[],
  width: number,
): string => {
  const last = Math.max(-1, ...atFault);
  const { length } = events.filter(
    ({ id, kind }) => id < last && (kind === "call" || kind === "answer") && !slice.has(id),
  );
  if (length === 0) return "";
  const what = length === 1 ? "1 earlier request or indication" : `${grouped(length)} earlier requests or indications`;
  return `${wrapText(`not shown: ${what} outside the causal past of the marked events; --trace writes the whole run`, width, "  ")}\n`;
};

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
  const diagram = drawDiagram(focus.trace, {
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
  return diagram + omittedText(trace, slice, atFault, width);
};

/** Whether a property compares two versions of a state machine. */
export const isOfUpgrade = (property: string): boolean => property.startsWith("UPG");

/** How to draw a counterexample. */
export interface Drawing {
  readonly width: number;
  readonly colour: boolean;
  readonly ascii: boolean;
}

/** A violation with its diagram. */
export interface DrawnViolation {
  readonly property: string;
  /** The name of the property, where it has one. */
  readonly name?: string | undefined;
  readonly clause: string;
  readonly diagram: string;
  readonly replay?: string | undefined;
  /** Replays the first run that violated the property, before shrinking. */
  readonly unshrunkReplay?: string | undefined;
  /** The hash of this run alone, if the report covers several runs. A replay prints the same hash. */
  readonly hash?: string | undefined;
  /** The options that the run drew, if the scenario draws some per run. */
  readonly drawn?: DrawnOptions | undefined;
}
