import { expect, it } from "vitest";
import { plainBytes } from "../../replication/plain-bytes.ts";
import type { EtcdQuery } from "../etcd/etcd-types.ts";
import { HostedStore } from "../test-support/hosted-store.ts";
import { resultBytes } from "./shared-changes.ts";

const base = {
  dialect: "etcd",
  kind: "changes",
  keys: { key: "a", end: "z" },
  after: 2,
  skip: 0,
  previous: true,
} as const;

const filled = () => {
  const store = new HostedStore().adopt();
  for (const key of ["a", "a", "b"]) store.apply({ kind: "put", key, value: "1" });
  store.apply({ kind: "delete", key: "b" });
  return store;
};

it.each<object>([
  { after: 3 },
  { skip: 1 },
  { only: "put" },
  { previous: false },
  { keys: { key: "b", end: "z" } },
  { keys: { key: "a" } },
])("a watch with %j does not get the result of another one", (change) => {
  const store = filled();
  const query = { ...base, ...change } as EtcdQuery;
  expect(store.query(base)).not.toEqual(store.query(query));
  expect(store.query(query)).toEqual(filled().query(query));
});

it.each([
  { kind: "put", key: "c", value: "" },
  { kind: "compact", revision: 3 },
  { kind: "compact", revision: 4 },
] as const)("a result is shared only until %j", (command) => {
  const store = filled();
  const fresh = filled();
  const eventsOf = () => (store.query(base) as { events: unknown }).events;
  const before = eventsOf();
  expect(eventsOf()).toBe(before);
  for (const each of [store, fresh]) each.apply(command);
  expect(eventsOf()).not.toEqual(before);
  expect(store.query(base)).toEqual(fresh.query(base));
});

it("a result whose events are measured once has the same size as any plain data", () => {
  const result = filled().query(base);
  for (const each of [result, { ...result, skip: 1 }]) expect(resultBytes(each as never)).toBe(plainBytes(each));
});
