import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { freePorts } from "../../../src/service/server/local-cluster/free-ports.ts";
import { quorate } from "../../e2e/processes/replica-processes.ts";
import { EtcdCluster } from "../cluster.ts";
import { Etcdctl, type Rows } from "./etcdctl.ts";

/** The columns of a command that prints one line for each member. */
const table = async (etcdctl: Etcdctl, command: string): Promise<readonly (readonly string[])[]> => {
  const { code, stdout, output } = await etcdctl.run(command);
  expect(code, output).toBe(0);
  return stdout.match(/.+/g)!.map((line) => line.split(", "));
};

const memberOf = async (etcdctl: Etcdctl, replica: number) => {
  const row = (await table(etcdctl, "member list")).find(([, , name]) => name === `replica-${replica}`);
  return row && { id: row[0]!, peer: row[3]!, isLearner: row[5] };
};

const succeeds = (...args: readonly string[]): void => {
  const { status, output } = quorate(...args);
  expect(status, output).toBe(0);
};

/** Starts replica 3, and adds it as a learner. */
const addLearner = async ({ processes }: EtcdCluster): Promise<void> => {
  const { directory, clusterFile } = processes.cluster;
  const [peer, client, admin, address] = (await freePorts(4)).map((port) => `127.0.0.1:${port}`);
  succeeds("certs", join(directory, "certificates"), "--cluster=test", "--members=3", "--clients=other");
  const first = readFileSync(processes.fileOf(0), "utf8");
  writeFileSync(processes.fileOf(3), first.replace(/(member|replica)-0/g, "$1-3"));
  const members = [...JSON.parse(first).members, { id: 3, peer, client }];
  processes.change(3, { member: 3, joins: true, members, admin, etcd: { address } });
  await processes.startOne(3);
  succeeds("member", "add", "3", `--peer=${peer}`, `--client=${client}`, `--cluster=${clusterFile}`);
};

const noDowngrade = "restart a replica with its earlier release";

/** The rows of `member add`, `promote`, `update` and `remove` follow one replica, in this order. */
export const clusterRows: Rows = {
  async "endpoint health"(etcdctl) {
    const { code, output } = await etcdctl.run("endpoint health --cluster");
    expect([code, output.match(/is healthy/g)?.length], output).toEqual([0, 3]);
  },
  async "endpoint status"(etcdctl) {
    const leader = await etcdctl.cluster.leader();
    const rows = await table(etcdctl, "endpoint status");
    expect(rows.map(([endpoint]) => endpoint)).toEqual(etcdctl.cluster.endpoints);
    expect(rows.map((row) => row.includes("true"))).toEqual(rows.map((_, replica) => replica === leader));
  },
  async "endpoint hashkv"(etcdctl) {
    const hashesAfter = async (value: string) => {
      const revision = await etcdctl.put("hashed", value);
      // A replica hashes its own keys, and a linearizable read makes it catch up.
      for (const replica of [0, 1, 2]) await etcdctl.at(replica).text("get hashed");
      return (await table(etcdctl, `endpoint hashkv --rev=${revision}`)).map(([, hash]) => hash);
    };
    const [one, other] = [await hashesAfter("one"), await hashesAfter("other")];
    expect([one, other]).toEqual([Array(3).fill(one[0]), Array(3).fill(other[0])]);
    expect(one[0]).not.toBe(other[0]);
  },
  "alarm list": (etcdctl) => etcdctl.prints("alarm list", ""),
  "alarm disarm": (etcdctl) => etcdctl.prints("alarm disarm", ""),
  async defrag(etcdctl) {
    await etcdctl.prints("defrag", /Finished defragmenting/);
    await using plain = await EtcdCluster.start("plain");
    await new Etcdctl(etcdctl.program, plain).prints("defrag --cluster", /(Finished defragmenting.*){3}/);
  },
  "downgrade validate": (etcdctl) => etcdctl.fails("downgrade validate 3.5", noDowngrade),
  "downgrade enable": (etcdctl) => etcdctl.fails("downgrade enable 3.5", noDowngrade),
  "downgrade cancel": (etcdctl) => etcdctl.fails("downgrade cancel", noDowngrade),
  async "move-leader"(etcdctl) {
    const next = ((await etcdctl.cluster.leader()) + 1) % 3;
    await etcdctl.prints(`move-leader ${(await memberOf(etcdctl, next))!.id}`, /^Leadership transferred/);
    expect(await etcdctl.cluster.leader()).toBe(next);
  },
  async "snapshot save"(etcdctl) {
    const file = join(etcdctl.cluster.processes.folder, "etcdctl.snapshot");
    const revision = await etcdctl.put("saved", "before");
    await etcdctl.at(1).prints(`snapshot save ${file}`, /Snapshot saved/);
    await etcdctl.put("saved", "after");
    succeeds("snapshot", "verify", file);

    const restore = (directory: string) => succeeds("snapshot", "restore", file, `--data=${directory}`);
    await using restored = await EtcdCluster.start("tls", { replicas: 1, beforeStart: restore });
    const { kvs } = JSON.parse(await new Etcdctl(etcdctl.program, restored).text("get saved --write-out=json"));
    expect(kvs).toMatchObject([{ value: btoa("before"), mod_revision: revision }]);
  },
  async "member list"(etcdctl) {
    const members = (await table(etcdctl, "member list")).map(([, state, name, , url]) => [state, name, url]);
    expect(members.sort()).toEqual(etcdctl.cluster.endpoints.map((url, id) => ["started", `replica-${id}`, url]));
  },
  async "member add"(etcdctl) {
    await etcdctl.fails(
      `member add new --peer-urls=https://127.0.0.1:${(await freePorts(1))[0]}`,
      "use `quorate member add",
    );
    await addLearner(etcdctl.cluster);
    await expect.poll(() => memberOf(etcdctl, 3)).toMatchObject({ isLearner: "true" });
  },
  async "member promote"(etcdctl) {
    await etcdctl.prints(`member promote ${(await memberOf(etcdctl, 3))!.id}`, /promoted/);
    await expect.poll(() => memberOf(etcdctl, 3)).toMatchObject({ isLearner: "false" });
  },
  async "member update"(etcdctl) {
    const { id, peer } = (await memberOf(etcdctl, 3))!;
    const moved = peer.replace("127.0.0.1", "localhost");
    await etcdctl.prints(`member update ${id} --peer-urls=${moved}`, /updated/);
    await expect.poll(() => memberOf(etcdctl, 3)).toMatchObject({ peer: moved });
  },
  async "member remove"(etcdctl) {
    await etcdctl.prints(`member remove ${(await memberOf(etcdctl, 3))!.id}`, /removed/);
    await etcdctl.cluster.processes.end(3);
    await expect.poll(() => memberOf(etcdctl, 3)).toBeUndefined();
  },
};
