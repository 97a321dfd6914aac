import { describe, expect, it } from "vitest";
import { indexBytes } from "../kv/key-value-state.ts";
import type { KeyValueOperation } from "../kv/key-value-types.ts";
import { prefixKeys } from "../kv/prefix-keys.ts";
import type { ChangesRequest } from "../leases/coordination-types.ts";
import { HostedStore } from "../test-support/hosted-store.ts";
import { tombstonesBytes } from "./history.ts";

const put = (key: string, bytes = 1, lease = 0): KeyValueOperation => ({
  kind: "put",
  key,
  value: new Uint8Array(bytes),
  lease,
});
const repeat = (count: number, act: (at: number) => unknown): void => {
  for (let at = 0; at < count; at++) act(at);
};
const isReadable = (store: HostedStore, revision: number) => store.query({ key: "a", revision }).kind === "done";
const watch = (prefix: string, after: number): ChangesRequest => ({ kind: "changes", keys: prefixKeys(prefix), after });

describe("retention", () => {
  it("by default keeps ten minutes, and after that no less than without a policy", () => {
    const store = new HostedStore({ changesMax: 100 }).adopt();
    repeat(500, () => store.apply(put("a")));
    store.passTime(600_000);
    expect(isReadable(store, 2)).toBe(true);
    store.passTime(600_001);
    expect([401, 402].map((revision) => isReadable(store, revision))).toEqual([false, true]);
  });

  it("by time drops the last changes of an idle store too, and none early", () => {
    const store = new HostedStore({ retention: { ms: 1_600 } }).adopt();
    repeat(100, (at) => {
      store.passTime(50 * at);
      store.apply(put("a"));
      expect(store.state.history!.changes).toBeGreaterThanOrEqual(Math.min(at + 1, 33));
      expect(store.state.history!.changes).toBeLessThanOrEqual(35);
    });
    store.passTime(7_000);
    expect(store.state.history).toMatchObject({ changes: 0, oldest: 102 });
  });

  it("by bytes stays within its bound, and never makes a write fail", () => {
    const store = new HostedStore({ retention: { bytes: 100_000 }, storeBytesMax: 2_000 }).adopt();
    repeat(500, () => expect(store.apply(put("a", 1_000)).kind).toBe("done"));
    store.passTime(0);
    expect(store.state.history!.weight).toBeLessThanOrEqual(100_000);
    expect(store.state.history!.weight).toBeGreaterThan(90_000);
  });

  it("that is off counts the history against the quota, until a compaction", () => {
    const store = new HostedStore({ retention: "off", storeBytesMax: 10_000 }).adopt();
    const inTransaction: KeyValueOperation = {
      kind: "transaction",
      compare: [],
      success: [put("a", 1_000)],
      failure: [],
    };
    repeat(8, () => expect(store.apply(put("a", 1_000)).kind).toBe("done"));
    for (const write of [put("a", 1_000), inTransaction]) expect(store.apply(write)).toMatchObject({ why: "no space" });
    store.passTime(1e9);
    expect(isReadable(store, 2)).toBe(true);
    const { revision } = store.apply({ kind: "delete", ...prefixKeys("") });
    store.apply({ kind: "compact", revision });
    expect(store.machine.size!(store.state).bytes).toBe(0);
    expect(store.apply(inTransaction).kind).toBe("done");
  });

  it("drops nothing within an entry, so that the watches of other keys can pass its changes", () => {
    const store = new HostedStore({ retention: { revisions: 5 } }).adopt();
    repeat(50, () => store.apply(put("a")));
    expect(store.machine.polling!.changesSince(store.state, 1).topics).toHaveLength(50);
    store.passTime(0);
    expect([46, 47].map((revision) => isReadable(store, revision))).toEqual([false, true]);
  });

  it("keeps the deletion of a full index until new keys need its memory", () => {
    const store = new HostedStore({ retention: { ms: 1e9 }, changesMax: 1_000 }).adopt(100_000);
    const memory = () => indexBytes(store.state) + tombstonesBytes(store.state.history!);
    for (const round of [1, 2, 3, 4]) {
      for (let at = 0; store.apply(put(`${round}/${at}`)).kind === "done"; at++) {
        store.passTime(0);
        store.clean();
        expect(memory()).toBeLessThan(150_000);
      }
      const after = store.state.revision;
      store.apply({ kind: "delete", ...prefixKeys("") });
      if (round === 2) store.apply({ kind: "compact", revision: after + 1 });
      store.apply(put("a"));
      store.passTime(0);
      expect(store.query(watch(`${round}/7`, after))).toMatchObject({ events: { length: 111 } });
    }
  });

  it("counts the history from before the first epoch as new", () => {
    const store = new HostedStore({ retention: { ms: 1_000 } });
    repeat(10, () => store.apply({ kind: "put", key: "a", value: "" }, false));
    store.passTime(5_000);
    store.adopt().passTime(5_900);
    expect(isReadable(store, 10)).toBe(true);
    store.passTime(6_100);
    expect(isReadable(store, 10)).toBe(false);
  });

  it("drops history early whose tombstones would take too much of the memory", () => {
    const store = new HostedStore({ retention: { ms: 1e9 }, changesMax: 1_000 }).adopt(8_000);
    repeat(500, (at) => [put(`${at}`), { kind: "delete", key: `${at}` } as const].map((each) => store.apply(each)));
    store.passTime(0);
    store.clean();
    expect(store.state.history!.tombstones.size).toBeGreaterThan(90);
    expect(store.state.history!.tombstones.size).toBeLessThan(110);
  });

  it("that is off limits the history of locks in a full store", () => {
    const store = new HostedStore({ retention: "off", storeBytesMax: 1 }).adopt();
    store.apply({ kind: "grant", ttlMs: 1_000 });
    const outcomes = Array.from({ length: 4_200 }, () => store.apply(put("_locks/a/1", 4_000, 1)).kind);
    expect([outcomes[4_000], outcomes.at(-1)]).toEqual(["done", "refused"]);
  });

  it("keeps a current watch alive when one write exceeds the bound", () => {
    const store = new HostedStore({ retention: { bytes: 100_000 } }).adopt();
    store.apply({ kind: "grant", ttlMs: 1_000 });
    repeat(50, (at) => store.apply(put(`big/${at}`, 10_000, 1)));
    const { revision } = store.state;
    store.apply(put("other"));
    store.apply({ kind: "revoke", lease: 1 });
    store.apply(put("other"));
    store.passTime(0);
    expect(store.query(watch("other", revision))).toMatchObject({ events: { length: 2 } });
    expect(store.query(watch("big/", revision))).toMatchObject({ events: { length: 50 } });
  });
});

