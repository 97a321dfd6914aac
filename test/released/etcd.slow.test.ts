import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { configureReplicas } from "../../src/service/server/local-cluster/local-cluster.ts";
import { configureEtcd } from "../../src/service/server/local-cluster/local-etcd.ts";
import { quorateHere } from "../e2e/cli/command.ts";
import { contentOf, expectMoved, fill } from "../e2e/etcd/moving-in.ts";
import { compactorWrite, fillQuota } from "../e2e/service/etcd/full-store.ts";
import { LocalReplicas } from "../e2e/service/local-replicas.ts";
import { EtcdClient, etcdUrlIn } from "../support/etcd-client.ts";
import { MixedCluster } from "./mixed-cluster.ts";

it("URLs are logged, and the compactor passes a full quota, only once no member runs 0.3.0", async () => {
  await using mixed = await MixedCluster.of("0.3.0", "key-value");
  const { cluster } = mixed;
  await configureEtcd(cluster, "plain");
  await configureReplicas(cluster, { retention: "off", quotaBytes: 1_048_576 });
  await Promise.all([mixed.start(0, "current"), mixed.start(1, "current"), mixed.start(2, "released")]);
  using client = new EtcdClient(etcdUrlIn(cluster));
  const urls = async () => (await client.call("MemberList", {})).members.flatMap(({ clientURLs }) => clientURLs);
  await expect.poll(urls).toEqual([0, 1, 2].map((id) => etcdUrlIn(cluster, id)));
  await mixed.json("current", "member", "lead", "0");
  await fillQuota(client);
  await expect(client.call("Txn", compactorWrite(0, 1))).rejects.toThrow("database space exceeded");
  expect(mixed.needsNewerRelease(0)).toBe(false);

  await mixed.stop(2);
  await mixed.start(2, "current");
  await expect.poll(() => client.call("Txn", compactorWrite(0, 1))).toMatchObject({ succeeded: true });
  expect(mixed.needsNewerRelease(0)).toBe(true);
  mixed.assertRunning();
});

it("a copy of etcd that 0.3.0 has made continues just above its revision, with a warning that it has no users", async () => {
  await using released = await MixedCluster.of("0.3.0", "key-value");
  await using source = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  await using target = await LocalReplicas.start({ replicas: 1, etcd: "plain", only: [] });
  using client = EtcdClient.of(source.cluster);
  await fill(client, 100);
  const file = join(target.cluster.directory, "copy");
  const copy = ["snapshot", "from-etcd", file, "--endpoints", etcdUrlIn(source.cluster)];
  await promisify(execFile)(process.execPath, [released.commandOf("released"), ...copy]);
  const restored = await quorateHere(["snapshot", "restore", file, "--data", target.cluster.directory]);
  expect(restored).toMatchObject({ status: 0, stderr: expect.stringContaining("without users and roles") });
  await target.startOne(0);
  await expectMoved(target, await contentOf(client));
});
