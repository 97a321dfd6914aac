import { expect, it } from "vitest";
import { connect, leaderIn } from "../../src/service/client/index.ts";
import { reportsAtOneIndex } from "../e2e/processes/replica-processes.ts";
import { expectNoCoordination } from "../e2e/service/without-coordination.ts";
import { MixedCluster } from "./mixed-cluster.ts";

it("watches, leases and locks are refused until the last replica is upgraded", async () => {
  await using mixed = await MixedCluster.of("0.1.0", "key-value");
  await Promise.all([mixed.start(0, "released"), mixed.start(1, "current"), mixed.start(2, "current")]);
  await using kv = await connect({ cluster: mixed.cluster.file, timeoutMs: 60_000 });
  const hashes = async () => new Set((await reportsAtOneIndex(kv)).map(({ stateHash }) => stateHash)).size;
  await kv.put("started", "");
  for (const leader of [0, 1]) {
    if (leaderIn(await reportsAtOneIndex(kv))?.member !== leader) await kv.connection.transferLeadership(leader);
    await expectNoCoordination(kv, /older release.*upgrade all replicas/);
    expect(await hashes()).toBe(1);
  }
  await mixed.stop(0);
  await mixed.start(0, "current");
  await reportsAtOneIndex(kv);
  await using lock = await kv.lock("l");
  await lock.put("fenced", "");
  expect(await hashes()).toBe(1);
  await mixed.stop(0);
  await expect(mixed.start(0, "released")).rejects.toThrow(/start the version that wrote it/);
});
