import { expect, it } from "vitest";
import { SteppedReplica } from "../../../../test/support/stepped-replica.ts";
import { wrappedMachine } from "../../replication/wrapped-machine.ts";
import { type ChangesRequest, type Keys, type StoreCommand, type StoreResult, storeMachine } from "../index.ts";
import { prefixKeys } from "../kv/prefix-keys.ts";

const writer = 1;
const reader = 2;
const holdMs = 50;
const put = (key: string, value: string | Uint8Array = ""): StoreCommand => ({ kind: "put", key, value });

const store = (machine = storeMachine()) => {
  const replica = new SteppedReplica(machine, { replica: { holdMs, countMs: 1e9, passMs: 1e9 } });
  replica.request("operate", 1, { kind: "enable", feature: "coordination" });
  const send = (message: object) => replica.request("receive", reader, message);
  const drain = () => {
    while (replica.fire() > 0);
  };
  const follow = (all: readonly Keys[], after = 1, first = 0) => {
    const queries = all.map((keys): ChangesRequest => ({ kind: "changes", keys, after }));
    const ids = all.map((_, at) => first + at);
    send({ kind: "query", consistency: "linearizable", follows: true, ids, queries });
    drain();
  };
  /** The messages since the last call. */
  const take = () => replica.repliesTo(reader).splice(0);
  const keysIn = (result: StoreResult) => (result.kind === "changes" ? result.events.map(({ key }) => key) : []);
  /** The pushed events since the last call, as "id key". */
  const events = () =>
    take().flatMap((reply) =>
      reply.kind === "pushed"
        ? reply.ids.flatMap((id, at) => keysIn(reply.results[at]!).map((key) => `${id} ${key}`))
        : [],
    );
  return { replica, send, drain, follow, take, events };
};

it("a write is tested only against the watches that contain its key, and idle watches share one message", () => {
  const machine = storeMachine();
  let tests = 0;
  const polling: NonNullable<typeof machine.polling> = {
    ...machine.polling!,
    changesSince(state, position) {
      const changes = machine.polling!.changesSince(state, position);
      return { ...changes, concern: (query) => ++tests > 0 && changes.concern(query) };
    },
  };
  const { replica, follow, take, events } = store(wrappedMachine(machine, { polling }));
  follow(Array.from({ length: 2_000 }, (_, at) => (at % 2 === 0 ? prefixKeys(`${at}/`) : { key: `${at}` })));
  for (const key of ["other", "10/a", "11", "10/b", "11/a"]) replica.execute(writer, [put(key)]);
  expect([tests, events()]).toEqual([3, ["10 10/a", "11 11", "10 10/b"]]);
  replica.fire(holdMs);
  expect(take()).toEqual([{ kind: "progress", position: 6, behind: [] }]);
});

it("with thousands of watches, periodic reports advance less often, but a requested one is current", () => {
  const { replica, send, follow, take } = store();
  follow(Array.from({ length: 4_000 }, (_, at) => ({ key: `${at}` })));
  take();
  for (let round = 0; round < 5; round++) {
    replica.execute(writer, [put("other")]);
    replica.fire(holdMs);
  }
  send({ kind: "ask progress" });
  expect(take().map((reply) => reply.kind === "progress" && reply.position)).toEqual([2, 2, 2, 5, 5, 6]);
});

it("a slow reader is sent nothing, then catches up from the history, and progress excludes it until then", () => {
  const { replica, send, drain, follow, take, events } = store();
  follow([prefixKeys("a"), { key: "quiet" }]);
  take();
  replica.request("keepsUp", reader, false);
  const keys = Array.from({ length: 12 }, (_, at) => `a${at}`);
  for (const key of keys) replica.execute(writer, [put(key, new Uint8Array(500_000))]);
  replica.fire(holdMs);
  expect(take()).toEqual([]);
  replica.request("keepsUp", reader, true);
  const first = events();
  send({ kind: "ask progress" });
  expect(take()).toEqual([{ kind: "progress", position: 13, behind: [0] }]);
  drain();
  expect([...first, ...events()]).toEqual(keys.map((key) => `0 ${key}`));
  send({ kind: "ask progress" });
  expect(take()).toEqual([{ kind: "progress", position: 13, behind: [] }]);
});

