import type { HistoryEvent } from "./history-event.ts";
import type { SourceText } from "./source-text.ts";

/** Whether events are ordered by their position in the text or by their timestamps. */
export type EventOrder = "lines" | "time";

/** Events in chronological order. */
export interface OrderedEvents {
  readonly events: readonly HistoryEvent[];
  readonly processes: readonly number[];
  /** The position of each event. When timestamps order the events, simultaneous events share a position. */
  readonly positions: ArrayLike<number>;
  readonly notes: readonly string[];
}

/** The indices of the events whose timestamp is earlier than the previous one. */
const backwardJumps = (events: readonly HistoryEvent[]): readonly number[] => {
  const found: number[] = [];
  let before = Number.NEGATIVE_INFINITY;
  for (const [at, { atMs }] of events.entries()) {
    if (atMs === undefined) continue;
    if (atMs < before) found.push(at);
    before = atMs;
  }
  return found;
};

/** Whether the text concatenates separate logs: no client appears on both sides of a backward jump in time. */
const isConcatenation = (
  events: readonly HistoryEvent[],
  processes: readonly number[],
  jumps: readonly number[],
): boolean => {
  if (events.some(({ atMs }) => atMs === undefined)) return false;
  const sections = new Map<number, number>();
  let section = 0;
  for (const [at, process] of processes.entries()) {
    if (at === jumps[section]) section++;
    const first = sections.get(process) ?? section;
    if (first !== section) return false;
    sections.set(process, first);
  }
  return true;
};

/** Throws if a client's timestamps decrease, because sorting by time would reorder that client's events. */
export const assertMonotonicClients = (source: SourceText, events: readonly HistoryEvent[]): void => {
  const last = new Map<unknown, number>();
  for (const { client, atMs, isWhole, call, offset } of events) {
    // If each record holds both the invocation and the completion, the records need not be sorted by time.
    if (client === undefined || atMs === undefined || isWhole === true || call !== undefined) continue;
    if (atMs < (last.get(client) ?? Number.NEGATIVE_INFINITY)) {
      throw source.error("time goes backwards within one client: expected its events in chronological order", offset);
    }
    last.set(client, atMs);
  }
};

const byTime = (
  source: SourceText,
  events: readonly HistoryEvent[],
  processes: readonly number[],
): Omit<OrderedEvents, "notes"> => {
  const untimed = events.find(({ atMs }) => atMs === undefined);
  if (untimed !== undefined) {
    const message = "this event has no valid timestamp: expected one, because this history is ordered by time";
    throw source.error(message, untimed.offset);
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

/** Orders events by line, unless time order is requested or the text is a concatenation of several clients' logs. */
export const orderedEvents = (
  source: SourceText,
  events: readonly HistoryEvent[],
  processes: readonly number[],
  requested: EventOrder | undefined,
): OrderedEvents => {
  if (requested === "time") return { ...byTime(source, events, processes), notes: [] };
  const lines = { events, processes, positions: Int32Array.from(events.keys()) };
  const jumps = backwardJumps(events);
  const [first] = jumps;
  if (first === undefined) return { ...lines, notes: [] };
  if (requested === undefined && isConcatenation(events, processes, jumps)) {
    const notes = [`the logs of ${jumps.length + 1} clients follow one another: the events are ordered by their times`];
    return { ...byTime(source, events, processes), notes };
  }
  const times = jumps.length === 1 ? "once" : `${jumps.length} times`;
  const where = source.place(events[first]!.offset);
  const notes = [
    `time goes backwards ${times}, first in ${where}: using line order (--order time uses the timestamps)`,
  ];
  return { ...lines, notes: requested === undefined ? notes : [] };
};
