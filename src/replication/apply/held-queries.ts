import type { LongPolling } from "../state-machine.ts";

/** Long polls that wait for a change. They are indexed by topic, so that a log entry need not test each of them. */
export interface HeldQueries<Query> {
  /** Queries that no change has affected so far. */
  readonly waiting: Map<number, { readonly query: Query; readonly topic: string | null }>;
  readonly byTopic: Map<string, Set<number>>;
  readonly withoutTopic: Set<number>;
  /** Queries that a change has affected, and that are not answered yet. */
  readonly woken: Map<number, Query>;
  horizon: number;
}

type Held = HeldQueries<unknown>;
type Polling = LongPolling<unknown, unknown, unknown>;

export const noHeldQueries = (): Held => ({
  waiting: new Map(),
  byTopic: new Map(),
  withoutTopic: new Set(),
  woken: new Map(),
  horizon: 0,
});

export const hold = ({ waiting, byTopic, withoutTopic }: Held, polling: Polling, id: number, query: unknown): void => {
  const topic = polling.topicOf?.(query) ?? null;
  waiting.set(id, { query, topic });
  if (topic === null) withoutTopic.add(id);
  else byTopic.set(topic, (byTopic.get(topic) ?? new Set<number>()).add(id));
};

/** Removes a query, whether it is waiting or woken. */
export const dropHeld = ({ waiting, byTopic, withoutTopic, woken }: Held, id: number): void => {
  const topic = waiting.get(id)?.topic ?? null;
  waiting.delete(id);
  woken.delete(id);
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

const candidates = (held: Held, topics: readonly string[]): number[] => {
  if (topics.length === 0) return [];
  const ids = [...held.withoutTopic];
  for (const topic of new Set(topics.filter((each) => held.byTopic.has(each))))
    for (const id of held.byTopic.get(topic)!) ids.push(id);
  return ids;
};

/** Wakes the queries that the changes after a position affect. Returns their ids, oldest first. */
export const wakeConcerned = (held: Held, polling: Polling, state: unknown, position: number): number[] => {
  const changes = polling.changesSince(state, position);
  const { topics, horizon = 0 } = changes;
  const tested = topics === undefined || horizon !== held.horizon ? [...held.waiting.keys()] : candidates(held, topics);
  held.horizon = horizon;
  const ids = tested.filter((id) => changes.concern(held.waiting.get(id)!.query)).sort((one, other) => one - other);
  for (const id of ids) wake(held, polling, id, position);
  return ids;
};
