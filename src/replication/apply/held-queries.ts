import type { LongPolling } from "../state-machine.ts";
import { findIntervals, type IntervalTree, withInterval, withoutInterval } from "./interval-tree.ts";

interface Waiting<Query> {
  readonly query: Query;
  readonly topic: string | null;
  /** The start of its interval in `byRange`. */
  readonly from?: string;
  /** Present if the query is also in `woken`: the positions of all changes that have affected it. */
  positions?: number[];
}

/**
 * A followed query stays in the index for this many changes after it was woken, so that its answer needs to read only
 * those. Otherwise each of many woken queries would read all recent changes, and the further they fell behind, the slower
 * they would get.
 */
export const positionsMax = 32;

/** Queries that wait for a change. They are indexed by topic, so that a log entry need not test each of them. */
export interface HeldQueries<Query> {
  /** The indexed queries. */
  readonly waiting: Map<number, Waiting<Query>>;
  readonly byTopic: Map<string, Set<number>>;
  byRange?: IntervalTree;
  readonly withoutTopic: Set<number>;
  /** Queries that a change has affected, and that are not answered yet. */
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

/** Holds a query again. If it is still indexed, it must have the same topics. */
export const holdAgain = (held: Held, polling: Polling, id: number, query: unknown): void => {
  const waiting = held.waiting.get(id);
  if (waiting === undefined) return hold(held, polling, id, query);
  const { positions: _answered, ...indexed } = waiting;
  held.waiting.set(id, { ...indexed, query });
};

/** Adds a change to a woken query. If there are too many, or its position is unknown, the query leaves the index. */
const addPosition = (held: Held, id: number, positions: number[], changedAt: number | undefined): void => {
  if (changedAt !== undefined && positions.push(changedAt) <= positionsMax) return;
  const query = held.woken.get(id);
  dropHeld(held, id);
  held.woken.set(id, query);
};

/**
 * Wakes the queries that the changes after a position affect. Returns their ids, oldest first. If `changes` has
 * `positions`, it records them with the queries.
 */
export const wakeConcerned = (held: Held, polling: Polling, changes: Changes, position: number): number[] => {
  const ids: number[] = [];
  const test = (id: number, changedAt?: number): void => {
    const waiting = held.waiting.get(id)!;
    if (waiting.positions !== undefined) return addPosition(held, id, waiting.positions, changedAt);
    if (!changes.concern(waiting.query)) return;
    ids.push(id);
    if (changedAt === undefined) return wake(held, polling, id, position);
    waiting.positions = [changedAt];
    held.woken.set(id, polling.resumed(waiting.query, position));
  };
  const { topics, positions } = changes;
  if (topics === undefined) for (const id of held.waiting.keys()) test(id);
  else if (topics.length > 0 && held.waiting.size > 0) {
    for (const id of held.withoutTopic) test(id);
    const inRange: number[] = [];
    for (let at = 0; at < topics.length; at++) {
      const ofTopic = held.byTopic.get(topics[at]!);
      if (ofTopic !== undefined) for (const id of ofTopic) test(id, positions?.[at]);
      findIntervals(held.byRange ?? null, topics[at]!, inRange);
      while (inRange.length > 0) test(inRange.pop()!, positions?.[at]);
    }
  }
  return ids.sort((one, other) => one - other);
};
