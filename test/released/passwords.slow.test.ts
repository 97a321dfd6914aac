import { spawnSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { configureEtcd } from "../../src/service/server/local-cluster/local-etcd.ts";
import { quorateHere } from "../e2e/cli/command.ts";
import { reportsAtOneIndex } from "../e2e/processes/replica-processes.ts";
import { EtcdClient, etcdUrlIn } from "../support/etcd-client.ts";
import { Load } from "./load.ts";
import { type Build, MixedCluster } from "./mixed-cluster.ts";

/** Adds a user whose password is its name, and returns the warnings. */
const addUser = (mixed: MixedCluster, build: Build, user: string): string => {
  const args = ["auth", "user", "add", user, "--timeout", "60", "--cluster", mixed.cluster.clusterFile];
  const added = spawnSync(process.execPath, [mixed.commandOf(build), ...args], { input: user, encoding: "utf8" });
  expect(added).toMatchObject({ status: 0 });
  return added.stderr;
};

const expectLogins = async (mixed: MixedCluster, users: readonly string[]): Promise<void> => {
  for (const build of ["previous", "current"] as const)
    for (const user of users) {
      await using kv = await mixed.client(build, { user, password: user });
      await expect(kv.get("colour"), user).rejects.toMatchObject({ why: "permission denied" });
    }
  await using alice = await mixed.client("previous", { user: "alice", password: "pässword" });
  expect(await alice.get("key/008")).not.toBeNull();
};

it("during an upgrade, new passwords get the strong hash, and hashes without a cost keep working", async () => {
  await using mixed = await MixedCluster.of("0.3.0", "key-value");
  const { directory, replicaFiles } = mixed.cluster;
  await mixed.addTls();
  await configureEtcd({ ...mixed.cluster, replicaFiles: new Map([[1, replicaFiles.get(1)!]]) }, "plain");
  await Promise.all([mixed.start(0, "previous"), mixed.start(1, "current"), mixed.start(2, "current")]);
  using etcd = new EtcdClient(etcdUrlIn(mixed.cluster, 1));
  {
    await using load = await Load.start(mixed);
    for (const leader of [0, 1]) {
      await load.makeLeader(leader);
      expect(addUser(mixed, "current", `mixed${leader}`)).toBe("");
      await etcd.call("UserAdd", { name: `etcd${leader}`, password: `etcd${leader}` });
    }
    await load.end();
  }
  await mixed.stop(0);
  await mixed.start(0, "current");
  await using kv = await mixed.client("current");
  await kv.put("upgraded", "");
  await reportsAtOneIndex(kv);
  await etcd.call("UserAdd", { name: "etcd2", password: "etcd2" });
  expect(new Set((await reportsAtOneIndex(kv)).map(({ stateHash }) => stateHash)).size).toBe(1);

  // The others restart too, and so forget what replica 0 has announced.
  for (const id of [0, 1, 2]) await mixed.stop(id);
  await Promise.all([1, 2].map((id) => mixed.start(id, "current")));
  expect(addUser(mixed, "current", "upgraded")).toBe("");
  addUser(mixed, "previous", "previous");
  const file = join(directory, "saved");
  await mixed.json("current", "auth", "enable");
  const login = ["--user", "root", "--password-file", join(directory, "password")];
  writeFileSync(login[3]!, "root password");
  await mixed.json("current", "snapshot", "save", file, ...login);
  await mixed.json("previous", "snapshot", "save", `${file}.previous`, ...login);
  expect(readFileSync(file, "latin1").match(/\$ln=14,r=8,p=5/g)).toHaveLength(7);

  for (const id of [1, 2]) await mixed.stop(id);
  for (const id of [0, 1, 2]) rmSync(join(directory, `replica-${id}`), { recursive: true });
  const restore = ["snapshot", "restore", file, "--data", directory];
  expect(await quorateHere(restore)).toMatchObject({ status: 0 });
  expect(readFileSync(join(directory, "replica-0", "replica.json"), "utf8")).toContain("hash costs");
  await mixed.startAll("current");
  await expectLogins(mixed, ["mixed0", "etcd1", "etcd2", "upgraded", "previous"]);
});