it("a watch that is behind reads only the revisions of its keys, and misses none if there are many", () => {
  const machine = storeMachine();
  let work = 0;
  const parts: NonNullable<typeof machine.parts> = {
    ...machine.parts!,
    part(state, query, cursor) {
      const part = machine.parts!.part(state, query, cursor);
      work += part.work!;
      return part;
    },
  };
  const { replica, drain, follow, events } = store(wrappedMachine(machine, { parts }));
  follow([prefixKeys("m")]);
  const workFor = (keys: readonly string[], othersEach: number): number => {
    replica.request("keepsUp", reader, false);
    const others = Array.from({ length: othersEach }, (_, at) => put(at % 2 === 0 ? "a" : "z"));
    for (const key of keys) replica.execute(writer, [...others, put(key), ...others]);
    work = 0;
    replica.request("keepsUp", reader, true);
    drain();
    expect(events()).toEqual(keys.map((key) => `0 ${key}`));
    return work;
  };
  const alone = workFor(["m1", "m2", "m3"], 0);
  expect(workFor(["m4", "m5", "m6"], 400)).toBe(alone);
  for (const count of [63, 64, 65])
    workFor(
      Array.from({ length: count }, (_, at) => `m${at}`),
      2,
    );
});

it("a retry does not repeat events, and an ended watch leaves neither events nor a timer", () => {
  const { replica, send, follow, take, events } = store();
  replica.execute(writer, [put("a")]);
  follow([{ key: "a" }, { key: "a" }]);
  follow([{ key: "a" }]);
  expect(events()).toEqual(["0 a", "1 a"]);
  send({ kind: "unfollow", ids: [0, 7] });
  replica.execute(writer, [put("a")]);
  expect(events()).toEqual(["1 a"]);
  replica.request("left", reader);
  replica.execute(writer, [put("a")]);
  expect([take(), replica.fire(holdMs)]).toEqual([[], 0]);
});

it("a watch that falls behind a compaction ends, and a quiet one learns the revision at once", () => {
  const { replica, follow, take } = store();
  follow([{ key: "a" }, { key: "quiet" }]);
  replica.request("keepsUp", reader, false);
  replica.execute(writer, [put("a"), put("a"), put("a")]);
  replica.execute(writer, [{ kind: "compact", revision: 4 }]);
  take();
  replica.request("keepsUp", reader, true);
  expect(take()).toEqual([{ kind: "unfollowed", id: 0 }]);
  replica.execute(writer, [put("b"), put("b")]);
  replica.execute(writer, [{ kind: "compact", revision: 6 }]);
  expect(take()).toEqual([{ kind: "progress", position: 6, behind: [] }]);
});

it("an entry with too many keys to list wakes every watch", () => {
  const { replica, drain, follow, events } = store();
  const keys = Array.from({ length: 11_000 }, (_, at) => `k${`${at}`.padStart(5, "0")}`);
  for (let at = 0; at < keys.length; at += 500)
    replica.execute(
      writer,
      keys.slice(at, at + 500).map((key) => put(key)),
    );
  follow([{ key: keys.at(-1)! }, { key: "quiet" }], keys.length + 1);
  replica.execute(writer, [{ kind: "delete", ...prefixKeys("k") }]);
  drain();
  expect(events()).toEqual([`0 ${keys.at(-1)}`]);
});

it("a query that cannot be followed is answered once", () => {
  const { replica, send } = store();
  const queries = [null, 7, { kind: "changes" }, { key: "a" }];
  send({ kind: "query", consistency: "linearizable", follows: true, ids: [0, 1, 2, 3], queries });
  expect(replica.resultsOf(reader).map(({ kind }) => kind)).toEqual(["refused", "refused", "refused", "done"]);
  expect(replica.fire(holdMs)).toBe(0);
});
