// What the scenario in `service-scenarios/store/access` leaves out: tokens, limits, snapshots, and requests that are not valid.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { featureOfStored, hashCostsFeature } from "../../replication/entry.ts";
import { chunksOf, HostedStore } from "../test-support/hosted-store.ts";
import { type AccessChange, type AccessQuestion, accessLimits } from "./access-types.ts";
import { passwordIdOf, principalWith, replicaPrincipal, serialOf } from "./principal.ts";
import { storeAccess } from "./store-access.ts";

const hashWith = (salt: string): string => `scrypt$${salt.repeat(22)}$${"h".repeat(43)}`;
const digestOf = (number: number): string => String(number).padEnd(43, "d");
const as = (user: string, salt?: string): string =>
  principalWith({
    origin: "tls",
    serial: "1",
    passwordId: salt === undefined ? "" : passwordIdOf(hashWith(salt)),
    user,
  });

const change = ({ state }: HostedStore, what: AccessChange, by = as("root")) =>
  storeAccess.command(state, { kind: "access", change: what }, by);
const ask = ({ state }: HostedStore, question: AccessQuestion, by = replicaPrincipal) =>
  storeAccess.query(state, { kind: "access", question }, by);
const tokenOf = (store: HostedStore, number: number): unknown =>
  (ask(store, { kind: "token", digest: digestOf(number) }) as { token: unknown }).token;

const secured = (): HostedStore => {
  const store = new HostedStore().adopt();
  const changes: readonly AccessChange[] = [
    { kind: "add user", user: "root", password: hashWith("r") },
    { kind: "grant role", user: "root", role: "root" },
    { kind: "add user", user: "a/b", password: hashWith("a") },
    { kind: "add role", role: "own" },
    { kind: "grant permission", role: "own", key: "own", end: "", allows: "readwrite" },
    { kind: "grant role", user: "a/b", role: "own" },
    { kind: "enable" },
  ];
  for (const one of changes) expect(change(store, one)).toMatchObject({ kind: "access" });
  return store;
};

it("takes a hash with a cost for malformed until the log has enabled such hashes", () => {
  const store = secured();
  const set = (cost: string) =>
    change(store, { kind: "set password", user: "a/b", password: `${hashWith("b")}$${cost}` });
  expect(set("ln=14,r=8,p=5")).toBeNull();
  store.machine.enable!(store.state, hashCostsFeature);
  expect(set("ln=14,r=8,p=5")).toMatchObject({ kind: "access" });
  expect([set("ln=18,r=8,p=1"), set("ln=14,r=8,p=0"), set("")]).toEqual([null, null, null]);
});

it("a checkpoint or snapshot that allows hashes with a cost needs that feature", () => {
  const store = secured();
  const neededBy = (slicing: typeof store.machine.slicing) =>
    chunksOf(slicing, slicing.view(store.state)).map((chunk) => featureOfStored({ chunk: { kind: "machine", chunk } }));
  const all = () =>
    [store.machine.slicing, store.machine.checkpointing].map((slicing) => neededBy(slicing).includes(hashCostsFeature));
  expect(all()).toEqual([false, false]);
  store.machine.enable!(store.state, hashCostsFeature);
  expect(all()).toEqual([true, true]);
});

it("keeps a token for its time to live after the last renewal, and while its password lasts", () => {
  const store = secured();
  const keep = (number: number, by = as("a/b", "a")) =>
    change(store, { kind: "keep token", digest: digestOf(number) }, by);
  expect([keep(1, as("a/b")), keep(1, as("a/b", "x")), keep(1), keep(2), keep(1, as("root", "r"))]).toMatchObject([
    { why: "permission denied" },
    { why: "authentication failed" },
    { kind: "access" },
    { kind: "access" },
    { why: "permission denied" },
  ]);
  store.passTime(accessLimits.tokenTtlMs - 1);
  change(store, { kind: "renew token", digest: digestOf(2) }, as("a/b", "a"));
  expect(tokenOf(store, 1)).toMatchObject({ user: "a/b", remainingMs: 1 });
  store.passTime(accessLimits.tokenTtlMs);
  expect([tokenOf(store, 1), tokenOf(store, 2)]).toMatchObject([null, { user: "a/b" }]);
  change(store, { kind: "set password", user: "a/b", password: hashWith("b") });
  expect(tokenOf(store, 2)).toBeNull();
});

