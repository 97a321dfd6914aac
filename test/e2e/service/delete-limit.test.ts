import { expect, it } from "vitest";
import { testCluster } from "../../../src/entries/testing/start-cluster.ts";
import { checkedCalls } from "../../../src/service/client/connection/checked-calls.ts";
import { op } from "../../../src/service/client/index.ts";
import { deleteFirst } from "../../../src/service/client/kv/delete-first.ts";
import { keyValueLimits } from "../../../src/service/store/index.ts";

it("deleteRange deletes the first keys up to its limit, at one revision", async () => {
  await using cluster = await testCluster({ replicas: 1 });
  const kv = cluster.client;
  for (const key of ["\0", "a", "b".repeat(keyValueLimits.keyBytesMax), "c", "d"]) await kv.put(key, "");
  const results = [];
  for (const limit of [1, 2, 5, 5]) results.push(await kv.deleteRange({ from: "", to: "d" }, { limit }));
  expect(results.map(({ deleted, revision }) => `${deleted} at ${revision}`)).toEqual([
    "1 at 7",
    "2 at 8",
    "1 at 9",
    "0 at 9",
  ]);
  await expect(kv.deleteRange("d", { limit: 0 })).rejects.toMatchObject({ code: "ARGUMENT" });
  expect(() => Reflect.apply(op.delete, op, ["d", { limit: 1 }])).toThrow(/limit/);
  expect(await kv.list("")).toHaveLength(1);
});

it("deleteRange respects its limit and terminates while new keys keep appearing in the range", async () => {
  await using cluster = await testCluster({ replicas: 1 });
  const kv = cluster.client;
  for (const key of ["a", "b"]) await kv.put(key, "");
  const { query, execute } = checkedCalls.get(kv.connection)!;
  let next = 999;
  const overtaken: typeof execute = async (command, signal) => {
    await kv.put(`a${next--}`, "");
    return execute(command, signal);
  };
  const { deleted } = await deleteFirst({ query, execute: overtaken }, { key: "a", end: "c" }, 2, undefined);
  expect(deleted).toBe(1);
});
