import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { NodeId } from "../../../src/model/index.ts";
import { DiskFullError, nodeFiles } from "../../../src/service/host/index.ts";
import type { ReplicaStatus } from "../../../src/service/replication/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { fillingFiles } from "../../chaos/harness/filling-files.ts";
import { EtcdClient } from "../../support/etcd-client.ts";
import { until } from "../../support/until.ts";
import { Connections, isOffered, type Login, protocols } from "./protocols.ts";
import type { Row } from "./rows.ts";
import { type Certified, hashWithoutCost, password, SecuredCluster } from "./secured-cluster.ts";

const key = Buffer.from("app/key");
const range = { key: Buffer.from("app/"), range_end: Buffer.from("app0"), serializable: true };

type Request = Omit<Row, "name" | "needs">;

const staleRead: Request = {
  http: ["GET", "/kv/app/key?serializable&raw"],
  etcd: ["Range", { key, serializable: true }],
};
const reads: readonly Request[] = [
  staleRead,
  { etcd: ["Range", range] },
  { etcd: ["Txn", { success: [{ request_range: range }] }] },
];
const forUsers: readonly Request[] = [{ etcd: ["Status", {}] }, { etcd: ["MemberList", {}] }, { etcd: ["Alarm", {}] }];
const defragment: Request = { etcd: ["Defragment", {}] };

/**
 * The replicas share this process. If it stalls for an election timeout, the leader may step down, and requests then fail
 * with "no leader": see src/service/consensus/raft/pauses.test.ts. So the timeout is longer than a request may wait.
 */
const startCluster = () => SecuredCluster.start(3, "tls", { raft: { electionTimeoutMs: 10_000 } });

/** Returns a follower that has stopped after `app/key` was "old value". Now it is "new value". */
const leaveBehind = async (cluster: SecuredCluster) => {
  const { local } = cluster;
  const id = await cluster.withRole("follower");
  const disk = fillingFiles(nodeFiles, DiskFullError);
  const start = () => local.startOne(id, { storage: { files: disk.files, segmentBytes: 256 * 1024 } });
  await local.stopOne(id);
  await start();
  await cluster.withRole("leader");
  await using client = await cluster.client("root", { timeoutMs: 60_000 });
  await client.put("app/key", "old value");
  using etcd = EtcdClient.of(local.cluster, id, cluster.filesOf("root"));
  await client.put("large", new Uint8Array(600_000));
  await etcd.call("Range", { key });
  // It takes a checkpoint, from which it could answer right after a restart.
  await etcd.call("Defragment", {});
  await until(() => local.servers.get(id)!.status().snapshot > 0);
  disk.setSpace("full");
  // More than its reserve, so that no snapshot fits either.
  for (let count = 0; count < 120; count++) {
    await client.put(`more/${count}`, new Uint8Array(100_000));
    // With such small segments, the reserve is smaller than the backlog that a leader may send at once.
    const commit = Math.max(...[...local.servers.values()].map((server) => server.status().commit));
    const isInStep = (status: ReplicaStatus) => status.commit >= commit - 4 || status.behindForSpace === true;
    await until(() => isInStep(local.servers.get(id)!.status()));
  }
  await expect.poll(() => local.servers.get(id)!.status().behindForSpace).toBe(true);
  await client.put("app/key", "new value");
  return { id, disk, start };
};

/** The outcomes of requests at one replica, over every protocol that relays. */
const outcomesAt = async (
  cluster: SecuredCluster,
  id: NodeId,
  requests: readonly Request[],
  name: Certified,
  login?: Login,
) => {
  using connections = new Connections(cluster, id, name, login);
  const outcomes = [];
  for (const request of requests)
    for (const protocol of protocols)
      if (isOffered(request as Row, protocol)) outcomes.push(await connections.send(request, protocol));
  return outcomes;
};

const isNew = ({ content }: { readonly content: string }): boolean =>
  content.includes("new value") || content.includes(btoa("new value"));

const expectRefused = async (...args: Parameters<typeof outcomesAt>): Promise<void> =>
  expect((await outcomesAt(...args)).filter(({ isRefused }) => !isRefused)).toEqual([]);

const expectServed = async (cluster: SecuredCluster, id: NodeId, name: Certified, login?: Login): Promise<void> => {
  expect((await outcomesAt(cluster, id, reads, name, login)).filter((outcome) => !isNew(outcome))).toEqual([]);
  for (const { content } of await outcomesAt(cluster, id, forUsers, name, login)) expect(content).toContain("header");
};

const expectNoOwnAnswer = async (cluster: SecuredCluster, id: NodeId): Promise<void> => {
  using raw = await cluster.raw("stranger", id);
  expect(await raw.query({ key: "app/key" }, "serializable")).toMatchObject({ why: "not leader" });
  expect(await raw.ask({ kind: "save snapshot", consistency: "serializable" })).toMatchObject({ why: "not ready" });
  expect((await raw.ask({ kind: "status", id: 1 })).report.stateHash).toBeNull();
};

