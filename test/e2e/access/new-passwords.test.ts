import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { afterEach, expect, it, vi } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { EtcdClient } from "../../support/etcd-client.ts";
import { quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "../service/local-replicas.ts";

afterEach(() => void vi.restoreAllMocks());

const addByCommand = async ({ cluster }: LocalReplicas): Promise<void> => {
  vi.spyOn(process, "stdin", "get").mockReturnValue(Readable.from([Buffer.from("a long password\n")]) as never);
  const outcome = await quorateHere(["auth", "user", "add", "ann", "--cluster", cluster.clusterFile]);
  expect(outcome).toMatchObject({ status: 0, stderr: "" });
};

const addByEtcd = async ({ cluster }: LocalReplicas): Promise<void> => {
  using etcd = EtcdClient.of(cluster);
  await etcd.call("UserAdd", { name: "ann", password: "a long password" });
};

/** The cost of each hash in the log of replica 0; undefined for a hash that records none. */
const storedCosts = ({ cluster }: LocalReplicas): ReadonlySet<string | undefined> => {
  const folder = join(readReplicaConfiguration(cluster.replicaFiles.get(0)!).directory, "log");
  const log = readdirSync(folder).map((name) => readFileSync(join(folder, name), "latin1"));
  const hashes = log.join().matchAll(/scrypt\$[\w-]{22}\$[\w-]{43}(?:\$(ln=\d+,r=\d,p=\d))?/g);
  return new Set(hashes.map(([, cost]) => cost));
};

it.each([
  ["the command", addByCommand],
  ["etcd's API", addByEtcd],
])("a password from %s gets the strong hash, although the leader has never reached a member", async (_way, add) => {
  await using local = await LocalReplicas.start({ etcd: "plain" });
  await using client = await KeyValueClient.open({ cluster: local.cluster.clusterFile });
  await client.put("a", "b");
  for (const id of [0, 1, 2]) await local.stopOne(id);
  for (const id of [0, 1]) await local.startOne(id);
  await client.put("a", "c");
  await add(local);
  expect(storedCosts(local)).toEqual(new Set(["ln=14,r=8,p=5"]));
});
