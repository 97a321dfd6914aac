import { spawnSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { scenarios } from "../../src/course/lab/index.ts";
import { type KeyValueClient, ServiceConnection } from "../../src/service/client/index.ts";
import { readReplicaConfiguration } from "../../src/service/server/index.ts";
import { configureEtcd } from "../../src/service/server/local-cluster/local-etcd.ts";
import { addressText } from "../../src/service/wire/index.ts";
import { codeVersion } from "../../src/tools/package/code-version.ts";
import { parseReplay, runSaved } from "../../src/tools/simulator/index.ts";
import { readTrace } from "../../src/tools/trace/index.ts";
import { quorateHere } from "../e2e/cli/command.ts";
import { reportsAtOneIndex } from "../e2e/processes/replica-processes.ts";
import { fieldsIn } from "./json-fields.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releasedFile, releases, unpack } from "./release.ts";

const text = (bytes: Uint8Array | undefined) => bytes && Buffer.from(bytes).toString();

const expectReleasedFields = async (cluster: MixedCluster, commands: readonly string[]) => {
  for (const command of commands) {
    const released = fieldsIn(await cluster.json("released", ...command.split(" ")));
    expect(released.length).toBeGreaterThan(0);
    expect(fieldsIn(await cluster.json("current", ...command.split(" ")))).toEqual(
      expect.arrayContaining([...released]),
    );
  }
};

describe("data stored by 0.1.0", () => {
  it("the 0.1.0 client reads its stored keys from current replicas", async () => {
    await using cluster = await MixedCluster.of("0.1.0", "key-value");
    await cluster.startAll("current");
    const { stdout, stderr } = spawnSync(
      process.execPath,
      [releasedFile("0.1.0", "program.mjs"), cluster.cluster.clusterFile],
      {
        encoding: "utf8",
        timeout: 900_000,
      },
    );
    expect(stdout + stderr).toBe("357 keys whole; put, get, list, delete, compareAndSet, errors as before\n");
    await expectReleasedFields(cluster, ["status", "kv get new", "member list"]);
  });

  it("a bank stored by 0.1.0 keeps the balance of each account", async () => {
    await using cluster = await MixedCluster.of("0.1.0", "bank");
    await cluster.startAll("current");
    await using bank = await ServiceConnection.open<never, never, string, number>({
      cluster: cluster.cluster.clusterFile,
    });
    const balances = await Promise.all(["alice", "bob", "carol"].map((name) => bank.query(name)));
    expect(balances).toEqual([2, 53, 45]);
  });
});

describe("data stored by 0.2.0", () => {
  it("a store written by 0.2.0 keeps its keys, history, leases and held lock", async () => {
    await using cluster = await MixedCluster.of("0.2.0", "key-value");
    await cluster.startAll("current");
    await using kv = await cluster.client("current");
    expect(await kv.range({ prefix: "" })).toMatchObject({ count: 304, revision: 309 });
    expect(text((await kv.range("colour", { revision: 4 })).entries[0]?.value)).toBe("green");
    await expect(kv.range("colour", { revision: 2 })).rejects.toMatchObject({ oldestRevision: 3 });
    expect(await kv.leases.list()).toEqual([1, 2]);
    expect(await kv.get("leased")).toMatchObject({ lease: 1 });
    expect(await kv.tryLock("job")).toBeNull();
    await kv.leases.revoke(2);
    expect((await kv.lock("job")).token).toBeGreaterThan(309);
    await expectReleasedFields(cluster, [
      "status",
      "kv get leased",
      "kv get c --prefix",
      "kv put a b",
      "kv watch colour --from 4 --previous --limit 1",
      "lease grant 60",
      "lease renew 1",
      "lease show 1",
      "lease list",
      "member list",
    ]);
  });

  it("a backup from 0.2.0 is imported without its leased keys", async () => {
    await using cluster = await MixedCluster.of("0.1.0", "key-value");
    await cluster.startAll("current");
    await using kv = await cluster.client("current");
    await kv.deleteRange({ prefix: "" });
    const imported = await cluster.json("current", "kv", "import", releasedFile("0.2.0", "backup.jsonl"));
    expect(imported).toMatchObject({ count: 302, skipped: 2 });
    expect(text((await kv.get("text"))?.value)).toBe("ü€😀\r\n");
    expect([...(await kv.get(new Uint8Array([255])))!.value]).toEqual([0, 255]);
  });

  it.each(["steps 1", "steps 2"])("a run that is saved as %s violates its property again", (format) => {
    // The formats differ in the names of numbered processes only, and this scenario has none.
    const steps = readFileSync(releasedFile("0.2.0", "steps.json"), "utf8").replace("steps 2", format);
    const lamport = scenarios.find(({ id }) => id === "clocks/lamport")!;
    expect(runSaved(lamport, steps)).toMatchObject([{ property: "LC1-converse" }]);
  });
});

describe("data stored by 0.3.0", () => {
  const expectStore = async (kv: KeyValueClient): Promise<void> => {
    expect(text((await kv.get("large"))?.value)).toBe("0123456789".repeat(20_000));
    expect(await kv.list("key/")).toHaveLength(299);
  };

  const expectUsers = async (cluster: MixedCluster): Promise<void> => {
    for (const build of ["released", "current"] as const) {
      await using root = await cluster.client(build, { user: "root", password: "root password" });
      await expectStore(root);
      await using alice = await cluster.client(build, { user: "alice", password: "pässword" });
      expect(text((await alice.get("key/008"))?.value)).toBe("value 8");
      await expect(alice.get("colour")).rejects.toMatchObject({ why: "permission denied" });
      await using guesser = await cluster.client(build, { user: "alice", password: "wrong" });
      await expect(guesser.get("key/008")).rejects.toThrow(/password/);
    }
  };

  it("a store keeps its files, history, leases, held lock and users", async () => {
    await using cluster = await MixedCluster.of("0.3.0", "key-value");
    await cluster.addTls();
    await cluster.startAll("current");
    await using kv = await cluster.client("current");
    await expectStore(kv);
    expect(await kv.range({ prefix: "" })).toMatchObject({ count: 306, revision: 461 });
    expect(text((await kv.range("colour", { revision: 4 })).entries[0]?.value)).toBe("green");
    expect(text((await kv.range({ prefix: "long/" }, { revision: 19 })).entries[0]?.value)).toBe("10");
    await expect(kv.range("colour", { revision: 2 })).rejects.toMatchObject({ oldestRevision: 3 });
    expect(await kv.leases.list()).toEqual([5_502_828_910_268_752, 5_502_828_910_268_753]);
    expect(await kv.tryLock("job")).toBeNull();
    await expectReleasedFields(cluster, [
      "status",
      "member list",
      "auth status",
      "auth user get alice",
      "auth role get reader",
    ]);
    await cluster.json("current", "auth", "enable");
    await expectUsers(cluster);
  });

  it("a snapshot file is restored with its keys and users", async () => {
    await using cluster = await MixedCluster.of("0.3.0", "key-value");
    const { directory } = cluster.cluster;
    await cluster.addTls();
    const file = join(unpack("0.3.0", "snapshot", directory), "store.snapshot");
    for (const id of [0, 1, 2]) rmSync(join(directory, `replica-${id}`), { recursive: true });
    const verified = await quorateHere(["snapshot", "verify", file, "--json"]);
    expect(JSON.parse(verified.stdout)).toMatchObject({ release: "0.3.0", index: 518, entries: 306, revision: 461 });
    expect(await quorateHere(["snapshot", "restore", file, "--data", directory])).toMatchObject({ status: 0 });
    await cluster.startAll("current");
    await expectUsers(cluster);
  });

  it("every metric is still served, with its type", async () => {
    await using cluster = await MixedCluster.of("0.3.0", "key-value");
    await cluster.addTls();
    await configureEtcd(cluster.cluster, "plain");
    await cluster.startAll("current");
    const { admin } = readReplicaConfiguration(cluster.cluster.replicaFiles.get(0)!);
    const released = readFileSync(releasedFile("0.3.0", "metrics.txt"), "utf8").trim().split("\n");
    const missing = async (): Promise<readonly string[]> => {
      const served = await (await fetch(`http://${addressText(admin!)}/metrics`)).text();
      return released.filter((line) => !served.includes(`# TYPE ${line}\n`));
    };
    await expect.poll(missing, { timeout: 60_000 }).toEqual([]);
  });

  it("a saved run violates its property again", () => {
    const steps = readFileSync(releasedFile("0.3.0", "steps.json"), "utf8");
    expect(runSaved(scenarios.find(({ id }) => id === "clocks/lamport")!, steps)).toMatchObject([
      { property: "LC1-converse" },
    ]);
  });
});

it.each([
  ["0.2.0", "key-value", 2_483_000_621_433_002],
  ["0.2.0", "pbft", 3_472_545_665_643_354],
  ["0.3.0", "key-value", 0x09757fedcf4246],
  ["0.3.0", "pbft", 0x0fa8492306c067],
] as const)("the log of %s with %s replays to the hash that the release had", async (release, data, hash) => {
  await using cluster = await MixedCluster.of(release, data);
  await cluster.startAll("current");
  await using kv = await cluster.client("current");
  expect(text((await kv.get("text"))?.value)).toBe("ü€😀\r\n");
  expect(new Set((await reportsAtOneIndex(kv)).map(({ stateHash }) => stateHash))).toEqual(new Set([hash]));
});

describe.each(releases)("output of %s", (release) => {
  it("every JSON field is still printed", async () => {
    const outputs: { readonly [command: string]: { readonly status: number; readonly fields: readonly string[] } } =
      JSON.parse(readFileSync(releasedFile(release, "json-fields.json"), "utf8"));
    for (const [command, released] of Object.entries(outputs)) {
      const { status, stdout } = await quorateHere(command.split(" "));
      expect(status).toBe(released.status);
      expect(fieldsIn(JSON.parse(stdout))).toEqual(expect.arrayContaining([...released.fields]));
    }
  });

  it("a trace file of an earlier release opens and is drawn", async () => {
    const file = releasedFile(release, "paxos.trace");
    expect(readTrace(readFileSync(file, "utf8")).events.length).toBeGreaterThan(100);
    const { status, stdout } = await quorateHere(["export", file, "--to", "svg"]);
    expect([status, stdout.length > 1_000]).toEqual([0, true]);
  });

  it("a replay string of an earlier release is refused if the code has changed, but replays with --anyway", async () => {
    const string = readFileSync(releasedFile(release, "replay.txt"), "utf8").trim();
    const isSameCode = parseReplay(string).code === codeVersion();
    expect(await quorateHere(["replay", string])).toMatchObject(
      isSameCode ? { status: 1 } : { status: 64, stderr: expect.stringContaining("--anyway") },
    );
    const { status, stdout } = await quorateHere(["replay", string, "--anyway"]);
    expect([status, stdout]).toEqual([1, expect.stringContaining("LC1-converse")]);
  });
});
