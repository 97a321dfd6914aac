import { getEventListeners } from "node:events";
import { setImmediate as turn } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { KeyValueClient, leaderIn } from "../../../src/service/client/index.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import type { AnyService } from "../../../src/service/server/index.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

describe("a client that closes", () => {
  it("a closing client releases its session, so that short-lived clients do not exhaust the session limit", async () => {
    const service = replicatedService(keyValueMachine(), { limits: { sessionsMax: 2 } }) as AnyService;
    await using replicas = await LocalReplicas.start({ replicas: 1, service });
    const { clusterFile: cluster } = replicas.cluster;
    await using steady = await KeyValueClient.open({ cluster });
    await steady.put("steady", "1");
    for (let count = 0; count < 20; count++) {
      await using client = await KeyValueClient.open({ cluster });
      await client.put("short", String(count));
    }
    expect(await steady.put("steady", "2")).toBe(23);
  });

  it("a closing client reports for each pending command whether it may have happened, and rejects new ones", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1 });
    const { clusterFile: cluster } = replicas.cluster;
    const client = await KeyValueClient.open({ cluster });
    await client.put("a", "1");
    const sent = client.put("sent", "1").catch((error) => error);
    await turn();
    const kept = client.put("kept", "1").catch((error) => error);
    const closed = client.close();
    const late = client.put("late", "1").catch((error) => error);
    const told = await Promise.all([sent, kept, late]);
    expect(told).toMatchObject(["maybe", "no", "no"].map((happened) => ({ code: "CLIENT_CLOSED", happened })));
    await closed;
    await using other = await KeyValueClient.open({ cluster });
    expect([await other.get("kept"), await other.get("late")]).toEqual([null, null]);
  });

  it("a closing client lets pending calls finish within drainMs, and still closes if no replica answers", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1 });
    const { clusterFile: cluster } = replicas.cluster;
    const client = await KeyValueClient.open({ cluster });
    const calls = [client.put("a", "1"), client.put("b", "1"), client.list("")];
    const closed = client.close({ drainMs: 30_000 });
    await expect(client.put("c", "1")).rejects.toMatchObject({ code: "CLIENT_CLOSED", happened: "no" });
    expect(await Promise.all(calls)).toEqual([2, 3, expect.any(Array)]);
    await closed;

    await replicas.stopOne(0);
    const lonely = await KeyValueClient.open({ cluster, timeoutMs: 60_000 });
    const put = expect(lonely.put("d", "1")).rejects.toMatchObject({ code: "CLIENT_CLOSED", happened: "no" });
    await lonely.close({ drainMs: 10 });
    await put;
  });
});

it("twenty calls that share an abort signal add only one listener to it", async () => {
  await using replicas = await LocalReplicas.start({ replicas: 1 });
  const { signal } = new AbortController();
  await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile, signal });
  const calls = Array.from({ length: 20 }, (_, at) => client.get(`${at}`, "linearizable", { signal }));
  expect(getEventListeners(signal, "abort")).toHaveLength(1);
  expect(await Promise.all(calls)).toEqual(Array(20).fill(null));
});

it("a client finds a leader whose address in the cluster file is wrong", async () => {
  await using replicas = await LocalReplicas.start();
  const { clusterFile } = replicas.cluster;
  const file = readClusterFile(clusterFile);
  await using operator = await KeyValueClient.open({ cluster: clusterFile });
  // Nothing listens on port 1.
  const moved = { host: "127.0.0.1", port: 1 };
  const members = file.members.map((member) => (member.id === 2 ? { ...member, client: moved } : member));
  await using client = await KeyValueClient.open({ cluster: { ...file, members }, timeoutMs: 30_000 });
  await client.put("a", "1");
  await eventually("replica 2 leads", async () => {
    if (leaderIn([...(await operator.connection.status()).values()])?.member === 2) return true;
    await operator.connection.transferLeadership(2).catch(({ code }) => expect(code).toBe("OPERATOR"));
    return false;
  });
  expect(await client.put("a", "2")).toBe(3);
  // For its first second the client retries the old address, and a follower forwards.
  await eventually("it tries another address", () => client.connection.endpoints.get(2)?.port !== moved.port);
  expect(client.connection.endpoints.get(2)).toEqual(file.members[2]!.client);
});

it("a signal closes its client, or cancels its call, and a timeout names the unreachable replicas", async () => {
  await using replicas = await LocalReplicas.start({ replicas: 1 });
  const { clusterFile: cluster } = replicas.cluster;
  const stop = new AbortController();
  const { signal } = stop;
  await using stopped = await KeyValueClient.open({ cluster, signal });
  await using other = await KeyValueClient.open({ cluster, timeoutMs: 60_000 });
  stop.abort();
  for (const client of [stopped, await KeyValueClient.open({ cluster, signal })])
    await expect(client.put("a", "1")).rejects.toThrow("the client is closed. It did not take effect, and will not.");
  await expect(other.put("a", "1", { signal })).rejects.toMatchObject({ why: "cancelled", happened: "no" });
  await expect(other.get("a", "linearizable", { signal })).rejects.toMatchObject({ code: "QUERY", why: "cancelled" });
  expect(await other.get("a")).toBeNull();

  const file = readClusterFile(cluster);
  const members = [{ id: 1, client: file.members[0]!.client }];
  await using misled = await KeyValueClient.open({ cluster: { ...file, members }, timeoutMs: 20 });
  await expect
    .poll(() => misled.put("a", "1").catch(String))
    .toMatch(/^CommandError: no replica responded in time\. It did not take .* Unreachable: .* is replica 0, not 1/);
});
