import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { EtcdEvent } from "../../../../store/etcd/etcd-types.ts";
import type { FrontEndHandler, LocalConnection, ReplicaResponse } from "../../../requests/request-handler.ts";
import { Call } from "../call.ts";
import { CallMemory } from "../call-memory.ts";
import type { Output } from "../service.ts";
import { FeedRoom } from "./feed-room.ts";
import { type ChangesQuery, LocalFeed } from "./local-feed.ts";

const value = "x".repeat(100_000);
const stepMs = 100;
/** The number of results that make up a revision of the key "large". */
const parts = 10;

interface Reader {
  readonly respond: (response: ReplicaResponse) => void;
  readonly queries: Map<number, ChangesQuery>;
  keepsUp: boolean;
}

/**
 * The next result. "large" has one revision in several results, and "noisy" has a new revision every time. "paired" has
 * revisions of two events, and each result ends in the middle of one.
 */
const resultOf = ({ keys: { key }, after, skip = 0 }: ChangesQuery) => {
  const revision = Number(after) + 1;
  const eventAt = (revision: number) => ({ revision, key, entry: { value } }) as EtcdEvent;
  const events = [eventAt(revision)];
  if (key === "paired") {
    if (skip === 0) events.push(eventAt(revision));
    return { events: [...events, eventAt(revision + 1)], until: revision, skip: 1 };
  }
  if (key === "large" && revision > 1) return skip === 0 ? { events: [], until: 1 } : null;
  return key === "large" && skip + 1 < parts ? { events, until: 0, skip: skip + 1 } : { events, until: revision };
};

/** As in a replica, each connection that keeps up gets one result in a step, and its queries take turns. */
class Replica implements FrontEndHandler {
  readonly room = new FeedRoom();
  readonly memory = new CallMemory(2 ** 30);
  readonly readers = new Map<number, Reader>();
  hasLeader = true;
  #lastId = 0;

