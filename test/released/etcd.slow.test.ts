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
import { fieldsIn, missingFields } from "./json-fields.ts";
import { MixedCluster } from "./mixed-cluster.ts";

const urlsAt = async (client: EtcdClient): Promise<readonly string[]> =>
  (await client.call("MemberList", {})).members.flatMap(({ clientURLs }) => clientURLs);

it("URLs are logged, and the compactor passes a full quota, only once no member runs 0.3.0", async () => {
  await using mixed = await MixedCluster.of("0.3.0", "key-value");
  const { cluster } = mixed;
  await configureEtcd(cluster, "plain");
  await configureReplicas(cluster, { retention: "off", quotaBytes: 1_048_576 });
  await Promise.all([mixed.start(0, "current"), mixed.start(1, "current"), mixed.start(2, "released")]);
  using client = new EtcdClient(etcdUrlIn(cluster));
  await expect.poll(() => urlsAt(client)).toEqual([0, 1, 2].map((id) => etcdUrlIn(cluster, id)));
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

it("a replica lists the URL that 0.4.0 has logged for a member that is down", async () => {
  await using mixed = await MixedCluster.of("0.4.0", "key-value");
  await configureEtcd(mixed.cluster, "plain");
  await Promise.all([mixed.start(0, "current"), mixed.start(1, "released")]);
  using client = new EtcdClient(etcdUrlIn(mixed.cluster));
  const expected = [etcdUrlIn(mixed.cluster, 0), etcdUrlIn(mixed.cluster, 1), "http://replica-2.example:2379"];
  await expect.poll(() => urlsAt(client)).toEqual(expected);
});

it("beside a leader of 0.4.0, a removal that would stop the cluster is still refused", async () => {
  await using mixed = await MixedCluster.of("0.4.0", "key-value");
  await configureEtcd(mixed.cluster, "plain");
  await Promise.all([mixed.start(0, "current"), mixed.start(1, "released")]);
  await mixed.json("current", "member", "lead", "1");
  using client = new EtcdClient(etcdUrlIn(mixed.cluster));
  const { ID } = (await client.call("MemberList", {})).members[0]!;
  await expect(client.call("MemberRemove", { ID })).rejects.toThrow("not enough started members");
});

it.each([
  ["0.3.0", "with a warning that it has no users", true],
  ["0.4.0", "without that warning", false],
  ["0.5.0", "without that warning", false],
] as const)("a copy of etcd that %s has made continues just above its revision, %s", async (release, _name, warns) => {
  await using released = await MixedCluster.of(release, "key-value");
  await using source = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  await using target = await LocalReplicas.start({ replicas: 1, etcd: "plain", only: [] });
  using client = EtcdClient.of(source.cluster);
  await fill(client, 100);
  const file = join(target.cluster.directory, "copy");
  const copyTo = (path: string) => ["snapshot", "from-etcd", path, "--endpoints", etcdUrlIn(source.cluster), "--json"];
  const copied = await promisify(execFile)(process.execPath, [released.commandOf("released"), ...copyTo(file)]);
  const copiedToday = await quorateHere(copyTo(`${file}.current`));
  expect(missingFields(fieldsIn(JSON.parse(copied.stdout)), JSON.parse(copiedToday.stdout))).toEqual([]);
  const restored = await quorateHere(["snapshot", "restore", file, "--data", target.cluster.directory]);
  expect([restored.status, restored.stderr.includes("without users and roles")]).toEqual([0, warns]);
  await target.startOne(0);
  await expectMoved(target, await contentOf(client));
});
