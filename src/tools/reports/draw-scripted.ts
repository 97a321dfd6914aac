import { isObject } from "../../model/arguments/check-argument.ts";
import type { EventId, Trace, TraceEvent } from "../../model/index.ts";
import { neverMs } from "../lesson-engine/input-steps.ts";
import { lieRequest } from "../lesson-engine/lies.ts";
import type { Progress } from "../lesson-engine/make-moves.ts";
import type { AfterStep } from "../simulator/engine/run-input.ts";
import type { Violation } from "../simulator/index.ts";
import { runSteps } from "../simulator/replay/scripted-run.ts";
import { asciiGlyphs, unicodeGlyphs } from "../trace/text/diagram-glyphs.ts";
import { truncate } from "../trace/text/text-line.ts";
import { oneLine } from "../trace/view/event-text.ts";
import { isTreason } from "../trace/view/lies.ts";
import { type Drawing, drawViolation, rowsShownOfOne } from "./draw-violation.ts";
import { observeRepeated } from "./explain/observe-run.ts";
import { wrapText } from "./text/terminal-text.ts";

/** A move that was not possible. */
export interface Skip {
  readonly move: number;
  readonly reason: string;
  /** The millisecond of the last move before it. */
  readonly afterMs: number;
}

const withoutEnd = (event: TraceEvent): TraceEvent => {
  if ((event.kind !== "fault" && event.kind !== "pause") || !isObject(event.data)) return event;
  const { until, ...data } = event.data;
  return until === neverMs ? { ...event, data } : event;
};

/** A fault that the script doesn't end has no end time to show. */
export const withoutEndlessTimes = ({ header, events }: Trace): Trace => ({ header, events: events.map(withoutEnd) });

/**
 * A script makes a traitor lie by a request. Diagrams recognize a lie by the lack of any request for it, so this removes
 * that request, and the arguments of the requests that it caused in the traitor's stack.
 */
const withBareLies = ({ header, events }: Trace): Trace => {
  const traitors = new Set(events.filter(isTreason).map(({ node }) => node));
  const isLieCall = ({ kind, name, node }: TraceEvent) => kind === "call" && name === lieRequest && traitors.has(node);
  const calls = new Set<EventId | undefined>(events.filter(isLieCall).map(({ id }) => id));
  const bare = (event: TraceEvent): TraceEvent =>
    calls.has(event.cause) ? { ...event, cause: undefined, ...(event.kind === "request" && { data: [] }) } : event;
  return { header, events: events.filter(({ id }) => !calls.has(id)).map(bare) };
};

/** A row in the place of each skipped move. Event ids are integers, so a fraction puts it between two events. */
const skipNotes = (skips: readonly Skip[], { events }: Trace): readonly TraceEvent[] =>
  skips.map(({ move, afterMs }) => {
    const id = events.findLast(({ at }) => at < afterMs + 1)?.id ?? -1;
    return { id: id + 0.1 - 0.1 / (move + 1), kind: "note", at: afterMs, name: `move ${move} skipped` };
  });

/** A reason may list many messages. The result of the run has it in full. */
const reasonWidth = 200;

const skipsText = (skips: readonly Skip[], { width, ascii }: Drawing): string => {
  const { transliterate } = ascii ? asciiGlyphs : unicodeGlyphs;
  const lines = skips.map(({ move, reason }) =>
    transliterate(`Move ${move}: ${truncate(oneLine(reason), reasonWidth)}`),
  );
  return lines.length === 0 ? "" : `\nSkipped:\n${lines.map((line) => `${wrapText(line, width, "  ")}\n`).join("")}`;
};

/** Draws a scripted run to its end. Its author chose every step, so all of them count as causes. */
export const drawScripted = (
  { prepared, run: { script } }: Progress,
  whole: Trace,
  first: Violation | undefined,
  skips: readonly Skip[],
  drawing: Drawing,
): string => {
  const trace = withBareLies(whole);
  const violation = { property: "", clause: "", events: [], ...first, event: trace.events.at(-1)!.id };
  const slice = new Set(trace.events.map(({ id }) => id));
  const repeat = (afterStep: AfterStep) =>
    runSteps(prepared, script, true, { trace: true, stopAtViolation: false, afterStep }).result;
  const run = { ...observeRepeated(prepared, { trace, slice, violation }, repeat), notes: skipNotes(skips, trace) };
  return drawViolation(run, drawing, rowsShownOfOne) + skipsText(skips, drawing);
};
