import type { EventId, Trace } from "../../../model/index.ts";
import { wrap } from "../text/text-line.ts";
import { oneLine } from "./event-text.ts";

/** What a story says about its run. */
export interface Narration {
  readonly title: string;
  /** Each caption, with the last event that it describes. */
  readonly captions: readonly { readonly text: string; readonly last: EventId }[];
  /**
   * The events to draw, which the captions describe, and a text that sums up the omitted events. Default: all events
   * are drawn.
   */
  readonly excerpt?: { readonly events: ReadonlySet<EventId>; readonly omitted: string };
}

/** What a run's scenario and checker know about the clients' operations. */
export interface ClientHistory {
  /** For each request, the indications that complete it. */
  readonly replies?: ReadonlyMap<string, readonly string[]> | undefined;
  /** Calls in an order in which they can have taken effect. */
  readonly linearization?: readonly EventId[] | undefined;
  /** Whether the trace ends before its run, as that of an example does. A pending operation may then take effect later. */
  readonly isCutShort?: boolean;
}

/** A trace with captions and a history, which its diagrams show. Trace files store neither. */
export interface NarratedTrace extends Trace {
  readonly narration?: Narration;
  readonly history?: ClientHistory;
}

const LINES_MAX = 12;

/** The events of a story that a diagram draws. */
export const narratedPart = ({ header, events, narration }: NarratedTrace): Trace => {
  const shown = narration?.excerpt?.events;
  // Keep the requests between layers. They are not drawn, but are needed to tell a lie from an honest message.
  const kept = events.filter(({ id, kind }) => shown === undefined || shown.has(id) || kind === "request");
  return { header, events: kept };
};

/** The numbered captions and the statement of what is left out, wrapped. */
export const captionLines = ({ captions, excerpt }: Narration, width: number): readonly string[] => [
  ...captions.flatMap(({ text }, at) => {
    const number = `${at + 1}. `;
    const lines = wrap(oneLine(text), width - number.length, LINES_MAX);
    return lines.map((line, row) => (row === 0 ? number : " ".repeat(number.length)) + line);
  }),
  ...(excerpt === undefined ? [] : wrap(`Not drawn: ${oneLine(excerpt.omitted)}.`, width, LINES_MAX)),
];
