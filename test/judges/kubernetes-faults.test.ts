import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { eventually } from "../e2e/processes/replica-processes.ts";
import { EtcdCluster } from "./cluster.ts";
import { disturbLeaders, faultSeconds } from "./faults.ts";
import { ApiServer } from "./kubernetes/api-server.ts";
import { listObjects, ObjectWriter } from "./kubernetes/object-writer.ts";
import { RecordedWatch } from "./kubernetes/recorded-watch.ts";

/** 10,000 in ten minutes. */
const objects = Math.ceil((10_000 * faultSeconds) / 600);

/** A list must have every object whose creation was acknowledged before it began. */
const listUntil = async (isDone: () => boolean, servers: readonly ApiServer[], writer: ObjectWriter) => {
  let lists = 0;
  for (let turn = 0; !isDone(); turn++) {
    const before = [...writer.kept.keys()];
    const listed = await listObjects(servers[turn % servers.length]!);
    if (listed !== null) {
      expect(before.filter((name) => !listed.values.has(name))).toEqual([]);
      lists++;
    }
    await sleep(5_000);
  }
  return lists;
};

it(`two kube-apiservers lose none of ${objects} objects and no event while leaders are killed and paused`, async () => {
  await using cluster = await EtcdCluster.start("tls");
  const compaction = "--etcd-compaction-interval=60s";
  await using cached = await ApiServer.start(cluster, [compaction]);
  // Each watch and list of this server reaches the store.
  await using direct = await ApiServer.start(cluster, [compaction, "--watch-cache=false"]);
  const servers = [cached, direct];
  const writer = await ObjectWriter.start(servers);
  const start = (await listObjects(direct))!.revision;
  const watches = [cached, cached, direct, direct].map((server) => new RecordedWatch(server, start));

  let isWritten = false;
  const writing = writer.write(objects, faultSeconds).finally(() => {
    isWritten = true;
  });
  const [faults, lists] = await Promise.all([
    disturbLeaders(cluster, faultSeconds),
    listUntil(() => isWritten, servers, writer),
    writing,
  ]);
  const last = await writer.writeLast();
  await eventually("every watch has the last write", () => watches.every((watch) => watch.hasPassed(last)));
  for (const watch of watches) watch.stop();
  const { changes, retries } = writer;
  const relists = watches.map(({ gaps }) => gaps.length);
  console.log(JSON.stringify({ objects, changes: changes.length, retries, lists, ...faults, relists }));

  expect(lists).toBeGreaterThan(0);
  for (const server of servers) expect((await listObjects(server))?.values).toEqual(writer.kept);
  const [complete] = watches.slice(2);
  expect(relists.slice(2)).toEqual([0, 0]);
  expect(writer.differencesFrom(complete!.changes)).toEqual([]);
  for (const watch of watches) expect(watch.changes).toEqual(complete!.changes.filter((one) => !watch.hasSkipped(one)));

  // The comparison notices one dropped event.
  expect(writer.differencesFrom(complete!.changes.toSpliced(objects >> 1, 1))).toHaveLength(1);
});
