import type { LongPolling } from "../state-machine.ts";
import { findIntervals, type IntervalTree, withInterval, withoutInterval } from "./interval-tree.ts";

/** Queries that wait for a change. They are indexed by topic, so that a log entry need not test each of them. */
export interface HeldQueries<Query> {
  /** Queries that no change has affected so far. `from` is the start of a query's interval in `byRange`. */
  readonly waiting: Map<number, { readonly query: Query; readonly topic: string | null; readonly from?: string }>;
  readonly byTopic: Map<string, Set<number>>;
  byRange?: IntervalTree;
  readonly withoutTopic: Set<number>;
  /** Queries that a change has affected, and that are not answered yet. Further changes cost them nothing. */
  readonly woken: Map<number, Query>;
  /** Long polls: the last `horizon` of the state machine. Followed queries: the position of the last progress report. */
  horizon: number;
}

type Held = HeldQueries<unknown>;
type Polling = LongPolling<unknown, unknown, unknown>;
type Changes = ReturnType<Polling["changesSince"]>;

export const noHeldQueries = (): Held => ({
  waiting: new Map(),
  byTopic: new Map(),
  withoutTopic: new Set(),
  woken: new Map(),
  horizon: 0,
});

export const hold = (held: Held, polling: Polling, id: number, query: unknown): void => {
  const { waiting, byTopic, withoutTopic } = held;
  const topic = polling.topicOf?.(query) ?? null;
  const range = topic === null ? polling.rangeOf?.(query) : undefined;
  waiting.set(id, range === undefined ? { query, topic } : { query, topic, from: range.from });
  if (topic !== null) byTopic.set(topic, (byTopic.get(topic) ?? new Set<number>()).add(id));
  else if (range !== undefined) held.byRange = withInterval(held.byRange ?? null, id, range);
  else withoutTopic.add(id);
};

/** Removes a query, whether it is waiting or woken. */
export const dropHeld = (held: Held, id: number): void => {
  const { waiting, byTopic, withoutTopic, woken } = held;
  const { topic = null, from } = waiting.get(id) ?? {};
  waiting.delete(id);
  woken.delete(id);
  if (from !== undefined) held.byRange = withoutInterval(held.byRange ?? null, id, from);
  const ids = topic === null ? withoutTopic : byTopic.get(topic)!;
  ids.delete(id);
  if (topic !== null && ids.size === 0) byTopic.delete(topic);
};

/**
 * Moves a query from `waiting` to `woken`, and rewrites it to skip the changes up to `position`, which did not affect
 * it.
 */
export const wake = (held: Held, polling: Polling, id: number, position: number): void => {
  const { query } = held.waiting.get(id)!;
  dropHeld(held, id);
  held.woken.set(id, polling.resumed(query, position));
};

/** Wakes the queries that the changes after a position affect. Returns their ids, oldest first. */
export const wakeConcerned = (
  held: Held,
  polling: Polling,
  changes: Changes,
  position: number,
  testsAll: boolean,
): number[] => {
  const ids: number[] = [];
  const test = (id: number): void => {
    if (!changes.concern(held.waiting.get(id)!.query)) return;
    wake(held, polling, id, position);
    ids.push(id);
  };
  const { topics } = changes;
  if (topics === undefined || testsAll) for (const id of held.waiting.keys()) test(id);
  else if (topics.length > 0 && held.waiting.size > 0) {
    held.withoutTopic.forEach(test);
    // A woken query leaves the index at once, so many changes of one range find it only once.
    const inRange: number[] = [];
    for (const topic of topics) {
      held.byTopic.get(topic)?.forEach(test);
      findIntervals(held.byRange ?? null, topic, inRange);
      while (inRange.length > 0) test(inRange.pop()!);
    }
  }
  return ids.sort((one, other) => one - other);
};
