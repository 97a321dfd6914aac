// Cases that random requests rarely reach. `service-scenarios/store/engine.slow.test.ts` and `service/store` compare the rest with a model.
import { expect, it } from "vitest";
import { depthMax } from "../kv/command-shape.ts";
import { isLeaseId, joinLeaseId, leaseIdOf, leaseNumberOf, upperBitsOf } from "../leases/lease-id.ts";
import { HostedStore } from "../test-support/hosted-store.ts";
import type { EtcdCommand, EtcdOperation, EtcdQuery, EtcdTransaction } from "./etcd-types.ts";

const dialect = "etcd";
const all = { key: "\0", end: "\0" };
const put = (key: string, value = "") => ({ kind: "put", key, value }) as const;
const only = (...success: EtcdOperation[]): EtcdTransaction => ({
  kind: "transaction",
  compare: [],
  success,
  failure: [],
});
const wideIds = [2n ** 53n, 2n ** 62n + 1n, 2n ** 63n - 1n, -1n, -(2n ** 63n)].map(String);

it("splits and joins lease ids, and accepts one form of each", () => {
  for (const id of [1, 2 ** 53 - 1, ...wideIds]) {
    expect(leaseIdOf(BigInt(id))).toBe(id);
    expect(Number.isSafeInteger(leaseNumberOf(id))).toBe(true);
    expect(joinLeaseId(leaseNumberOf(id), upperBitsOf(id))).toBe(id);
  }
  expect(["1", "-0", "01", "", "x", String(2n ** 63n), -1, 2 ** 53, 0.5, null].filter(isLeaseId)).toEqual([]);
});

it.each(wideIds)("keeps lease %s in the history, and gives native clients a number that works", (lease) => {
  const store = new HostedStore().adopt();
  store.apply({ dialect, kind: "grant", lease, ttlMs: 5_000 });
  store.apply({ dialect, ...put("a"), lease });
  const number = leaseNumberOf(lease);
  expect(store.query({ kind: "leases" })).toEqual({ kind: "leases", leases: [number] });
  store.apply({ ...put("b"), lease: number });
  expect(store.apply({ dialect, kind: "renew", lease: number })).toMatchObject({ why: "lease ended" });
  expect(store.apply({ dialect, kind: "grant", lease: number, ttlMs: 0 })).toMatchObject({ why: "lease exists" });
  expect(store.restored("slicing").hash).toBe(store.hash);
  expect(store.apply({ kind: "revoke", lease: number })).toEqual({ kind: "revoked", revision: 4 });
  for (const replica of [store, store.restored("slicing"), store.restored("checkpointing")]) {
    const entries = (lease: unknown) => ({ response: { entries: [{ lease }, { lease }] } });
    expect(replica.query({ dialect, ...all, revision: 3 })).toMatchObject(entries(lease));
    expect(replica.query({ ...all, revision: 3 })).toMatchObject(entries(number));
  }
});

it("gives no lease to the key of a lock that a transaction deletes and puts again", () => {
  const store = new HostedStore().adopt();
  const key = "_locks/a/1";
  store.apply({ dialect, kind: "grant", lease: 1, ttlMs: 5_000 });
  store.apply({ ...put(key), lease: 1 });
  store.apply({ dialect, ...only({ kind: "delete", ...all }, put(key)) });
  expect(store.query({ kind: "lease", lease: 1 })).toMatchObject({ keys: [] });
});

it("raises a short time to live, and grants up to 9e9 seconds", () => {
  const store = new HostedStore().adopt();
  const grant = (ttlMs: number) => store.apply({ dialect, kind: "grant", lease: 0, ttlMs });
  expect([-5_000, 1_000, 9e12, 9e12 + 1_000, 9e21].map(grant)).toMatchObject([
    { ttlMs: 2_000 },
    { ttlMs: 2_000 },
    { ttlMs: 9e12 },
    { why: "ttl too large" },
    { why: "ttl too large" },
  ]);
});

it("changes nothing and answers no query before the first epoch", () => {
  const store = new HostedStore();
  store.machine.enable!(store.state, "coordination");
  const { hash } = store;
  const commands: readonly EtcdCommand[] = [
    { dialect, ...put("a") },
    { dialect, ...only(put("a")) },
    { dialect, kind: "grant", lease: 1, ttlMs: 5_000 },
    { dialect, kind: "compact", revision: 1 },
  ];
  for (const command of commands) expect(store.apply(command, false)).toMatchObject({ why: "not upgraded" });
  expect(store.query({ dialect, key: "a" })).toMatchObject({ why: "not upgraded" });
  expect(store.hash).toBe(hash);
});

it("refuses transactions that are nested too deeply", () => {
  const store = new HostedStore().adopt();
  const nested = (depth: number): EtcdOperation => (depth === 0 ? put("a") : only(nested(depth - 1)));
  expect(store.apply({ dialect, ...nested(depthMax) })).toMatchObject({ kind: "done" });
  expect(store.apply({ dialect, ...nested(depthMax + 1) })).toMatchObject({ why: "too deep" });
});

it.each<unknown>([
  { dialect, ...only({ ...put("a"), dialect } as EtcdOperation) },
  { dialect, ...put("a"), lease: "1" },
  { dialect, kind: "grant", ttlMs: 5_000 },
  { dialect, kind: "transaction" },
  { dialect, kind: null },
  { dialect: "other", ...put("a") },
  { ...put("a"), ignoreValue: true },
  { key: "a", limit: -1 },
])("refuses %j as malformed", (request) => {
  const store = new HostedStore().adopt();
  expect(store.apply(request as EtcdCommand)).toMatchObject({ why: "malformed" });
  expect(store.query(request as EtcdQuery)).toMatchObject({ why: "malformed" });
});

it("refuses a query that may write or that reads too much, and hashes the past in parts", () => {
  const store = new HostedStore().adopt();
  expect(store.query({ dialect, ...only(), failure: [put("a")] })).toMatchObject({ why: "malformed" });
  for (let at = 0; at < 300; at++) store.apply(put(String(at).padEnd(2_000)));
  const hash = store.query({ dialect, kind: "hash", revision: 0 });
  const reads = Array<EtcdOperation>(40).fill({ kind: "range", ...all });
  expect(store.query({ dialect, ...only(...reads) })).toMatchObject({ why: "too large" });
  store.apply({ kind: "delete", key: "1", end: "2" });
  store.apply(put("2".padEnd(2_000), "changed"));
  const past = { dialect, kind: "hash", revision: 301 } as const;
  expect(store.machine.parts!.part(store.state, past, null).next).not.toBeNull();
  expect(store.query(past)).toEqual({ ...hash, revision: 303 });
  expect(store.query({ ...past, revision: 302 })).not.toMatchObject({ hash: (hash as { hash: number }).hash });
});

it("keeps a watch of a future revision waiting for it", () => {
  const store = new HostedStore().adopt();
  const { resumed, following } = store.machine.polling!;
  const query = { dialect, kind: "changes", keys: all, after: 5, skip: 0 } as const;
  expect(following!.next(query, store.query(query), 1)).toEqual({ query, isCurrent: true });
  expect([resumed(query, 3), resumed(query, 7)]).toEqual([query, { ...query, after: 7 }]);
  const now = { ...query, after: "now" } as const;
  expect(following!.next(now, store.query(now), 1)).toEqual({ query: { ...query, after: 1 }, isCurrent: true });
});
