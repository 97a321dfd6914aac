import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import type { NodeId } from "../../src/model/index.ts";
import { eventually } from "../e2e/processes/replica-processes.ts";
import { EtcdCluster } from "./cluster.ts";
import { ApiServer } from "./kubernetes/api-server.ts";
import { listObjects, ObjectWriter } from "./kubernetes/object-writer.ts";
import { RecordedWatch } from "./kubernetes/recorded-watch.ts";
import { steadyClient } from "./programs.ts";
import { Running } from "./run.ts";

const seconds = 90;

/**
 * Waits as the manual tells an operator to. A replica that is still catching up is slow to confirm writes, so stopping
 * another would leave the leader without a majority.
 */
const untilCaughtUp = async (id: NodeId, cluster: EtcdCluster): Promise<void> => {
  await using client = await cluster.processes.client();
  let committed = Number.POSITIVE_INFINITY;
  await eventually(`replica ${id} has caught up`, async () => {
    const reports = await client.connection.status();
    const applied = reports.get(id)?.applied ?? 0;
    // The writes go on, so compare with the leader's previous report.
    if (applied >= committed) return true;
    committed = reports.values().find((report) => report?.role === "leader")?.commit ?? committed;
    return false;
  });
};

/** Restarts every replica in each round. The pause lets clients reconnect, which they try ever more rarely. */
const restartUntil = async (isDone: () => boolean, cluster: EtcdCluster): Promise<number> => {
  let restarts = 0;
  for (; !isDone() || restarts % 3 !== 0; restarts++) {
    await sleep(4_000);
    await cluster.processes.end(restarts % 3, "SIGTERM");
    await cluster.processes.startOne(restarts % 3);
    await untilCaughtUp(restarts % 3, cluster);
  }
  return restarts;
};

it("a rolling restart fails no call of etcd's Go client or of two kube-apiservers, and leaves no gap", async () => {
  const program = await steadyClient();
  await using cluster = await EtcdCluster.start("tls");
  await using cached = await ApiServer.start(cluster, []);
  await using direct = await ApiServer.start(cluster, ["--watch-cache=false"]);
  const writer = await ObjectWriter.start([cached, direct]);
  const start = (await listObjects(direct))!.revision;
  const watches = [cached, direct].map((server) => new RecordedWatch(server, start));
  await using client = new Running(program, [], { env: cluster.environment });
  await client.prints("started");

  let isWritten = false;
  const writing = writer.write(20 * seconds, seconds).finally(() => {
    isWritten = true;
  });
  const [restarts] = await Promise.all([restartUntil(() => isWritten, cluster), writing]);
  client.child.stdin.end();
  const { code, output, stdout } = await client.ended;
  const last = await writer.writeLast();
  await eventually("every watch has the last write", () => watches.every((watch) => watch.hasPassed(last)));
  for (const watch of watches) watch.stop();
  console.log(JSON.stringify({ restarts, changes: writer.changes.length, go: stdout }));

  expect(code, output).toBe(0);
  expect(writer.retries).toBe(0);
  for (const { gaps, changes } of watches) expect([gaps, writer.differencesFrom(changes)]).toEqual([[], []]);
});
