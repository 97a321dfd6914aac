import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { type KeyValueClient, ServiceConnection } from "../../src/service/client/index.ts";
import { nodeFiles } from "../../src/service/host/index.ts";
import { findSuperblock } from "../../src/service/host/repair/found-superblock.ts";
import { readReplicaConfiguration } from "../../src/service/server/index.ts";
import { quorateHere } from "../e2e/cli/command.ts";
import { reportsAtOneIndex } from "../e2e/processes/replica-processes.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releasedFile, unpack } from "./release.ts";

const text = (bytes: Uint8Array | undefined) => bytes && Buffer.from(bytes).toString();

describe("data stored by 0.1.0", () => {
  it("a store keeps its keys", async () => {
    await using cluster = await MixedCluster.of("0.1.0", "key-value");
    await cluster.startAll("current");
    await using kv = await cluster.client("current");
    expect(await kv.list("")).toHaveLength(357);
    expect(text((await kv.get("key/1"))?.value)).toBe("changed");
    expect(text((await kv.get("new"))?.value)).toBe("ü€😀");
    expect((await kv.get("big"))?.value).toHaveLength(100_000);
    expect(await kv.get("key/9")).toBeNull();
    expect(await kv.compareAndSet("key/1", "changed", "again")).toBe(true);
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
});

describe.each([
  { release: "0.3.0", leases: [5_502_828_910_268_752, 5_502_828_910_268_753], snapshotIndex: 518 },
  { release: "0.4.0", leases: [5_724_846_256_941_505, 5_724_846_256_941_506], snapshotIndex: 511 },
  { release: "0.5.0", leases: [5_918_330_874_948_829, 5_918_330_874_948_830], snapshotIndex: 194 },
  { release: "0.6.0", leases: [4_878_915_783_364_166, 4_878_915_783_364_167], snapshotIndex: 515 },
] as const)("data stored by $release", ({ release, leases, snapshotIndex }) => {
  const expectStore = async (kv: KeyValueClient): Promise<void> => {
    expect(text((await kv.get("large"))?.value)).toBe("0123456789".repeat(20_000));
    expect(await kv.list("key/")).toHaveLength(299);
  };

  const expectUsers = async (cluster: MixedCluster): Promise<void> => {
    await using root = await cluster.client("current", { user: "root", password: "root password" });
    await expectStore(root);
    await using alice = await cluster.client("current", { user: "alice", password: "pässword" });
    expect(text((await alice.get("key/008"))?.value)).toBe("value 8");
    await expect(alice.get("colour")).rejects.toMatchObject({ why: "permission denied" });
    await using guesser = await cluster.client("current", { user: "alice", password: "wrong" });
    await expect(guesser.get("key/008")).rejects.toThrow(/password/);
  };

  it("a store keeps its files, history, leases, held lock and users", async () => {
    await using cluster = await MixedCluster.of(release, "key-value");
    await cluster.addTls();
    await cluster.startAll("current");
    await using kv = await cluster.client("current");
    await expectStore(kv);
    expect(await kv.range({ prefix: "" })).toMatchObject({ count: 306, revision: 461 });
    expect(text((await kv.range("colour", { revision: 4 })).entries[0]?.value)).toBe("green");
    expect(text((await kv.range({ prefix: "long/" }, { revision: 19 })).entries[0]?.value)).toBe("10");
    await expect(kv.range("colour", { revision: 2 })).rejects.toMatchObject({ oldestRevision: 3 });
    expect(await kv.leases.list()).toEqual(leases);
    expect(await kv.tryLock("job")).toBeNull();
    await cluster.json("current", "auth", "enable");
    await expectUsers(cluster);
  });

  it("a snapshot file is restored with its keys and users", async () => {
    await using cluster = await MixedCluster.of(release, "key-value");
    const { directory } = cluster.cluster;
    await cluster.addTls();
    const file = join(unpack(release, "snapshot", directory), "store.snapshot");
    for (const id of [0, 1, 2]) rmSync(join(directory, `replica-${id}`), { recursive: true });
    const verified = await quorateHere(["snapshot", "verify", file, "--json"]);
    expect(JSON.parse(verified.stdout)).toMatchObject({ release, index: snapshotIndex, entries: 306, revision: 461 });
    expect(await quorateHere(["snapshot", "restore", file, "--data", directory])).toMatchObject({ status: 0 });
    await cluster.startAll("current");
    await expectUsers(cluster);
  });
});

it("a killed ledger of 0.6.0 replays its log, and keeps the first change of a command that threw", async () => {
  await using cluster = await MixedCluster.of("0.6.0", "ledger");
  // With `parts` the state gets no base, and so keeps the hash that 0.6.0 has computed.
  const { machine } = readReplicaConfiguration(cluster.cluster.replicaFiles.get(0)!);
  const parts = "parts: { part: (state, name) => ({ result: ledger.machine.query(state, name), next: null }) },";
  writeFileSync(machine!, readFileSync(machine!, "utf8").replace("version: 1,", `$& ${parts}`));
  await cluster.startAll("current");
  await using ledger = await ServiceConnection.open<never, never, string, number>({
    cluster: cluster.cluster.clusterFile,
  });
  // Alice had 100. She paid 48 to Bob, and 7 to an account that does not exist.
  expect(await Promise.all(["alice", "bob", "transfers"].map((name) => ledger.query(name)))).toEqual([45, 48, 35]);
  const hashes = async () => [...(await ledger.status()).values()].map((report) => report?.stateHash);
  await expect.poll(hashes).toEqual(Array(3).fill(3_004_860_292_738_104));
});

describe("the superblock and the reserve of 0.4.0", () => {
  it("the superblock reveals that the end of the log is lost", async () => {
    await using cluster = await MixedCluster.of("0.4.0", "key-value");
    const directory = join(cluster.cluster.directory, "replica-0");
    const log = join(directory, "log", "0000000000000001.wal");
    const bytes = readFileSync(log);
    writeFileSync(log, bytes.fill(0, bytes.lastIndexOf("orders")));
    expect(await quorateHere(["directory", "verify", directory])).toMatchObject({ status: 74 });
  });

  it("a replica takes over the files of the reserve", async () => {
    await using cluster = await MixedCluster.of("0.4.0", "key-value");
    const reserve = join(cluster.cluster.directory, "replica-0", "reserve");
    const sizeOfReserve = (): number =>
      readdirSync(reserve).reduce((sum, name) => sum + statSync(join(reserve, name)).size, 0);
    const [stored] = readdirSync(reserve);
    await cluster.start(0, "current");
    const uncounted = async (): Promise<number> =>
      sizeOfReserve() - Number(/^quorate_reserve_bytes\S* (\d+)$/m.exec(await cluster.metricsOf(0))?.[1]);
    await expect.poll(uncounted).toBe(0);
    expect(readdirSync(reserve)).toContain(stored);
  });
});

it("the seal of a killed replica is trusted on its machine, but not in a copy from another boot", async () => {
  await using cluster = await MixedCluster.of("0.5.0", "key-value");
  const directory = join(cluster.cluster.directory, "replica-0");
  expect(await findSuperblock(nodeFiles, directory)).toMatchObject({ isExact: false, damaged: [] });
  await Promise.all([0, 1].map((id) => cluster.start(id, "previous")));
  await using kv = await cluster.client("previous");
  await kv.put("sealed", "");
  await cluster.stop(0, "SIGKILL");
  expect(await findSuperblock(nodeFiles, directory)).toMatchObject({ isExact: process.platform === "linux" });
});

it.each([
  ["0.2.0", "key-value", 2_483_000_621_433_002],
  ["0.2.0", "pbft", 3_472_545_665_643_354],
  ["0.3.0", "key-value", 0x09757fedcf4246],
  ["0.3.0", "pbft", 0x0fa8492306c067],
  ["0.4.0", "key-value", 7_679_478_377_749_771],
  ["0.4.0", "pbft", 7_410_848_379_345_924],
  ["0.5.0", "key-value", 2_863_679_737_763_459],
  ["0.5.0", "pbft", 7_410_848_379_345_924],
  ["0.6.0", "key-value", 3_335_921_783_984_858],
  ["0.6.0", "pbft", 7_410_848_379_345_924],
] as const)("the log of %s with %s replays to the hash that the release had", async (release, data, hash) => {
  await using cluster = await MixedCluster.of(release, data);
  await cluster.startAll("current");
  await using kv = await cluster.client("current");
  expect(text((await kv.get("text"))?.value)).toBe("ü€😀\r\n");
  expect(new Set((await reportsAtOneIndex(kv)).map(({ stateHash }) => stateHash))).toEqual(new Set([hash]));
});
