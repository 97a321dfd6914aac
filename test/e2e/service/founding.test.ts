import { rmSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { NodeId } from "../../../src/model/index.ts";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { quorateHere } from "../cli/command.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

const loseDisk = (replicas: LocalReplicas, id: NodeId): void =>
  rmSync(readReplicaConfiguration(replicas.cluster.replicaFiles.get(id)!).directory, { recursive: true });

describe("replicas with new data directories", () => {
  it("replicas that lost their disks stop instead of founding an empty cluster if another replica has data", async () => {
    await using replicas = await LocalReplicas.start();
    const { clusterFile } = replicas.cluster;
    await using client = await KeyValueClient.open({ cluster: clusterFile });
    await client.put("order", "paid");
    const loseTwo = async (): Promise<void> => {
      for (const id of [0, 1]) {
        if (replicas.servers.has(id)) await replicas.stopOne(id);
        loseDisk(replicas, id);
      }
    };
    await eventually("all have it", () =>
      [...replicas.servers.values()].every((server) => server.status().stateSize?.entries === 1),
    );
    await loseTwo();
    for (const id of [0, 1]) await replicas.startOne(id);
    await eventually("both stop", () => replicas.failures.length === 2);
    const [entry] = await client.list("", { consistency: "serializable" });
    expect(Buffer.from(entry!.value).toString()).toBe("paid");

    // While the survivor is down, they wait for it instead of bootstrapping a new cluster.
    await loseTwo();
    await replicas.stopOne(2);
    for (const id of [0, 1]) await replicas.startOne(id);
    await eventually("they reach each other", () =>
      [0, 1].every((id) => replicas.servers.get(id)!.waitsFor?.join() === "2"),
    );
    await replicas.startOne(2);
    await eventually("both stop again", () => replicas.failures.length === 4);
    for (const failure of replicas.failures)
      expect(failure).toMatchObject({
        code: "DIRECTORY_REFUSED",
        message: expect.stringMatching(/replica 2 knows it with another one.*survivor/),
      });

    // An operator recovers the cluster from the survivor.
    await replicas.stopOne(2);
    const recovered = await quorateHere(["recover", "--config", replicas.cluster.replicaFiles.get(2)!]);
    expect([recovered.status, recovered.stdout]).toEqual([
      0,
      expect.stringContaining("replica 2 is now the only member"),
    ]);
    await replicas.startOne(2);
    await using again = await KeyValueClient.open({ cluster: clusterFile });
    expect(Buffer.from((await again.get("order"))!.value).toString()).toBe("paid");
  });

  it("an operator can bootstrap without one voter, which may join later but not again after losing its disk", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 3, only: [] });
    await replicas.startOne(1);
    const waiting = await replicas.startOne(2);
    expect(waiting.status()).toMatchObject({ role: "follower", leader: null });
    const { host, port } = readReplicaConfiguration(replicas.cluster.replicaFiles.get(2)!).admin!;
    const answer = async (page: string): Promise<readonly [number, string]> => {
      const response = await fetch(`http://${host}:${port}/health/${page}`);
      return [response.status, await response.text()];
    };
    expect(await answer("live")).toEqual([200, "live\n"]);
    expect(await answer("ready")).toEqual([503, expect.stringMatching(/^not ready: waiting for replica 0/)]);
    const status = await quorateHere(["status", "--cluster", replicas.cluster.clusterFile]);
    expect([status.status, status.stderr]).toEqual([75, expect.stringContaining("replica 2 is waiting for replica 0")]);
    await replicas.stopOne(1);
    await replicas.startOne(1, { founds: true });
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
    await client.put("a", "1");
    const late = await replicas.startOne(0);
    await eventually("the late one has all", () => late.waitsFor === null && late.status().stateSize?.entries === 1);
    await replicas.stopOne(0);
    loseDisk(replicas, 0);
    await replicas.startOne(0);
    await eventually("it does not join twice", () => replicas.failures.length === 1);
  });
});
