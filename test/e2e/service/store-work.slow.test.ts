import { describe, expect, it } from "vitest";
import { commandWorkMax, newMeter, sliceWork } from "../../../src/service/replication/apply/work.ts";
import type { KeyValue, KeyValueOperation, RangeRequest, StoreCommand } from "../../../src/service/store/index.ts";
import { prefixKeys } from "../../../src/service/store/kv/prefix-keys.ts";
import { RandomStore } from "../../support/store-requests.ts";

const queue = prefixKeys("_locks/a/");
const put = (key: string, value: string | Uint8Array = "", lease = 0): KeyValueOperation => ({
  kind: "put",
  key,
  value,
  lease,
});
const all = (success: KeyValueOperation[]): KeyValueOperation => ({
  kind: "transaction",
  compare: [],
  success,
  failure: [],
});
const many = <T>(length: number, make: (at: number) => T): T[] => Array.from({ length }, (_, at) => make(at));

const filled = (count: number, value: string | Uint8Array = ""): RandomStore => {
  const store = new RandomStore(1);
  for (let at = 0; at < count; at++) store.apply(put(`${queue.key}${at}`, value));
  return store;
};

const metered = ({ machine, state }: RandomStore, command: StoreCommand, workMax = commandWorkMax) =>
  machine.apply(state, command, { index: 1, place: 0, timeMs: 0, meter: newMeter(workMax) });

describe("in a queue of 20,000 keys", () => {
  const store = filled(20_000);
  const { part } = store.machine.parts!;
  const restored = store.restored();

  it.each<[string, Partial<RangeRequest>, number[]]>([
    ["the last key", { sort: { by: "key", descending: true }, limit: 1 }, [9_999]],
    ["the holder", { sort: { by: "create", descending: false }, limit: 1 }, [0]],
    ["a predecessor", { sort: { by: "create", descending: true }, limit: 2, createRevisionMax: 1_002 }, [1_000, 999]],
  ])("in a queue of 20,000 keys, %s is found without a scan, also after a restart", (_name, request, numbers) => {
    for (const state of [store.state, restored]) {
      const { result, work } = part(state, { ...queue, ...request }, null);
      expect(result).toMatchObject({ response: { entries: numbers.map((at) => ({ key: `${queue.key}${at}` })) } });
      expect(work).toBeLessThan(1_000);
    }
  });

  it("a command that reads too many keys is refused before it visits them", () => {
    const meter = newMeter(1_000_000);
    const answer = store.machine.apply(
      store.state,
      { kind: "range", ...queue },
      { index: 1, place: 0, timeMs: 0, meter },
    );
    expect(answer).toMatchObject({ why: "too large" });
    expect(meter.spent).toBeLessThan(1_000);
  });

  it.each<[Partial<RangeRequest>, number]>([
    [{ sort: { by: "mod", descending: true } }, 20_000],
    [{ sort: { by: "value", descending: false }, limit: 3 }, 3],
    [{ modRevisionMin: 20_001 }, 1],
  ])("the range %o over 20,000 keys is read in parts of bounded work", (request, count) => {
    let [cursor, found]: [unknown, number] = [null, 0];
    do {
      const { result, next, work } = part(store.state, { ...queue, ...request }, cursor);
      expect(work).toBeLessThan(sliceWork + 1_000);
      found += result.kind === "done" ? result.response.entries.length : 0;
      cursor = next;
    } while (cursor !== null);
    expect(found).toBe(count);
  });
});

it("ranges in every sort order match a sorted copy, under puts and deletes", () => {
  const store = new RandomStore(3, { partEntriesMax: 7 });
  const { random } = store;
  const key = (): string => `_locks/${random.pick(["a/", "a/", "a/b/", "b/", "a"])}${random.below(90)}`;
  const fields = {
    key: "key",
    value: "value",
    create: "createRevision",
    mod: "modRevision",
    version: "version",
  } as const;
  for (let step = 0; step < 1_000; step++) {
    store.apply(all(many(random.below(5), () => put(key(), `${random.below(9)}`))));
    store.apply({ kind: "delete", key: key(), ...(store.oneIn(40) && { end: key() }) });
    if (store.oneIn(60)) store.apply({ kind: "delete", ...prefixKeys(random.pick(["_", queue.key, "_locks/b"])) });
    if (store.oneIn(100)) store.state = store.restored();
    const plain = { ...queue, revision: store.oneIn(3) ? Math.max(1, store.revision() - 1) : 0 };
    const by = store.oneIn(2) ? "create" : random.pick(["key", "value", "mod", "version"] as const);
    const sort = { by, descending: store.oneIn(2) } as const;
    const [limit, createRevisionMax] = [random.pick([1, 2, 20, 999]), store.revision()];
    const order = (one: KeyValue, other: KeyValue): number =>
      (Number(one[fields[by]] > other[fields[by]]) - Number(one[fields[by]] < other[fields[by]])) *
      (sort.descending ? -1 : 1);
    const whole = store.machine.query(store.state, plain);
    if (whole.kind !== "done") throw new Error("the revision is not compacted");
    const sorted = whole.response.entries.filter((entry) => entry.createRevision <= createRevisionMax).sort(order);
    const response = { ...whole.response, entries: sorted.slice(0, limit), more: sorted.length > limit };
    expect(store.read({ ...plain, sort, limit, createRevisionMax })).toEqual({ ...whole, response });
  }
});

