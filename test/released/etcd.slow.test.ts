import { join } from "node:path";
import { expect, it } from "vitest";
import { configureReplicas } from "../../src/service/server/local-cluster/local-cluster.ts";
import { configureEtcd } from "../../src/service/server/local-cluster/local-etcd.ts";
import { quorateHere } from "../e2e/cli/command.ts";
import { contentOf, expectMoved, fill } from "../e2e/etcd/moving-in.ts";
import { compactorWrite, fillQuota } from "../e2e/service/etcd/full-store.ts";
import { LocalReplicas } from "../e2e/service/local-replicas.ts";
import { EtcdClient, etcdUrlIn } from "../support/etcd-client.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { unpack } from "./release.ts";

const urlsAt = async (client: EtcdClient): Promise<readonly string[]> =>
  (await client.call("MemberList", {})).members.flatMap(({ clientURLs }) => clientURLs);

it("etcd's clients read and write a store whose log has no epoch yet", async () => {
  await using mixed = await MixedCluster.of("0.2.0", "key-value");
  await configureEtcd(mixed.cluster, "plain");
  await mixed.startAll("current");
  using client = new EtcdClient(etcdUrlIn(mixed.cluster));
  const key = Buffer.from("colour");
  await expect
    .poll(async () => Buffer.from((await client.call("Range", { key })).kvs[0]!.value).toString())
    .toBe("blue");
  await client.call("Put", { key, value: Buffer.from("red") });
  await using native = await mixed.client("current");
  expect(await native.compareAndSet("colour", "red", "green")).toBe(true);
});

it("the compactor passes the full quota of a store whose log has no URLs yet", async () => {
  await using mixed = await MixedCluster.of("0.3.0", "key-value");
  const { cluster } = mixed;
  await configureEtcd(cluster, "plain");
  await configureReplicas(cluster, { retention: "off", quotaBytes: 1_048_576 });
  await mixed.startAll("current");
  using client = new EtcdClient(etcdUrlIn(cluster));
  await expect.poll(() => urlsAt(client)).toEqual([0, 1, 2].map((id) => etcdUrlIn(cluster, id)));
  await fillQuota(client);
  await expect.poll(() => client.call("Txn", compactorWrite(0, 1))).toMatchObject({ succeeded: true });
});

it("a replica lists the URL that 0.4.0 has logged for a member that is down", async () => {
  await using mixed = await MixedCluster.of("0.4.0", "key-value");
  await configureEtcd(mixed.cluster, "plain");
  await Promise.all([mixed.start(0, "current"), mixed.start(1, "current")]);
  using client = new EtcdClient(etcdUrlIn(mixed.cluster));
  const expected = [etcdUrlIn(mixed.cluster, 0), etcdUrlIn(mixed.cluster, 1), "http://replica-2.example:2379"];
  await expect.poll(() => urlsAt(client)).toEqual(expected);
});

it.each([
  ["0.3.0", "with a warning that it has no users", true],
  ["0.4.0", "without that warning", false],
  ["0.5.0", "without that warning", false],
  ["0.6.0", "without that warning", false],
] as const)("a copy of etcd that %s has made continues just above its revision, %s", async (release, _name, warns) => {
  // The copy was made of a source like this one.
  await using source = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  await using target = await LocalReplicas.start({ replicas: 1, etcd: "plain", only: [] });
  using client = EtcdClient.of(source.cluster);
  await fill(client, 100);
  const file = join(unpack(release, "etcd-copy", target.cluster.directory), "etcd.snapshot");
  const restored = await quorateHere(["snapshot", "restore", file, "--data", target.cluster.directory]);
  expect([restored.status, restored.stderr.includes("without users and roles")]).toEqual([0, warns]);
  await target.startOne(0);
  await expectMoved(target, await contentOf(client));
});
