// A replica that restarts without a majority has only its snapshot.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { NodeId } from "../../../src/model/index.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import { type AnyService, readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { EtcdClient } from "../../support/etcd-client.ts";
import { until } from "../../support/until.ts";
import { LocalReplicas } from "../service/local-replicas.ts";
import { RawClient } from "./raw-client.ts";
import { password, SecuredCluster } from "./secured-cluster.ts";

const put = { kind: "put", key: "app/a", value: "secret" };
const save = { kind: "save snapshot", consistency: "serializable" };

const stopAll = async (local: LocalReplicas): Promise<void> => {
  for (const id of [...local.servers.keys()]) await local.stopOne(id);
};

/** Restarts the cluster, lets replica 0 take a snapshot of what `write` does, and stops the cluster. */
const takeSnapshot = async (local: LocalReplicas, write: () => Promise<unknown>): Promise<void> => {
  await stopAll(local);
  const service = replicatedService(keyValueMachine(), { replica: { snapshotEvery: 1 } }) as AnyService;
  for (const id of [0, 1, 2]) await local.startOne(id, { service });
  await write();
  const commit = Math.max(...[...local.servers.values()].map((server) => server.status().commit));
  await until(async () => {
    if (local.servers.get(0)!.status().snapshot >= commit) return true;
    await write();
    return false;
  });
  await stopAll(local);
};

const restartAlone = async (local: LocalReplicas): Promise<void> => {
  await stopAll(local);
  const server = await local.startOne(0);
  await until(() => server.status().applied > 0);
};

const expectNothingServed = async (cluster: SecuredCluster): Promise<void> => {
  using raw = await cluster.raw("reader", 0);
  const refused = { kind: "queries refused", why: "not leader" };
  expect(await raw.query({ key: "app/a" }, "serializable")).toMatchObject(refused);
  const watch = { kind: "changes", keys: { key: "app/a" }, after: 0 };
  expect(await raw.query(watch, "serializable", true)).toMatchObject(refused);
  expect(await raw.ask({ kind: "log in", user: "writer", password })).toMatchObject({ outcome: "unavailable" });
  expect((await raw.ask({ kind: "status", id: 1 })).report.stateHash).toBeNull();
  expect(await raw.ask(save)).toMatchObject({ kind: "snapshot refused", why: "not ready" });
  using etcd = EtcdClient.of(cluster.local.cluster, 0, cluster.filesOf("stranger"));
  await expect(etcd.call("MemberList", {})).rejects.toThrow("no leader");
  await expect(etcd.open("Snapshot").send({}).end().next()).rejects.toThrow("no leader");
};

it("serves nothing by the rights in its snapshot until it has caught up, and then also without a majority", async () => {
  await using cluster = await SecuredCluster.start();
  const { local } = cluster;
  const asRoot = async (command: unknown): Promise<void> => {
    using root = await cluster.raw("root", await cluster.withRole("leader"));
    await root.execute(command);
    await until(() => new Set([...local.servers.values()].map((one) => one.status().applied)).size === 1);
  };
  const startAll = async (ids: readonly NodeId[] = [0, 1, 2]): Promise<void> => {
    for (const id of ids) await local.startOne(id);
  };
  // Only the log shows access control.
  await cluster.change({ kind: "disable" });
  await takeSnapshot(local, () => asRoot(put));
  await startAll();
  await asRoot({ kind: "access", change: { kind: "enable" } });
  await restartAlone(local);
  await expectNothingServed(cluster);
  // Only the snapshot shows it.
  await takeSnapshot(local, () => asRoot(put));
  await restartAlone(local);
  await expectNothingServed(cluster);

  await startAll([1, 2]);
  await until(async () => {
    using root = await cluster.raw("root", 0);
    return (await root.query({ key: "app/a" }, "serializable")).kind === "done";
  });
  // The read above may have been linearizable. The replica's own one follows at once.
  await asRoot(put);
  for (const id of [1, 2]) await local.stopOne(id);
  using root = await cluster.raw("root", 0);
  expect(await root.ask(save)).toMatchObject({ kind: "snapshot bytes" });
});

it("without users, still serves serializable reads, but no backup of a state that may lack its log", async () => {
  await using local = await LocalReplicas.start({ open: false, etcd: "plain" });
  const { security } = readReplicaConfiguration(local.cluster.replicaFiles.get(0)!);
  await takeSnapshot(local, async () => {
    using etcd = EtcdClient.of(local.cluster);
    // The word alone is not a use of access control.
    await etcd.call("Put", { key: Buffer.from("access"), value: Buffer.from("access") });
  });
  await restartAlone(local);
  using raw = await RawClient.open(security, 0, local.servers.get(0)!.clientAddress);
  expect(await raw.query({ key: "access" }, "serializable")).toMatchObject({ kind: "done" });
  expect(await raw.ask(save)).toMatchObject({ kind: "snapshot refused", why: "not ready" });
  using etcd = EtcdClient.of(local.cluster);
  expect((await etcd.call("MemberList", {})).members).toHaveLength(3);
});

it("without a majority, accepts a token for local reads only", async () => {
  await using cluster = await SecuredCluster.start();
  const { local } = cluster;
  const key = Buffer.from("app/a");
  const follower = await cluster.withRole("follower");
  using etcd = EtcdClient.of(local.cluster, follower, cluster.filesOf("stranger"));
  const { token } = await etcd.call("Authenticate", { name: "writer", password });
  await etcd.call("Range", { key, serializable: true }, { token });
  const others = [0, 1, 2].filter((id) => id !== follower);
  for (const id of others) await local.stopOne(id);
  await etcd.call("Range", { key, serializable: true }, { token });
  await etcd.call("Status", {}, { token });
  // Only the check of the token keeps this write from being sent, and its outcome from being unknown.
  await expect(etcd.call("RoleAdd", { name: "a" }, { token, "grpc-timeout": "50m" })).rejects.toMatchObject({
    code: 4,
  });
});

it("serves nothing after it has lost its log, which is all that showed access control", async () => {
  await using cluster = await SecuredCluster.start();
  const { local } = cluster;
  await stopAll(local);
  rmSync(join(readReplicaConfiguration(local.cluster.replicaFiles.get(0)!).directory, "log"), { recursive: true });
  await local.startOne(0);
  await expectNothingServed(cluster);
});