it.each<[string, (store: HostedStore) => unknown]>([
  ["has expired", (store) => store.passTime(accessLimits.tokenTtlMs)],
  ["a restore has ended", (store) => store.machine.afterRestore!(store.state, 0)],
  ["disabling has ended", (store) => [change(store, { kind: "disable" }), change(store, { kind: "enable" })]],
])("does not renew a token that %s", (_how, end) => {
  const store = secured();
  change(store, { kind: "keep token", digest: digestOf(1) }, as("a/b", "a"));
  const renew = (by = as("a/b", "a")) => change(store, { kind: "renew token", digest: digestOf(1) }, by);
  expect([renew(), renew(as("root", "r"))]).toMatchObject([{ kind: "access" }, { why: "permission denied" }]);
  end(store);
  expect(renew()).toMatchObject({ why: "authentication failed" });
  expect(tokenOf(store, 1)).toBeNull();
});

it("ends all tokens at a restore, and keeps the users", () => {
  const store = secured();
  const keep = (number: number) => change(store, { kind: "keep token", digest: digestOf(number) }, as("a/b", "a"));
  keep(1);
  store.machine.afterRestore!(store.state, 0);
  keep(2);
  expect([tokenOf(store, 1), tokenOf(store, 2)]).toMatchObject([null, { user: "a/b" }]);
});

it("lets a user's new tokens displace only that user's old ones", () => {
  const store = secured();
  change(store, { kind: "keep token", digest: digestOf(0) }, as("root", "r"));
  for (let number = 1; number <= accessLimits.tokensPerUserMax + 1; number++)
    change(store, { kind: "keep token", digest: digestOf(number) }, as("a/b", "a"));
  expect([0, 1, 2].map((number) => tokenOf(store, number) !== null)).toEqual([true, false, true]);
});

/** The objects of a value that are not in `known`, to which it adds them. */
const newObjects = (value: unknown, known: Set<unknown>): number => {
  if (typeof value !== "object" || value === null || known.has(value)) return 0;
  known.add(value);
  const parts = value instanceof Map ? [...value] : Object.values(value);
  return parts.reduce((sum: number, part) => sum + newObjects(part, known), 1);
};

it("copies little for a change of full tables, and charges for large rows", () => {
  const store = secured();
  const keep = (number: number): [AccessChange, string] => [
    { kind: "keep token", digest: digestOf(number) },
    as(`u${number % 6}`, "u"),
  ];
  for (let at = 0; at < 2_000; at++) {
    change(store, { kind: "add user", user: `u${at}`, password: hashWith("u") });
    change(store, { kind: "revoke certificate", serial: `A${at}` });
  }
  for (let at = 0; at <= accessLimits.tokensMax; at++) change(store, ...keep(at));
  expect([0, 1].map((number) => tokenOf(store, number) !== null)).toEqual([false, true]);
  const known = new Set();
  const costOf = (what: AccessChange, by = as("root")) => {
    newObjects(store.state.coordination!.access, known);
    const meter = { spent: 0 };
    expect(storeAccess.command(store.state, { kind: "access", change: what }, by, { meter })?.kind).toBe("access");
    return { objects: newObjects(store.state.coordination!.access, known), work: meter.spent };
  };
  const large = { kind: "grant permission", role: "own", key: "k".repeat(100_000), end: "", allows: "read" } as const;
  const small = [
    costOf(...keep(20_000)),
    costOf({ kind: "add user", user: "new", password: null }),
    costOf({ kind: "reinstate certificate", serial: "A7" }),
  ];
  expect(small.filter(({ objects, work }) => objects > 200 || work > 1_000)).toEqual([]);
  change(store, large);
  expect(costOf({ ...large, key: "k" }).work).toBeGreaterThan(100_000);
  change(store, { kind: "add role", role: "empty" });
  expect(costOf({ kind: "delete role", role: "empty" }).work).toBeGreaterThan(100_000);
  expect(store.restored("slicing").hash).toBe(store.hash);
});

