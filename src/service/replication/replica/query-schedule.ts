import type { Principal } from "../access-control.ts";

/*
 * Fair scheduling of queries. Each client has its own queues, and the clients are served in round-robin order, one
 * *task* each. A task is a bounded amount of work: a batch of new queries, or the next part of an open query. So a
 * client with many or large queries delays the other clients by one task at a time.
 */

/** Queries that a client sent together. */
export interface QueryBatch<Query> {
  readonly client: number;
  readonly ids: readonly number[];
  readonly queries: readonly Query[];
  readonly follows?: true;
  readonly principal?: Principal;
  /** Marks a batch without queries, which stands for a progress report that waits for a read index. */
  readonly isProgress?: true;
}

/** A query that is being answered in parts, held as a long poll, or followed. */
export interface OpenQuery {
  readonly client: number;
  readonly id: number;
  /** Parts of the answer that were sent; 0 while the query is held. */
  readonly parts: number;
  readonly isFollowed?: true;
  readonly principal?: Principal;
}

/** A FIFO queue made of two stacks, because `shift` takes linear time on a long array. */
interface Queue<T> {
  front: T[];
  back: T[];
}

const isEmpty = ({ front, back }: Queue<unknown>): boolean => front.length === 0 && back.length === 0;

const dequeue = <T>(queue: Queue<T>): T | undefined => {
  if (queue.front.length === 0) {
    const empty = queue.front;
    queue.front = queue.back.reverse();
    queue.back = empty;
  }
  return queue.front.pop();
};

/** The pending queries of one client. */
interface Reader<Query> {
  /** New queries, which the state machine has not seen yet. */
  readonly asked: Queue<QueryBatch<Query>>;
  /** Numbers of the open queries that are ready to continue. Some may have ended since. */
  readonly due: Queue<number>;
  /** Numbers of the open queries, by the id that the client chose. */
  readonly numbers: Map<number, number>;
  /** The number of queries in `asked` and `numbers`. */
  size: number;
  /** The number of open queries that are being answered in parts. */
  streams: number;
  /** New and open queries alternate, so that neither kind starves the other. */
  prefersNew: boolean;
  /** Whether the client is in `ready`. */
  isReady: boolean;
}

/** What the state machine does next: new queries, or the open query with this number. */
export type Task<Query> = QueryBatch<Query> | number;

/** The pending queries of all clients. */
export interface Schedule<Query> {
  readonly readers: Map<number, Reader<Query>>;
  /** Clients that may have a task, in the order in which they will be served. */
  readonly ready: Queue<number>;
  /** Clients that read their replies too slowly. The schedule skips them. */
  readonly slowClients: Set<number>;
  readonly open: Map<number, OpenQuery>;
  /** The sum of all readers' sizes. */
  size: number;
  /** The task that the state machine is running. */
  running: Task<Query> | null;
  /** The work, in bytes, that queries have taken since the replica last yielded to other input. */
  work: number;
}

type AnySchedule = Schedule<unknown>;

/**
 * The most multi-part answers that one client may have in progress. Its further queries wait, because each such answer
 * keeps an old version of the state in memory.
 */
const streamsMax = 8;

export const emptySchedule = <Query>(): Schedule<Query> => ({
  readers: new Map(),
  ready: { front: [], back: [] },
  slowClients: new Set(),
  open: new Map(),
  size: 0,
  running: null,
  work: 0,
});

/** Adjusts a client's count of queries. Returns the client's `Reader`, which is created on first use. */
const resize = (schedule: AnySchedule, client: number, change: number): Reader<unknown> => {
  const reader = schedule.readers.get(client) ?? {
    asked: { front: [], back: [] },
    due: { front: [], back: [] },
    numbers: new Map(),
    size: 0,
    streams: 0,
    prefersNew: true,
    isReady: false,
  };
  schedule.readers.set(client, reader);
  reader.size += change;
  schedule.size += change;
  return reader;
};

/** Adds a client to the round-robin queue, unless it is queued already. */
export const makeReady = ({ readers, ready }: AnySchedule, client: number): void => {
  const reader = readers.get(client);
  if (reader === undefined || reader.isReady) return;
  reader.isReady = true;
  ready.back.push(client);
};

/** Adds new queries at the back, or returns the unanswered rest of a task to the front. */
export const addBatch = (schedule: AnySchedule, asked: QueryBatch<unknown>, side: "front" | "back"): void => {
  if (asked.ids.length === 0) return;
  resize(schedule, asked.client, asked.ids.length).asked[side].push(asked);
  makeReady(schedule, asked.client);
};

/** Queues an open query that is ready to continue. */
export const addDue = (schedule: AnySchedule, number: number): void => {
  const client = schedule.open.get(number)?.client;
  if (client === undefined) return;
  schedule.readers.get(client)!.due.back.push(number);
  makeReady(schedule, client);
};

/** Remembers a query that is not answered completely. */
export const addOpen = (schedule: AnySchedule, number: number, query: OpenQuery): void => {
  const reader = resize(schedule, query.client, 1);
  schedule.open.set(number, query);
  reader.numbers.set(query.id, number);
  if (query.parts > 0) reader.streams++;
};

/** Forgets an open query, and returns it. */
export const removeOpen = (schedule: AnySchedule, number: number): OpenQuery => {
  const query = schedule.open.get(number)!;
  const reader = resize(schedule, query.client, -1);
  schedule.open.delete(number);
  reader.numbers.delete(query.id);
  if (query.parts > 0) reader.streams--;
  return query;
};

/** Forgets a client that has no open queries. */
export const removeClient = (schedule: AnySchedule, client: number): void => {
  schedule.size -= schedule.readers.get(client)?.size ?? 0;
  schedule.readers.delete(client);
  schedule.slowClients.delete(client);
};

const taskOf = (schedule: AnySchedule, reader: Reader<unknown>): Task<unknown> | null => {
  const mayStart = !isEmpty(reader.asked) && reader.streams < streamsMax;
  while (!(mayStart && reader.prefersNew) && !isEmpty(reader.due)) {
    const number = dequeue(reader.due)!;
    if (schedule.open.has(number)) return number;
  }
  if (!mayStart) return null;
  const asked = dequeue(reader.asked)!;
  resize(schedule, asked.client, -asked.ids.length);
  return asked;
};

/** Dequeues the next task in round-robin order. Returns null if there is none. */
export const nextTask = (schedule: AnySchedule): Task<unknown> | null => {
  const { readers, ready, slowClients } = schedule;
  while (!isEmpty(ready)) {
    const client = dequeue(ready)!;
    const reader = readers.get(client);
    if (reader === undefined) continue;
    reader.isReady = false;
    if (reader.size === 0) readers.delete(client);
    const task = slowClients.has(client) ? null : taskOf(schedule, reader);
    if (task === null) continue;
    reader.prefersNew = typeof task === "number";
    makeReady(schedule, client);
    return task;
  }
  return null;
};