  open: FrontEndHandler["open"] = (caller, respond) => {
    this.readers.set(++this.#lastId, { respond, queries: new Map(), keepsUp: true });
    return { kind: "local", caller, id: this.#lastId };
  };

  handle: FrontEndHandler["handle"] = (connection, request) => {
    const { queries, respond } = this.readers.get((connection as LocalConnection).id)!;
    if (request.kind === "unfollow") queries.delete(request.ids[0]!);
    if (request.kind !== "query") return;
    if (!this.hasLeader) respond({ kind: "queries refused", ids: request.ids, why: "not leader", leader: null });
    else if (!queries.has(request.ids[0]!)) queries.set(request.ids[0]!, request.queries[0] as ChangesQuery);
  };

  setKeepsUp({ id }: LocalConnection, keepsUp: boolean): void {
    this.readers.get(id)!.keepsUp = keepsUp;
  }

  close({ id }: LocalConnection): void {
    this.readers.delete(id);
  }

  async run(steps: number): Promise<void> {
    for (let step = 0; step < steps; step++) {
      await vi.advanceTimersByTimeAsync(stepMs);
      for (const reader of [...this.readers.values()]) if (reader.keepsUp) this.#serve(reader);
    }
  }

  #serve({ queries, respond }: Reader): void {
    for (const [id, query] of queries) {
      const result = resultOf(query);
      if (result === null) continue;
      queries.delete(id);
      queries.set(id, { ...query, after: result.until, skip: result.skip ?? (result.events.length > 0 ? 0 : 1) });
      const results = [{ kind: "changes", revision: 1, ...result }];
      return respond({ kind: "pushed", index: 1, ids: [id], results, holdMs: 1_000 });
    }
  }
}

let replica: Replica;

beforeEach(() => {
  vi.useFakeTimers();
  replica = new Replica();
});

afterEach(() => void vi.useRealTimers());

it("asks for progress again soon, until a report is complete", async () => {
  const reports = [false, true, true];
  const requests = vi.spyOn(replica, "handle");
  const call = new Call(replica.memory, {}, () => call.end());
  new LocalFeed(replica, replica.room, call, () => reports.pop()!).askProgress();
  for (let left = reports.length; left > 0; left--) {
    replica.readers.get(1)!.respond({ kind: "progress", position: 1, behind: [] });
    await vi.advanceTimersByTimeAsync(stepMs);
  }
  expect(requests.mock.calls.map(([, { kind }]) => kind)).toEqual(times(3, "ask progress"));
});

const times = (count: number, key: string): string[] => Array.from({ length: count }, () => key);
const never = 2 ** 30;

/** A stream whose client takes `readMs` to read each response. `received` has the number of events of each watch. */
const streamOf = (keys: readonly string[], readMs = 0, connection: object = {}) => {
  const call = new Call(replica.memory, connection, () => call.end());
  const feed = new LocalFeed(replica, replica.room, call);
  const output = { isFull: readMs > 0, drained: () => new Promise((resolve) => setTimeout(resolve, readMs)) };
  const received = keys.map(() => 0);
  const watch = (key: string, at: number) =>
    feed.subscribe(
      { dialect: "etcd", kind: "changes", keys: { key }, after: 0 },
      {
        onStart: () => undefined,
        onEvents: (events) => {
          received[at] = (received[at] ?? 0) + events.length;
          return void feed.throttle(output as Output<never>);
        },
        onRefused: () => expect.unreachable(),
        onOverloaded: () => expect.unreachable(),
      },
    );
  return { call, feed, received, watch, subscriptions: keys.map(watch) };
};

const streams = (count: number, ...shape: Parameters<typeof streamOf>) =>
  Array.from({ length: count }, () => streamOf(...shape));

it("counts the long keys of subscriptions while they last", () => {
  const { feed, subscriptions } = streamOf(["short", "x".repeat(60_000)]);
  expect(replica.memory.bytes).toBeGreaterThan(58_000);
  feed.unsubscribe(subscriptions[1]!);
  expect(replica.memory.bytes).toBe(0);
});

it.each<[string, () => unknown]>([
  ["read slowly, but never pause for long", () => streams(2, ["large", "noisy"], 900)],
  ["never read", () => streams(2, times(50, "large"), never)],
  ["have many watches of it", () => streams(2, times(50, "large"))],
  ["have many other busy watches", () => streams(2, ["large", ...times(50, "noisy")])],
  ["are many, on one connection", () => streams(50, ["large"], 0, {})],
])("a prompt reader gets a large revision within a few turns beside streams that %s", async (_, addOthers) => {
  addOthers();
  await replica.run(2 * parts);
  const { received } = streamOf(["large"]);
  await replica.run(3 * parts);
  expect(received).toEqual([parts]);
});

it("slow readers with a busy watch get a large revision while others always wait for a turn", async () => {
  streams(3, times(100, "large"));
  const slow = streams(3, ["large", "large", "noisy"], 2_500);
  await replica.run(30 * parts);
  expect(slow.map(({ received }) => received.slice(0, 2))).toEqual(slow.map(() => [parts, parts]));
});

it("a stream that does not read gets one large revision, and keeps no other", async () => {
  const { received } = streamOf(times(5, "large"), never);
  await replica.run(10 * parts);
  expect([received, replica.memory.bytes]).toEqual([[parts, 0, 0, 0, 0], 0]);
});

it("a small revision needs no turn if a result happens to end within it", async () => {
  streams(10, times(10, "large"));
  const { received } = streamOf(["paired"]);
  await replica.run(20);
  expect(received).toEqual([40]);
});

it("a slow reader's watch starts once there is a leader, though its output is almost always full", async () => {
  const { received, watch } = streamOf(["noisy"], 150);
  await replica.run(1);
  replica.hasLeader = false;
  watch("large", 1);
  await replica.run(2);
  replica.hasLeader = true;
  await replica.run(3 * parts);
  expect(received[1]).toBe(parts);
});

it("turns pass on when their watches are canceled or their calls end", async () => {
  const [canceled, ended, waiting, last] = streams(4, ["large"]);
  await replica.run(3);
  waiting!.call.end();
  canceled!.feed.unsubscribe(canceled!.subscriptions[0]!);
  ended!.call.end();
  const next = streamOf(["large"]);
  await replica.run(parts + 2);
  expect([last!.received, next.received, replica.memory.bytes, replica.readers.size]).toEqual([[parts], [parts], 0, 3]);
});
