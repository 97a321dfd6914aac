import { createHash, randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { SnapshotReader } from "../../../../src/service/client/backup/snapshot-reader.ts";
import { KeyValueClient, ServiceConnection } from "../../../../src/service/client/index.ts";
import { freePorts, readReplicaConfiguration } from "../../../../src/service/server/index.ts";
import { configureReplica } from "../../../../src/service/server/local-cluster/local-cluster.ts";
import { EtcdClient, etcdUrlIn } from "../../../support/etcd-client.ts";
import { until } from "../../../support/until.ts";
import { LocalReplicas } from "../local-replicas.ts";

const key = Buffer.from("a");

/** Starts replica 3 and adds it as a learner, as the manual says. Returns its etcd URL. */
const addLearner = async (local: LocalReplicas): Promise<string> => {
  const [peer, client, etcd] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`) as [string, string, string];
  const { admin: _, members, ...rest } = JSON.parse(readFileSync(local.cluster.replicaFiles.get(0)!, "utf8"));
  const file = join(local.cluster.directory, "replica-3.json");
  const own = { member: 3, directory: "replica-3", joins: true, etcd: { address: etcd } };
  writeFileSync(file, JSON.stringify({ ...rest, ...own, members: [...members, { id: 3, peer, client }] }));
  (local.cluster.replicaFiles as Map<number, string>).set(3, file);
  await local.startOne(3);
  await using connection = await ServiceConnection.open({ cluster: local.cluster.clusterFile });
  await connection.setAddress(3, { peer, client });
  await connection.changeMembers({ learners: [3] });
  return `http://${etcd}`;
};

describe("etcd's Cluster service", () => {
  it("lists the URL that each member announces, and changes the membership", async () => {
    await using local = await LocalReplicas.start({ etcd: "plain", only: [] });
    await configureReplica(local.cluster.replicaFiles.get(2)!, { etcd: undefined });
    for (const id of [0, 1, 2]) await local.startOne(id);
    using client = EtcdClient.of(local.cluster, 1);
    const list = async () => (await client.call("MemberList", { linearizable: true })).members;
    const urls = [[etcdUrlIn(local.cluster, 0)], [etcdUrlIn(local.cluster, 1)], [], [await addLearner(local)]];
    await expect.poll(async () => (await list()).map(({ clientURLs }) => clientURLs)).toEqual(urls);
    const members = await list();
    const ids = members.map(({ ID }) => ID);
    expect(members.map(({ isLearner }) => isLearner)).toEqual([false, false, false, true]);

    await expect(client.call("MoveLeader", { targetID: ids[3] })).rejects.toThrow("bad leader transferee");
    await expect(client.call("MemberPromote", { ID: ids[0] })).rejects.toThrow("can only promote a learner");
    await expect(client.call("MemberRemove", { ID: 3 })).rejects.toMatchObject({ code: 5 });
    await expect(client.call("MemberAdd", {})).rejects.toThrow("quorate member add");
    await client.call("MemberPromote", { ID: ids[3] });
    await client.call("MoveLeader", { targetID: ids[3] });
    await expect.poll(async () => (await client.call("Status", {})).leader).toEqual(ids[3]);

    const moved = members[2]!.peerURLs[0]!.replace("127.0.0.1", "localhost");
    await client.call("MemberUpdate", { ID: ids[2], peerURLs: [moved] });
    await expect.poll(async () => (await list())[2]!.peerURLs).toEqual([moved]);

    expect((await client.call("MemberRemove", { ID: ids[1] })).members).toHaveLength(3);
    using other = EtcdClient.of(local.cluster, 0);
    await local.stopOne(2);
    await expect(other.call("MemberRemove", { ID: ids[0] })).rejects.toThrow("not enough started members");
    const remaining = (await other.call("MemberList", { linearizable: true })).members;
    expect(remaining.map(({ name }) => name)).toEqual(["replica-0", "replica-2", "replica-3"]);
  });
});

describe("etcd's Maintenance service", () => {
  it("reports status, hashes and alarms, and never pretends", async () => {
    await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain", only: [] });
    await configureReplica(local.cluster.replicaFiles.get(0)!, { quotaBytes: 100_000 });
    await local.startOne(0);
    using client = EtcdClient.of(local.cluster);
    const empty = await client.call("Status", {});
    expect([empty.dbSize.toNumber(), empty.dbSizeInUse.toNumber()]).toEqual([1, 1]);
    const { revision, member_id: memberID } = (await client.call("Put", { key })).header!;
    const before = await client.call("HashKV", {});
    expect(await client.call("Status", {})).toMatchObject({ leader: memberID, errors: [], header: { revision } });
    expect((await client.call("Alarm", {})).alarms).toEqual([]);

    await client.call("Put", { key, value: Buffer.alloc(99_500) });
    expect((await client.call("HashKV", { revision })).hash).toBe(before.hash);
    expect((await client.call("Hash", {})).hash).not.toBe(before.hash);
    await expect(client.call("HashKV", { revision: 99 })).rejects.toMatchObject({ code: 11 });
    expect((await client.call("Alarm", {})).alarms).toMatchObject([{ memberID, alarm: 1 }]);
    const disarm = { action: 2, memberID, alarm: 1 };
    await expect(client.call("Alarm", disarm)).rejects.toThrow("NOSPACE cannot be disarmed");
    await client.call("DeleteRange", { key });
    await client.call("Alarm", disarm);
    await client.call("Defragment", {});
    await expect(client.call("Downgrade", {})).rejects.toMatchObject({ code: 12 });
    await expect(client.call("Alarm", { action: 1, alarm: 1 })).rejects.toMatchObject({ code: 12 });
  });

  it("streams a snapshot file with etcd's trailer, and frees the slots of clients that leave", async () => {
    await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
    using client = EtcdClient.of(local.cluster);
    for (let at = 0; at < 6; at++) await client.call("Put", { key: Buffer.of(at), value: randomBytes(1_000_000) });
    {
      using stalled = EtcdClient.of(local.cluster);
      for (let at = 0; at < 4; at++) await stalled.open("Snapshot").send({}).end().next();
      await expect(client.call("Snapshot", {})).rejects.toThrow("too many snapshots");
    }
    const save = async (): Promise<Buffer> => {
      const call = client.open("Snapshot").send({}).end();
      const blobs: Uint8Array[] = [];
      for (let next = await call.next(); next !== null; next = await call.next()) blobs.push(next.blob);
      return Buffer.concat(blobs);
    };
    // The replica frees the places of the stalled calls when it sees their connection close.
    const file = await until(() =>
      save().catch((error: Error) => void expect(error.message).toContain("too many snapshots")),
    );
    expect(file.length % 512).toBe(32);
    const verify = (bytes: Buffer) =>
      new SnapshotReader(
        "file",
        (async function* () {
          yield bytes;
        })(),
      ).end();
    const sha256 = createHash("sha256").update(file.subarray(0, -32)).digest("hex");
    expect(await verify(file)).toMatchObject({ sha256, fileBytes: file.length, header: { entries: 6 } });
    for (const damaged of [file.subarray(0, -1), Buffer.concat([file, Buffer.of(0)])])
      await expect(verify(damaged)).rejects.toThrow("is damaged");
  });
});

it("responses that read no key have the store's revision, also at a replica that has returned none", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  await using native = await KeyValueClient.open({ cluster: local.cluster.clusterFile });
  using client = EtcdClient.of(local.cluster);
  const watch = client.open("Watch").send({ create_request: { key } });
  await watch.next();
  // While the replica logs its URL, its status is that of the last durable write.
  const identity = join(readReplicaConfiguration(local.cluster.replicaFiles.get(0)!).directory, "replica.json");
  await expect.poll(() => readFileSync(identity, "utf8")).toContain("client urls");
  for (const call of [
    () => client.call("Alarm", {}),
    () => client.call("Status", {}),
    () => watch.send({ create_request: { key, range_end: key } }).next(),
    () => watch.send({ cancel_request: { watch_id: 0 } }).next(),
  ]) {
    const revision = await native.put("other", "1");
    expect((await call())!.header!.revision.toNumber()).toBe(revision);
  }
});
