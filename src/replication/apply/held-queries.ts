import type { LongPolling } from "../state-machine.ts";

/** Queries that wait for a change, indexed so that an entry of the log does not cost time for each of them. */
export interface HeldQueries<Query> {
  /** Nothing has concerned these up to the present state. */
  readonly waiting: Map<number, { readonly query: Query; readonly topic: string | null }>;
  readonly byTopic: Map<string, Set<number>>;
  readonly withoutTopic: Set<number>;
  /** These have news, and wait for their turn. */
  readonly woken: Map<number, Query>;
  horizon: number;
}

type Held = HeldQueries<unknown>;
type Polling = LongPolling<unknown, unknown, unknown>;

/** No queries. */
export const noHeldQueries = (): Held => ({
  waiting: new Map(),
  byTopic: new Map(),
  withoutTopic: new Set(),
  woken: new Map(),
  horizon: 0,
});

/** Holds a query. */
export const hold = ({ waiting, byTopic, withoutTopic }: Held, polling: Polling, id: number, query: unknown): void => {
  const topic = polling.topicOf?.(query) ?? null;
  waiting.set(id, { query, topic });
  if (topic === null) withoutTopic.add(id);
  else byTopic.set(topic, (byTopic.get(topic) ?? new Set<number>()).add(id));
};

/** Forgets a query, whether it waits or was woken. */
export const dropHeld = ({ waiting, byTopic, withoutTopic, woken }: Held, id: number): void => {
  const topic = waiting.get(id)?.topic ?? null;
  waiting.delete(id);
  woken.delete(id);
  const ids = topic === null ? withoutTopic : byTopic.get(topic)!;
  ids.delete(id);
  if (topic !== null && ids.size === 0) byTopic.delete(topic);
};

/** Ends the wait of a query, which nothing concerned up to a position. */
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

/** Wakes the queries that the changes after a position concern. Returns them, the oldest first. */
export const wakeConcerned = (held: Held, polling: Polling, state: unknown, position: number): number[] => {
  const changes = polling.changesSince(state, position);
  const { topics, horizon = 0 } = changes;
  const tested = topics === undefined || horizon !== held.horizon ? [...held.waiting.keys()] : candidates(held, topics);
  held.horizon = horizon;
  const ids = tested.filter((id) => changes.concern(held.waiting.get(id)!.query)).sort((one, other) => one - other);
  for (const id of ids) wake(held, polling, id, position);
  return ids;
};
