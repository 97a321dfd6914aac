import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { KeyValueClient } from "../../../../src/service/client/index.ts";
import { configureReplica, configureReplicas } from "../../../../src/service/server/local-cluster/local-cluster.ts";
import { EtcdClient, etcdUrlIn } from "../../../support/etcd-client.ts";
import { quorateHere } from "../../cli/command.ts";
import { LocalReplicas } from "../local-replicas.ts";

const urlsAt = async ({ cluster }: LocalReplicas, id: number): Promise<readonly (string | undefined)[]> => {
  using client = EtcdClient.of(cluster, id);
  return (await client.call("MemberList", {})).members.map(({ clientURLs }) => clientURLs[0]);
};

const fileOf = ({ cluster }: LocalReplicas, id: number, name = ""): string =>
  join(cluster.directory, `replica-${id}`, name);

/** Waits until a replica has stored what the log says. */
const expectLogged = (local: LocalReplicas, id: number, urls: readonly (string | null)[]): Promise<void> =>
  expect
    .poll(() => JSON.parse(readFileSync(fileOf(local, id, "members.json"), "utf8")).urls)
    .toEqual(expect.arrayContaining(urls.map((url, id) => ({ id, url }))));

const restart = async (local: LocalReplicas, id: number): Promise<void> => {
  await local.stopOne(id);
  await local.startOne(id);
};

it("a restarted replica lists the latest URL of a member that is down, even without a leader", async () => {
  await using local = await LocalReplicas.start({ etcd: "plain" });
  const urls = [0, 1, 2].map((id) => etcdUrlIn(local.cluster, id));
  await expectLogged(local, 0, urls);
  const address = new URL(urls[1]!).host;
  urls[1] = "http://moved.example:2379";
  await configureReplica(local.cluster.replicaFiles.get(1)!, { etcd: { address, url: urls[1] } });
  await restart(local, 1);
  await expectLogged(local, 0, urls);
  await local.stopOne(1);
  await restart(local, 0);
  expect(await urlsAt(local, 0)).toEqual(urls);
  await local.stopOne(2);
  await restart(local, 0);
  expect(await urlsAt(local, 0)).toEqual(urls);
});

it("a member loses its URL with its listener, and with its removal", async () => {
  await using local = await LocalReplicas.start({ etcd: "plain" });
  const urls = [0, 1, 2].map((id) => etcdUrlIn(local.cluster, id));
  await expectLogged(local, 0, urls);
  await configureReplica(local.cluster.replicaFiles.get(1)!, { etcd: undefined });
  await restart(local, 1);
  await expect.poll(() => urlsAt(local, 0)).toEqual([urls[0], undefined, urls[2]]);
  await using client = await KeyValueClient.open({ cluster: local.cluster.clusterFile });
  await client.connection.changeMembers({ removed: [2] });
  await expectLogged(local, 0, [urls[0]!, null, null]);
});

it("the snapshots of replicas keep the URLs, and a restored cluster does not inherit them", async () => {
  await using local = await LocalReplicas.start({ etcd: "plain", only: [] });
  const { directory, clusterFile } = local.cluster;
  await configureReplicas(local.cluster, { snapshotEvery: 10 });
  await Promise.all([0, 1, 2].map((id) => local.startOne(id)));
  const urls = [0, 1, 2].map((id) => etcdUrlIn(local.cluster, id));
  await expectLogged(local, 0, urls);
  const { commit } = local.servers.get(0)!.status();
  {
    await using client = await KeyValueClient.open({ cluster: clusterFile });
    while (local.servers.get(0)!.status().snapshot < commit) await client.put("a", "1");
  }
  const run = (action: string) => quorateHere(["snapshot", action, join(directory, "saved"), "--data", directory]);
  expect(await run("save")).toMatchObject({ status: 0 });
  for (const id of [0, 1, 2]) await local.stopOne(id);
  rmSync(fileOf(local, 0, "members.json"));
  await local.startOne(0);
  await expect.poll(() => urlsAt(local, 0)).toEqual(urls);

  await local.stopOne(0);
  for (const id of [0, 1, 2]) rmSync(fileOf(local, id), { recursive: true });
  expect(await run("restore")).toMatchObject({ status: 0 });
  await Promise.all([0, 1].map((id) => local.startOne(id)));
  await expect.poll(() => urlsAt(local, 0)).toEqual([urls[0], urls[1], undefined]);
  await local.startOne(2);
  await expectLogged(local, 0, urls);
});