describe("the cost of the history", () => {
  it("a watch reads a large revision in windows", () => {
    const store = new HostedStore({}, { tailBytesMax: 1 }).adopt();
    repeat(3_000, (at) => store.apply(put(`jobs/${at}`)));
    const request = { ...watch("jobs/", store.state.revision), only: "put" } as const;
    store.apply({ kind: "delete", ...prefixKeys("jobs/") });
    store.volume.reads = 0;
    expect(store.query({ ...request, skip: 0 })).toMatchObject({ events: [], until: 3_002 });
    expect(store.volume.reads).toBeLessThan(40);
  });

  it("a watch looks at fewer changes in a step if their keys are long", () => {
    const store = new HostedStore().adopt();
    repeat(600, (at) => store.apply(put(`${at % 2 === 0 ? "a" : "z"}${at}`.padEnd(16_000))));
    repeat(70, () => store.apply(put("m")));
    expect(store.query(watch("m", 1))).toMatchObject({ events: [], until: 513, more: true });
  });

  it("an old version of a key with 20,000 later ones takes few reads", () => {
    const store = new HostedStore().adopt();
    repeat(20_000, () => store.apply(put("a")));
    for (const revision of [2, 18, 4_097, 8_194, 15_000]) {
      store.volume.reads = 0;
      expect(store.query({ key: "a", revision })).toMatchObject({ response: { entries: [{ modRevision: revision }] } });
      expect(store.volume.reads).toBeLessThan(120);
    }
  });

  it("a page of the past reads one record for each of its keys that has changed, and none for others", () => {
    const store = new HostedStore({}, { tailBytesMax: 1 }).adopt();
    repeat(2_000, (at) => store.apply(put(`${10_000 + at}`)));
    const { revision } = store.state;
    repeat(1_000, (at) => store.apply(put(`${10_000 + 2 * at}`)));
    store.volume.reads = 0;
    expect(store.query({ ...prefixKeys("1"), limit: 100, revision })).toMatchObject({ response: { count: 2_000 } });
    expect(store.volume.reads).toBe(100 + 51);
  });

  it("a count of the past is charged for the keys that it tests", () => {
    const store = new HostedStore().adopt();
    repeat(2_000, (at) => store.apply(put(`${(at * 7_919) % 2_000}`)));
    const workAt = (revision: number) =>
      store.machine.parts!.part(store.state, { ...prefixKeys(""), countOnly: true, revision }, null).work;
    expect(workAt(1_000)).toBeGreaterThan(4 * 1_900);
    expect(workAt(2_001)).toBe(0);
  });

  it("a watch of other keys doesn't read a large deletion", () => {
    const store = new HostedStore().adopt();
    repeat(5_000, (at) => store.apply(put(`big/${at}`)));
    store.apply({ kind: "delete", ...prefixKeys("big/") });
    store.volume.reads = 0;
    expect(store.query(watch("other", 5_001))).toEqual({ kind: "changes", events: [], until: 5_002 });
    expect(store.volume.reads).toBe(0);
  });
});

