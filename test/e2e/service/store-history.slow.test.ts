import { expect, it } from "vitest";
import { hashPlain53, refusalOf } from "../../../src/model/index.ts";
import type { StoreCommand, StoreQuery } from "../../../src/service/store/index.ts";
import { runsOf } from "../../support/scale.ts";
import { RandomStore } from "../../support/store-requests.ts";

const all = { key: "\0", end: "\0" };
const put = (key: string, lease = 0): StoreCommand => ({ kind: "put", key, value: "v", lease });

it.each([{ changesMax: 5 }, { changesMax: 250 }, { changesMax: 500, historyBytesMax: 2_000 }])(
  "reads at old revisions return the old data, and a restart does not change compaction: %o",
  (limits) => {
    const store = new RandomStore(2, { ...limits, partEntriesMax: 2, storeBytesMax: 1_600 });
    const { machine } = store;
    store.state = machine.init();
    let restarted = machine.init();
    const past = new Map<number, unknown>();
    const outcomes = new Set<string>();
    for (let step = 0; step < runsOf(700, 30_000); step++) {
      for (const state of [store.state, restarted]) {
        if (step === 150) machine.enable!(state, "coordination");
        machine.passTime!(state, step * 200_000);
      }
      if (store.oneIn(40)) restarted = store.restored(restarted);
      const command = store.command();
      expect(store.apply(command, restarted)).toEqual(store.apply(command));
      expect(machine.hash!(restarted)).toBe(machine.hash!(store.state));
      const now = store.read(all);
      if (now.kind === "done") past.set(now.revision, now.response);
      const revision = store.revision();
      const old = store.read({ ...all, revision });
      if (old.kind === "done" && past.has(revision)) expect(old.response).toEqual(past.get(revision));
      outcomes.add(old.kind === "refused" ? old.why : old.kind);
      expect(store.state.history!.changes).toBeLessThanOrEqual(limits.changesMax);
    }
    expect(outcomes).toEqual(new Set(["done", "compacted", "future revision"]));
  },
);

it("thousands of leases survive a snapshot, and expire in batches, never early", () => {
  const store = new RandomStore(1, { leasesMax: 2_500 });
  for (let lease = 1; lease <= 2_500; lease++) {
    store.apply({ kind: "grant", ttlMs: 1_000 });
    store.apply(put(`key ${lease}`, lease));
  }
  expect(store.apply({ kind: "grant", ttlMs: 1_000 })).toMatchObject({ why: "too many leases" });
  const state = store.restored();
  const left = [1_099, 1_100, 1_100, 1_100].map((timeMs) => {
    store.machine.passTime!(state, timeMs);
    return state.root.size;
  });
  expect(left).toEqual([2_500, 1_500, 500, 0]);
});

it("a waiting watch wakes when one of its keys changes, and before its revision is compacted", () => {
  const store = new RandomStore(1, { changesMax: 100 });
  const wakes = (key: string): boolean => {
    store.apply(put(key));
    return store.machine
      .polling!.changesSince(store.state, store.state.revision - 1)
      .concern({ kind: "changes", keys: { key: "b", end: "c" }, after: 1 });
  };
  expect(["a", "b", "bb", "c"].map(wakes)).toEqual([false, true, true, false]);
  expect(Array.from({ length: 50 }, () => wakes("a"))).toContain(true);
});

it("a store that has never been watched still keeps its latest changes", () => {
  const store = new RandomStore(1, { changesMax: 10 });
  store.state = store.machine.init();
  for (let at = 0; at < 50; at++) store.apply({ kind: "put", key: "a", value: "" });
  store.machine.enable!(store.state, "coordination");
  const revision = store.state.revision - 5;
  expect(store.read({ ...all, revision })).toMatchObject({ response: { entries: [{ modRevision: revision }] } });
});

const strangers: readonly unknown[] = [
  ...[null, undefined, true, -1, 0, 1, 0.5, 2 ** 53, 2 ** 53 - 1, 1e308, "", "\u0100", "put", "changes", "constructor"],
  ...[
    "k".repeat(65_537),
    [],
    [null],
    {},
    new Map(),
    Uint8Array.of(1),
    new Array(129).fill({ kind: "range", key: "a" }),
  ],
];

/** Replaces, removes or adds one field, at any depth. */
const mutated = (store: RandomStore, value: unknown): unknown => {
  const { random } = store;
  if (typeof value !== "object" || value === null || store.oneIn(12)) return random.pick(strangers);
  if (Array.isArray(value)) {
    const at = random.below(value.length);
    return value.toSpliced(at, 1, mutated(store, value[at]));
  }
  const name = random.pick(store.oneIn(6) ? ["lease", "revision", "kind", "end", "other"] : Object.keys(value));
  const { [name]: field, ...rest } = value as Record<string, unknown>;
  return store.oneIn(5) ? rest : { ...rest, [name]: mutated(store, field) };
};

it("mutated requests never throw, and those that are refused change nothing", () => {
  const store = new RandomStore(3, { changesMax: 20, leasesMax: 20 });
  const { machine, state, random } = store;
  const requests = runsOf(1_000, 150_000);
  let refused = 0;
  for (let step = 0; step < requests; step++) {
    machine.passTime!(state, step * 100_000);
    store.apply(store.command());
    const before = hashPlain53(state);
    const queries = [
      store.range(),
      { kind: "changes", keys: store.keys(), after: store.revision(), only: "put" },
      { kind: "lease", lease: store.lease() },
    ];
    const isQuery = store.oneIn(3);
    const request = mutated(store, isQuery ? random.pick(queries) : store.command());
    const reply = isQuery
      ? machine.parts!.part(state, request as StoreQuery, null).result
      : store.apply(request as StoreCommand);
    expect(refusalOf(reply, "reply")).toBeUndefined();
    if (isQuery || reply.kind === "refused") expect(hashPlain53(state)).toBe(before);
    if (reply.kind === "refused") refused++;
    // A mutation may be a valid put of a long value, which would slow the hashes down.
    else if (state.root.bytes > 10_000) store.apply({ kind: "delete", ...all });
  }
  expect(refused).toBeGreaterThan(requests * 0.7);
});
