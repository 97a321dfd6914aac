import type { HistoryEvent } from "./history-event.ts";
import type { SourceText } from "./source-text.ts";

/** What orders the events of a history: the lines of its text, or the times in them. */
export type EventOrder = "lines" | "time";

/** Events in the order in which they happened. */
export interface OrderedEvents {
  readonly events: readonly HistoryEvent[];
  readonly processes: readonly number[];
  /** By event: its place. Events of one moment share a place, for nothing tells which came first. */
  readonly positions: ArrayLike<number>;
  readonly notes: readonly string[];
}

/** The events at which time runs back, compared with the event before. */
const contradictions = (events: readonly HistoryEvent[]): readonly number[] => {
  const found: number[] = [];
  let before = Number.NEGATIVE_INFINITY;
  for (const [at, { atMs }] of events.entries()) {
    if (atMs === undefined) continue;
    if (atMs < before) found.push(at);
    before = atMs;
  }
  return found;
};

/** Whether a text is the logs of several clients, one after the other: no client goes on where time has run back. */
const isOfSeveralLogs = (
  events: readonly HistoryEvent[],
  processes: readonly number[],
  breaks: readonly number[],
): boolean => {
  if (events.some(({ atMs }) => atMs === undefined)) return false;
  const sections = new Map<number, number>();
  let section = 0;
  for (const [at, process] of processes.entries()) {
    if (at === breaks[section]) section++;
    const first = sections.get(process) ?? section;
    if (first !== section) return false;
    sections.set(process, first);
  }
  return true;
};

/** Refuses the events of a file in which the time of a client runs back: its events would change their order. */
export const refuseTimeRunningBack = (source: SourceText, events: readonly HistoryEvent[]): void => {
  const last = new Map<unknown, number>();
  for (const { client, atMs, isWhole, call, offset } of events) {
    // Records of whole operations may stand in any order.
    if (client === undefined || atMs === undefined || isWhole === true || call !== undefined) continue;
    if (atMs < (last.get(client) ?? Number.NEGATIVE_INFINITY)) {
      throw source.error("time runs back in the events of one client: expected its events in their order", offset);
    }
    last.set(client, atMs);
  }
};

const byTime = (
  source: SourceText,
  events: readonly HistoryEvent[],
  processes: readonly number[],
): Omit<OrderedEvents, "notes"> => {
  const timeless = events.find(({ atMs }) => atMs === undefined);
  if (timeless !== undefined) {
    const message = "this event has no time that can be read: expected one, since times order this history";
    throw source.error(message, timeless.offset);
  }
  const order = Int32Array.from(events.keys()).sort((a, b) => events[a]!.atMs! - events[b]!.atMs! || a - b);
  const positions = new Int32Array(events.length);
  for (let at = 1; at < order.length; at++) {
    const isSame = events[order[at]!]!.atMs === events[order[at - 1]!]!.atMs;
    positions[at] = isSame ? positions[at - 1]! : at;
  }
  return {
    events: Array.from(order, (at) => events[at]!),
    processes: Array.from(order, (at) => processes[at]!),
    positions,
  };
};

/**
 * Puts events into the order in which they happened. The lines tell it, unless times are asked for, or the text is plainly
 * the logs of several clients one after the other.
 */
export const orderedEvents = (
  source: SourceText,
  events: readonly HistoryEvent[],
  processes: readonly number[],
  asked: EventOrder | undefined,
): OrderedEvents => {
  if (asked === "time") return { ...byTime(source, events, processes), notes: [] };
  const lines = { events, processes, positions: Int32Array.from(events.keys()) };
  const breaks = contradictions(events);
  const [first] = breaks;
  if (first === undefined) return { ...lines, notes: [] };
  if (asked === undefined && isOfSeveralLogs(events, processes, breaks)) {
    const notes = [
      `the logs of ${breaks.length + 1} clients follow one another: the events are ordered by their times`,
    ];
    return { ...byTime(source, events, processes), notes };
  }
  const times = breaks.length === 1 ? "once" : `${breaks.length} times`;
  const where = source.place(events[first]!.offset);
  const notes = [`time runs back ${times}, first in ${where}: the order of the lines counts (--order time: the times)`];
  return { ...lines, notes: asked === undefined ? notes : [] };
};
