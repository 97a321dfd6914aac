import { expect, it } from "vitest";
import { HostedStore } from "../test-support/hosted-store.ts";
import type { KeyValueOperation } from "./key-value-types.ts";

const put = (key: string, value = "") => ({ kind: "put", key, value }) as const;
const transaction = (fields: object) =>
  ({ kind: "transaction", compare: [], success: [], failure: [], ...fields }) as KeyValueOperation;

const value = "x".repeat(1_000_000);

it.each([
  ["one of a range", [{ key: "many/", end: "many0", target: "value", relation: "=", value }]],
  ["many of one key", Array(20).fill({ key: "many/0", target: "value", relation: "!=", value: "" })],
])("a transaction writes nothing if later comparisons exceed its work: %s", (_name, compare) => {
  const store = new HostedStore().adopt();
  for (let at = 0; at < 20; at++) store.apply(put(`many/${at}`, value));
  const command = transaction({ success: [put("first"), transaction({ compare })] });
  expect(store.apply(command)).toMatchObject({ why: "too large" });
  expect(store.query({ key: "first" })).toMatchObject({ revision: 21, response: { count: 0 } });
});

it.each(["success", "failure"])("before coordination, a lease in the %s branch is malformed", (branch) => {
  const command = transaction({ [branch]: [{ ...put("a"), lease: 0 }] });
  expect(new HostedStore().apply(command, false)).toMatchObject({ why: "malformed" });
  expect(new HostedStore().adopt().apply(command).kind).toBe("done");
});

it("a value that a transaction replaces on a draft is released only once", () => {
  const store = new HostedStore().adopt();
  for (const key of ["kept", "replaced", "deleted"]) store.apply(put(key, "x".repeat(100)));
  store.apply(transaction({ success: [put("replaced", "y"), { kind: "delete", key: "d", end: "e" }] }));
  expect([...store.state.values.usage.values()]).toMatchObject([{ bytes: 301, liveBytes: 101 }]);
});
