import { expect, it } from "vitest";
import { connect } from "../../../src/service/client/index.ts";
import { eventually, ReplicaProcesses } from "../processes/replica-processes.ts";

it("10,000 waiters for one lock cause no election, and get it in their order", async () => {
  await using replicas = await ReplicaProcesses.start();
  await using kv = await connect({ cluster: replicas.cluster.clusterFile });
  const options = { ttlMs: 600_000 };
  const holder = await kv.lock("hot", options);
  const term = async () => Math.max(...[...(await kv.connection.status()).values()].map((report) => report?.term ?? 0));
  const termBefore = await term();
  const tokens: number[] = [];
  const waiters = Array.from({ length: 10_000 }, async () => {
    await using lock = await kv.lock("hot", options);
    tokens.push(lock.token);
  });
  const queued = async () => (await kv.range({ prefix: "_locks/" }, { countOnly: true })).count;
  await eventually("all wait", async () => (await queued()) === 10_001);
  await holder.release();
  await Promise.all(waiters);
  expect(tokens).toEqual(tokens.toSorted((one, other) => one - other));
  expect([await queued(), await term()]).toEqual([0, termBefore]);
});
