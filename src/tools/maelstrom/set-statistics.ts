import type { HistoryEvent } from "./recorder.ts";

/** What became of the elements of a set, by the definitions of Jepsen's set-full checker. */
export interface SetStatistics {
  readonly attempted: number;
  readonly stable: number;
  /** Stable elements that some read missed after they were known. */
  readonly stale: number;
  readonly neverRead: number;
  readonly lost: readonly unknown[];
  /** Milliseconds from becoming known to the start of the last read that missed the element, by quantile. */
  readonly stableLatencies?: { readonly [quantile: string]: number };
}

/** An event by its place in the history. */
interface Moment {
  readonly index: number;
  readonly at: number;
}

interface Element {
  /** When the element became known: its acknowledgement, or the end of the first read that showed it. */
  known?: Moment;
  /** The start of the last read that showed the element, and of the last read that lacked it. */
  present?: Moment;
  absent?: Moment;
}

const elementsOf = (history: readonly HistoryEvent[]): ReadonlyMap<unknown, Element> => {
  const elements = new Map<unknown, Element>();
  const invoked = new Map<string, Moment>();
  const reads: { readonly start: Moment; readonly members: readonly unknown[] }[] = [];
  for (const [index, { process, type, f, value, at }] of history.entries()) {
    const moment = { index, at };
    if (type === "invoke") invoked.set(process, moment);
    if (type === "invoke" && f !== "read") elements.set(value, {});
    if (type !== "ok") continue;
    const members = f === "read" ? (value as readonly unknown[]) : [value];
    if (f === "read") reads.push({ start: invoked.get(process)!, members });
    for (const member of members) {
      const element = elements.get(member);
      if (element !== undefined) element.known ??= moment;
    }
  }
  // The reads are visited from last to first, and an element leaves this map at the first read that lacks it. So the
  // work is linear in the size of the history.
  const neverMissed = new Map(elements);
  for (const { start, members } of reads.sort((a, b) => b.start.index - a.start.index)) {
    const shown = new Set(members);
    for (const member of shown) if (elements.has(member)) elements.get(member)!.present ??= start;
    for (const [value, element] of neverMissed) {
      if (shown.has(value)) continue;
      element.absent = start;
      neverMissed.delete(value);
    }
  }
  return elements;
};

const quantiles = [0, 0.5, 0.95, 0.99, 1];
const indexOf = (moment: Moment | undefined): number => moment?.index ?? -1;

export const setStatistics = (history: readonly HistoryEvent[]): SetStatistics => {
  const elements = elementsOf(history);
  const latencies: number[] = [];
  const lost: unknown[] = [];
  for (const [value, { known, present, absent }] of elements) {
    if (known === undefined) continue;
    if (indexOf(present) > indexOf(absent)) latencies.push(Math.max(0, Math.floor((absent?.at ?? 0) - known.at)));
    else if (indexOf(absent) > known.index) lost.push(value);
  }
  latencies.sort((a, b) => a - b);
  const stable = latencies.length;
  const at = (quantile: number): number => latencies[Math.min(stable - 1, Math.floor(stable * quantile))]!;
  return {
    attempted: elements.size,
    stable,
    stale: latencies.filter((ms) => ms > 0).length,
    neverRead: elements.size - stable - lost.length,
    lost,
    ...(stable === 0 ? {} : { stableLatencies: Object.fromEntries(quantiles.map((one) => [one, at(one)])) }),
  };
};