describe("cleaning", () => {
  it("a small store that has used millions of files makes large ones", () => {
    const store = new HostedStore({ retention: { revisions: 1 } }).adopt();
    store.volume.lastFile = 2 ** 27;
    repeat(20, () => store.apply(put("a", 300_000)));
    expect(store.volume.files.size).toBe(2);
    expect(store.query({ key: "a", revision: 2 })).toMatchObject({
      response: { entries: [{ modRevision: 2, value: expect.stringMatching(/^.{300000}$/s) }] },
    });
  });

  const layout = { fileBytesMin: 2_000, fileBytesMax: 2_000, tailBytesMax: 100 };

  it("keeps files and tombstones level, although each file has a value that stays", () => {
    const store = new HostedStore({ retention: { revisions: 100 } }, layout).adopt();
    repeat(5_000, (at) => {
      store.apply(put(at % 20 === 0 ? `stays/${at}` : `goes/${at}`, 100));
      store.apply({ kind: "delete", key: `goes/${at - 1}` });
      store.passTime(0);
      store.machine.maintain!(store.state);
    });
    expect(store.state.values.bytes).toBeLessThan(2 * 250 * 100 + 20_000);
    expect(store.volume.bytes - store.state.values.bytes).toBeLessThan(200_000);
    expect(store.state.history!.tombstones.size).toBeLessThanOrEqual(110);
  });

  it("frees the values of a deletion as soon as its revision is compacted", () => {
    const store = new HostedStore({ retention: "off" }, layout).adopt();
    repeat(1_000, (at) => store.apply(put(`${at}`, 100)));
    const { revision } = store.apply({ kind: "delete", ...prefixKeys("") });
    store.clean();
    expect(store.state.values.bytes).toBe(100_000);
    store.apply({ kind: "compact", revision });
    store.clean();
    expect(store.state.values.bytes).toBe(2_000);
  });
});

it.each<[string, (store: HostedStore) => unknown]>([
  ["a deletion", (store) => store.apply({ kind: "delete", ...prefixKeys("") })],
  ["a revocation", (store) => store.apply({ kind: "revoke", lease: 1 })],
  ["an expiry", (store) => store.passTime(5_000)],
  [
    "a restore",
    (store) => {
      store.machine.afterRestore!(store.state, 0);
      store.finish();
    },
  ],
])("%s of 6,000 keys takes several steps and one revision", (_name, end) => {
  const store = new HostedStore().adopt();
  store.apply({ kind: "grant", ttlMs: 1_000 });
  repeat(6_000, (at) => store.apply(put(`${at}`, 1, 1)));
  end(store);
  expect(store.steps).toBeGreaterThanOrEqual(3);
  expect(store.state).toMatchObject({
    revision: 6_002,
    root: { size: 0 },
    coordination: { leases: { ofKey: { size: 0 } } },
  });
});

it("a store whose index fills the leader's memory refuses new keys, and takes other writes", () => {
  const store = new HostedStore().adopt(10_000);
  const outcomeOf = (...success: KeyValueOperation[]) =>
    [success[0]!, { kind: "transaction", compare: [], success, failure: [] } as const].map(
      (each) => store.apply(each).kind,
    );
  repeat(100, (at) => expect(store.apply(put(`${at}`.padEnd(22, "-"), 5_000)).kind).toBe("done"));
  expect(store.apply(put("new"))).toMatchObject({ why: "no space" });
  expect(outcomeOf(put("new"))).toEqual(["refused", "refused"]);
  expect(outcomeOf(put("1".padEnd(22, "-"), 9_000))).toEqual(["done", "done"]);
  const { lease } = store.apply({ kind: "grant", ttlMs: 10_000 }) as { lease: number };
  expect(outcomeOf(put("1".padEnd(22, "-"), 1, lease))).toEqual(["refused", "refused"]);
  store.apply({ kind: "delete", ...prefixKeys("1") });
  expect(outcomeOf(put("new"))).toEqual(["done", "done"]);
});

it("cleaning goes on until all old tombstones are removed", () => {
  const store = new HostedStore({ retention: "off" }, { batchKeys: 2 }).adopt();
  repeat(100, (at) => store.apply(put(`${at}`, 0)));
  store.apply({ kind: "delete", ...prefixKeys("") });
  store.apply(put("a"));
  store.apply({ kind: "compact", revision: store.state.revision });
  store.clean();
  expect(store.state.history!.tombstones.size).toBe(0);
});
