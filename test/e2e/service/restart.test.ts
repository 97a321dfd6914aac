import { describe, expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

/** No election timeout passes during a test. */
const raft = { electionTimeoutMs: 3_600_000 };

describe("restarted replicas", () => {
  it("restarted replicas elect a leader without waiting for the election timeout, once a majority runs", async () => {
    await using replicas = await LocalReplicas.start();
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile, timeoutMs: 60_000 });
    await client.put("key", "first");
    await replicas.stopOne(2);
    await client.put("key", "second");
    await Promise.all([0, 1].map((id) => replicas.stopOne(id)));
    // Replica 2 lacks the last entry, so only replica 1 can win.
    for (const id of [1, 2]) await replicas.startOne(id, { raft });
    await client.put("key", "third");
    const leader = replicas.servers.get(1)!;
    await eventually("the status shows the election", () => leader.status().role === "leader");
    const { term } = leader.status();

    const late = await replicas.startOne(0, { raft });
    await eventually("the late replica follows", () => late.status().leader === 1);
    expect((await client.get("key"))?.version).toBe(3);
    expect(leader.status()).toMatchObject({ role: "leader", term });
  });
});
