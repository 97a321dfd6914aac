import { rmSync } from "node:fs";
import { expect, it } from "vitest";
import type { NodeId } from "../../src/model/index.ts";
import { KeyValueClient } from "../../src/service/client/index.ts";
import { readReplicaConfiguration } from "../../src/service/server/index.ts";
import { eventually } from "../e2e/processes/replica-processes.ts";
import { MixedCluster } from "./mixed-cluster.ts";

it("current replicas bootstrap a cluster with a 0.1.0 replica, but stop after a wipe if that replica has data", async () => {
  await using cluster = await MixedCluster.of("0.1.0", "key-value");
  const loseDisk = (id: NodeId): void =>
    rmSync(readReplicaConfiguration(cluster.cluster.replicaFiles.get(id)!).directory, { recursive: true, force: true });
  for (const id of [0, 1, 2]) loseDisk(id);
  await cluster.start(1, "released");
  for (const id of [0, 2]) await cluster.start(id, "current");
  await using client = await KeyValueClient.open({ cluster: cluster.cluster.clusterFile, timeoutMs: 30_000 });
  await client.put("order", "paid");
  // A follower learns of the commit slightly later than the leader.
  await eventually("all replicas have applied the put", async () => {
    const applied = [...(await client.connection.status()).values()].map((report) => report?.applied);
    return new Set(applied).size === 1;
  });
  for (const id of [0, 2]) {
    await cluster.stop(id, "SIGKILL");
    loseDisk(id);
  }
  // The replica may exit before it accepts connections.
  for (const id of [0, 2]) await cluster.start(id, "current").catch(() => undefined);
  for (const id of [0, 2])
    await eventually(`replica ${id} stops`, () => /replica 1 knows it with another one/.test(cluster.outputOf(id)));
  const [entry] = await client.list("order", { consistency: "serializable" });
  expect(Buffer.from(entry!.value).toString()).toBe("paid");
});