it("is part of the hash and of both kinds of snapshot, and leaves views as they were", () => {
  const store = secured();
  const view = store.view();
  const before = store.hash;
  change(store, { kind: "revoke certificate", serial: serialOf("00:ab") });
  const revoked = store.hash;
  change(store, { kind: "keep token", digest: digestOf(1) }, as("a/b", "a"));
  expect(new Set([before, revoked, store.hash]).size).toBe(3);
  expect(view.hash).toBe(before);
  for (const copy of [store.restored("slicing"), store.restored("checkpointing")]) {
    expect(copy.hash).toBe(store.hash);
    expect(ask(copy, { kind: "revoked certificates" }, as("root"))).toMatchObject({ serials: ["AB"] });
    expect(storeAccess.query(copy.state, { key: "other" }, as("a/b"))).toMatchObject({ why: "permission denied" });
  }
});

it("refuses rules beyond their limit, and still deletes", () => {
  const store = secured();
  const grant = (key: string) =>
    change(store, {
      kind: "grant permission",
      role: "own",
      key: key.repeat(accessLimits.rulesBytesMax / 2),
      end: "",
      allows: "read",
    });
  expect([grant("a"), grant("b")]).toMatchObject([{ kind: "access" }, { why: "too many rules" }]);
  expect(change(store, { kind: "delete role", role: "own" })).toMatchObject({ kind: "access" });
});

it("shows a user its own roles, and keeps root able to manage", () => {
  const store = secured();
  expect(ask(store, { kind: "user", user: "a/b" }, as("a/b"))).toMatchObject({ roles: ["own"] });
  expect(ask(store, { kind: "role", role: "own" }, as("a/b"))).toMatchObject({ permissions: [{ key: "own" }] });
  const lockOuts: readonly AccessChange[] = [
    { kind: "delete user", user: "root" },
    { kind: "revoke role", user: "root", role: "root" },
    { kind: "delete role", role: "root" },
  ];
  for (const one of lockOuts) expect(change(store, one)).toMatchObject({ why: "root is needed" });
});

it("lets no request, however it is formed, read or change a foreign key", async () => {
  const store = secured();
  const lease = (store.apply({ kind: "grant", ttlMs: 60_000 }) as { lease: number }).lease;
  store.apply({ kind: "put", key: "secret", value: "secret", lease });
  const before = store.query({ key: "secret" });
  const leaf = fc.constantFrom<unknown>("own", "own", "secret", "", "\0", null, true, 0, 1, lease, String(lease), [
    "own",
  ]);
  const kind = fc.constantFrom(
    "put",
    "delete",
    "range",
    "transaction",
    "changes",
    "lease",
    "revoke",
    "access",
    "toString",
  );
  const { request } = fc.letrec((tie) => {
    const list = fc.oneof({ maxDepth: 2 }, fc.constant([]), fc.array(tie("request"), { maxLength: 2 }), leaf);
    const keys = fc.record({ key: leaf, end: leaf }, { requiredKeys: ["key"] });
    const shapes = [
      fc.record({ kind, key: leaf, end: leaf, previous: leaf }, { requiredKeys: ["key"] }),
      fc.record({ kind, key: leaf, value: leaf, lease: leaf }, { requiredKeys: ["kind"] }),
      fc.record(
        { kind, lease: leaf, withKeys: leaf, dialect: fc.constant("etcd") },
        { requiredKeys: ["kind", "lease"] },
      ),
      fc.record({ kind, keys, after: leaf }),
      fc.record({ kind: fc.constant("transaction"), compare: list, success: list, failure: list }),
    ];
    return { request: fc.oneof(...shapes) };
  });
  await fc.assert(
    fc.property(request, (one) => {
      const answer = storeAccess.command(store.state, one, as("a/b")) ?? store.apply(one as never);
      const result = storeAccess.query(store.state, one, as("a/b")) ?? store.query(one as never);
      expect(JSON.stringify([answer, result])).not.toContain('"key":"secret"');
      expect(JSON.stringify(result)).not.toContain('"keys":["secret');
    }),
    { numRuns: 3_000 },
  );
  expect(store.query({ key: "secret" })).toMatchObject({ response: (before as { response: object }).response });
});