it("a follower that is behind for space serves the leader's data, under the leader's rights", async () => {
  await using cluster = await startCluster();
  const { id } = await leaveBehind(cluster);
  using etcd = EtcdClient.of(cluster.local.cluster, id, cluster.filesOf("root"));
  const logIn = async (secret: string): Promise<Login> => {
    const { token } = await etcd.call("Authenticate", { name: "writer", password: secret });
    return { user: "writer", password: secret, token: () => token };
  };
  const before = await logIn(password);
  await expectServed(cluster, id, "stranger", before);
  await expectServed(cluster, id, "reader");
  await cluster.change(
    { kind: "revoke role", user: "reader", role: "reads" },
    { kind: "delete user", user: "operator" },
    { kind: "set password", user: "writer", password: hashWithoutCost("another") },
  );
  await expectRefused(cluster, id, reads, "reader");
  await expectRefused(cluster, id, [...forUsers, defragment, { etcd: ["HashKV", {}] }], "operator");
  await expectRefused(cluster, id, [...reads, ...forUsers], "stranger", before);
  await expectServed(cluster, id, "stranger", await logIn("another"));
  await etcd.call("Defragment", {});
  await expect(etcd.call("HashKV", {})).rejects.toMatchObject({ code: 14 });
  const { header } = await etcd.call("Put", { key: Buffer.from("app/own"), value: key });
  expect(await etcd.call("Range", range)).toMatchObject({ header: { revision: header!.revision }, kvs: [{}, {}] });
  await using client = await cluster.client("root", { timeoutMs: 60_000 });
  for (let count = 0; count < 6; count++) expect(await client.get("app/own", "serializable")).not.toBeNull();
});

it("it is closed once access control is enabled, also after a restart, until it has caught up", async () => {
  await using cluster = await startCluster();
  const { local } = cluster;
  await cluster.change({ kind: "disable" });
  const { id, disk, start } = await leaveBehind(cluster);
  await expectServed(cluster, id, "stranger");
  await cluster.change({ kind: "enable" });
  await expectRefused(cluster, id, [...reads, ...forUsers, defragment], "stranger");
  await expectNoOwnAnswer(cluster, id);
  const others = [...local.servers.keys()].filter((other) => other !== id);
  for (const each of [id, ...others]) await local.stopOne(each);
  await start();
  await expectNoOwnAnswer(cluster, id);
  using etcd = EtcdClient.of(local.cluster, id, cluster.filesOf("stranger"));
  await expect(etcd.call("MemberList", {})).rejects.toMatchObject({ code: 14 });
  for (const other of others) await local.startOne(other);
  await cluster.withRole("leader");
  await expectServed(cluster, id, "reader");
  await expectRefused(cluster, id, [...reads, ...forUsers], "stranger");
  disk.setSpace("enough");
  await expect.poll(() => local.servers.get(id)!.status().behindForSpace).toBeUndefined();
  using raw = await cluster.raw("reader", id);
  await expect
    .poll(() => raw.query({ key: "app/key" }, "serializable"))
    .toMatchObject({ response: { entries: [{ value: "new value" }] } });
});

it("a follower that waits for a repair, and has no room for it, relays in the same way", async () => {
  await using cluster = await startCluster();
  const { local } = cluster;
  await cluster.change({ kind: "disable" });
  const { id, disk, start } = await leaveBehind(cluster);
  await local.stopOne(id);
  rmSync(join(readReplicaConfiguration(local.cluster.replicaFiles.get(id)!).directory, "files"), { recursive: true });
  disk.setSpace("full");
  await cluster.change({ kind: "enable" });
  await start();
  await expect.poll(() => local.servers.get(id)!.status().leader).not.toBeNull();
  await expectServed(cluster, id, "reader");
  await expectRefused(cluster, id, [...reads, ...forUsers, defragment], "stranger");
  await expectNoOwnAnswer(cluster, id);
  expect(local.servers.get(id)!.status().repair).toBe("files");
});

it("a follower that gets back less space than its backlog needs takes a part of it, and keeps answering", async () => {
  await using cluster = await startCluster();
  const { id, disk } = await leaveBehind(cluster);
  await using client = await cluster.client("root", { timeoutMs: 60_000 });
  for (let count = 0; count < 12; count++) await client.put(`backlog/${count}`, new Uint8Array(900_000));
  const status = () => cluster.local.servers.get(id)!.status();
  const { commit } = status();
  disk.setSpace("full", 5_000_000);
  await expect.poll(() => status().commit).toBeGreaterThan(commit);
  // How many entries fit depends on how much of the space refills the reserve, so wait until the follower stops.
  const seen: number[] = [];
  const hasStopped = () => seen.push(status().commit) > 4 && seen.at(-1) === seen.at(-5);
  await expect.poll(hasStopped, { interval: 250 }).toBe(true);
  await expect.poll(() => status().spaceLow).toBe(true);
  await expectServed(cluster, id, "reader");
  await expectNoOwnAnswer(cluster, id);
  disk.setSpace("enough");
  await expect.poll(() => status().behindForSpace).toBeUndefined();
});