it("a sort of 72 MB of values, read in parts, ignores writes made after its first part", () => {
  const store = new RandomStore(1);
  const keys = many(48, (at) => `${queue.key}${at}`);
  for (const [at, key] of keys.entries()) store.apply(put(key, new Uint8Array(1_500_000).fill(99 - at, 500_001)));
  const request = { ...queue, keysOnly: true, sort: { by: "value", descending: true } } as const;
  const { part, join } = store.machine.parts!;
  const parts = [part(store.state, request, null)];
  const view = store.machine.slicing!.view(store.state);
  for (const key of keys) store.apply(put(key, "changed"));
  while (parts.at(-1)!.next !== null) parts.push(part(view, request, parts.at(-1)!.next));
  expect(parts.length).toBeGreaterThan(10);
  expect(join(parts.map(({ result }) => result))).toMatchObject({
    response: { entries: keys.map((key) => ({ key })) },
  });
});

it.each([0, 1_024, 1_025, 2_500])("a sort in several passes returns each key once, with a limit of %i", (limit) => {
  const store = new RandomStore(1, { partEntriesMax: 1 });
  const values = ["", "\0", "prefix", "prefix\0", "prefix\xff", "v".repeat(301), `${"v".repeat(300)}w`, "\xff"];
  const written = many(2_500, (at) => ({ key: `k${1_000 + at}`, value: store.random.pick(values) }));
  for (const { key, value } of written) store.apply(put(key, value));
  const sorted = values.flatMap((value) => written.filter((entry) => entry.value === value));
  const entries = sorted.slice(0, limit || undefined);
  expect(store.read({ ...prefixKeys("k"), limit, sort: { by: "value", descending: false } })).toMatchObject({
    response: { entries, count: 2_500, more: entries.length < 2_500 },
  });
});

it.each<[string, KeyValueOperation]>([
  ["a range", all([put("x"), { kind: "range", ...queue }])],
  ["many gets", all([put("x"), ...many(100, () => ({ kind: "range", key: `${queue.key}1` }) as const)])],
  ["deleted values", { kind: "delete", ...queue, previous: true }],
  ["replaced values", all(many(100, (at) => ({ kind: "put", key: `${queue.key}${at}`, value: "", previous: true })))],
  [
    "a comparison",
    {
      kind: "transaction",
      compare: [{ ...queue, target: "value", relation: ">", value: "" }],
      success: [],
      failure: [put("x")],
    },
  ],
  ["nesting", all(many(9, (outer) => all(many(100, (at) => put(`${outer} ${at}`)))))],
])("a command over the work limit changes nothing, but succeeds without a limit: %s", (_name, command) => {
  const store = filled(100, "v".repeat(1_000));
  const hash = store.machine.hash!(store.state);
  expect(metered(store, command, 50_000)).toMatchObject({ why: "too large" });
  expect(store.machine.hash!(store.state)).toBe(hash);
  expect(store.apply(command).kind).toBe("done");
});

it("a full store accepts the queue keys of 10,000 lock waiters, and nothing else", () => {
  const store = new RandomStore(1, { storeBytesMax: 1 });
  store.apply({ kind: "grant", ttlMs: 1_000 });
  const join = (at: number) => all([put(`${queue.key}${at}`, "", 1)]);
  expect(store.apply(join(0))).toMatchObject({ why: "no space" });
  for (const command of [
    put("a", "", 1),
    put(queue.key),
    put(queue.key, "v".repeat(5_000), 1),
    all([join(0), put("a")]),
  ])
    expect(metered(store, command)).toMatchObject({ why: "no space" });
  expect(many(10_001, (at) => metered(store, join(at)).kind).indexOf("refused")).toBe(10_000);
});

it("an election key stays attached to its lease when a put names no lease, unlike an ordinary key", () => {
  const store = new RandomStore(1);
  store.apply({ kind: "grant", ttlMs: 1_000 });
  for (const key of ["_elections/job/1", "plain"]) for (const lease of [1, 0]) metered(store, put(key, "", lease));
  store.apply({ kind: "revoke", lease: 1 });
  expect(store.read(prefixKeys(""))).toMatchObject({ response: { entries: [{ key: "plain" }] } });
});

it("sorting long keys counts toward the work limit, even if few of them are returned", () => {
  const store = new RandomStore(1);
  for (let at = 0; at < 200; at++) store.apply(put(`${"k".repeat(60_000)}${at}`));
  const first = { kind: "range", ...prefixKeys("k"), sort: { by: "version", descending: false }, limit: 1 } as const;
  expect(metered(store, first).kind).toBe("done");
  expect(metered(store, all(many(128, () => first)))).toMatchObject({ why: "too large" });
});
