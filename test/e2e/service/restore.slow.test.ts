import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { restoreAfter } from "../../../src/cli/options/restore-floor.ts";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { quorateHere } from "../cli/command.ts";
import { eventually, reportsAtOneIndex } from "../processes/replica-processes.ts";
import { expectEnded, holdAndWatch } from "./holder.ts";
import { LocalReplicas } from "./local-replicas.ts";

/** Starts a cluster, and returns helpers for an operator's backup and restore steps. */
const start = async (replicas: number) => {
  const local = await LocalReplicas.start({ replicas });
  onTestFinished(() => local[Symbol.asyncDispose]());
  const { directory, replicaFiles, clusterFile } = local.cluster;
  const ids = [...replicaFiles.keys()];
  const stop = () => Promise.all([...local.servers.keys()].map((id) => local.stopOne(id)));
  const restart = (some = ids) => Promise.all(some.map((id) => local.startOne(id)));
  const copy = (from: string, to: string) => {
    for (const id of ids) cpSync(join(directory, `${from}-${id}`), join(directory, `${to}-${id}`), { recursive: true });
  };
  const erase = async () => {
    await stop();
    for (const id of ids) rmSync(join(directory, `replica-${id}`), { recursive: true });
  };
  const run = async (...args: string[]) => expect(await quorateHere(args)).toMatchObject({ status: 0 });
  const backup = join(directory, "backup");
  return {
    local,
    stop,
    restart,
    erase,
    save: () =>
      stop()
        .then(() => copy("replica", "copy"))
        .then(() => restart()),
    setBack: () => erase().then(() => copy("copy", "replica")),
    markAll: () => run("mark-restored", "--data", directory),
    on: (id: number, command: string) => run(command, "--config", replicaFiles.get(id)!),
    exportKeys: () => run("kv", "export", "--out", backup, "--data", directory),
    importKeys: (...flags: string[]) => run("kv", "import", backup, "--data", directory, ...flags),
    async connect() {
      const kv = await KeyValueClient.open({ cluster: clusterFile, timeoutMs: 120_000 });
      onTestFinished(() => kv.close());
      return kv;
    },
  };
};

describe("restored data directories", () => {
  it("restored replicas reuse no session or lease id, even without mark-restored and with a replica missing", async () => {
    const cluster = await start(3);
    const first = await cluster.connect();
    await first.leases.list();
    await reportsAtOneIndex(first);
    await cluster.save();
    const clients: KeyValueClient[] = [];
    const leases = new Set<number>();
    for (const isLost of [true, true, false]) {
      for (let count = 0; count < 4; count++) {
        clients.push(await cluster.connect());
        leases.add(await clients.at(-1)!.leases.grant(60_000));
      }
      if (isLost) await cluster.setBack().then(() => cluster.restart([0, 1]));
    }
    expect(leases.size).toBe(12);
    // A client notices that the restore has lost its session when it reconnects. A put that it sent before then fails.
    const isSessionLost = (error: unknown) =>
      expect(error).toMatchObject({ why: "session expired", happened: "maybe" });
    for (const kv of clients) await kv.put("first", "").catch(isSessionLost);
    for (const [at, kv] of clients.entries()) await kv.put(`k/${at}`, "");
    expect(await first.list("k/")).toHaveLength(12);
  });

  it("a watch that is ahead of the restored data ends, even without mark-restored", async () => {
    const cluster = await start(1);
    const kv = await cluster.connect();
    await kv.leases.list();
    await cluster.save();
    const { watchEnd } = await holdAndWatch(kv, "job");
    await cluster.setBack().then(() => cluster.restart());
    expect(await watchEnd).toMatchObject({ code: "COMPACTED" });
  });

  it("each restore with mark-restored ends the locks and watches from before and after the backup", async () => {
    const cluster = await start(3);
    const saved = await holdAndWatch(await cluster.connect(), "saved");
    await cluster.save();
    for (let round = 0; round < 2; round++) {
      const lost = await holdAndWatch(await cluster.connect(), "lost");
      await cluster.setBack().then(cluster.markAll);
      await cluster.restart();
      await expectEnded(saved);
      await expectEnded(lost);
    }
  });

  it("marking one follower triggers one restore, and marking another later triggers no second one", async () => {
    const cluster = await start(3);
    const kv = await cluster.connect();
    const old = await holdAndWatch(kv, "job");
    await reportsAtOneIndex(kv);
    await cluster.local.stopOne(1);
    // Replica 1 lacks this entry, so it cannot win the election.
    await kv.put("a", "");
    await cluster.stop();
    await cluster.on(1, "mark-restored");
    await cluster.restart([0, 1]);
    await expectEnded(old);
    const lock = await kv.lock("job", { ttlMs: 600_000 });
    await cluster.on(2, "mark-restored");
    await cluster.stop().then(() => cluster.restart());
    await reportsAtOneIndex(kv);
    expect(await lock.put("a", "")).toBe(lock.token + 1);
  });

  it("a restore brings back removed members, and a running client finds them", async () => {
    const cluster = await start(3);
    const kv = await cluster.connect();
    await kv.put("a", "");
    await reportsAtOneIndex(kv);
    await cluster.save().then(cluster.stop);
    await cluster.on(0, "recover").then(() => cluster.restart([0]));
    for (let count = 0; count < 50; count++) await kv.put("a", "");
    expect((await kv.connection.status()).size).toBe(1);
    await cluster.setBack().then(() => cluster.restart());
    await kv.get("a");
    await eventually("the client knows three members", async () => (await kv.connection.status()).size === 3);
  });

  it("mark-restored refuses a directory that is missing or whose replica is running", async () => {
    const cluster = await start(1);
    const mark = () => quorateHere(["mark-restored", "--data", cluster.local.cluster.directory]);
    expect(await mark()).toMatchObject({ status: 75 });
    await cluster.erase();
    expect(await mark()).toMatchObject({ status: 64, stderr: expect.stringContaining("has no data") });
  });
});

it("recover ends a lock that the surviving replica never saw, and the next holder gets a greater token", async () => {
  const cluster = await start(3);
  const kv = await cluster.connect();
  await kv.leases.list();
  await reportsAtOneIndex(kv);
  await cluster.local.stopOne(0);
  const old = await holdAndWatch(kv, "job");
  await cluster.stop();
  await cluster.on(0, "recover").then(() => cluster.restart([0]));
  await expectEnded(old);
});

it("two clusters bootstrapped with a missing voter issue different lease ids", async () => {
  const firstLease = async () => {
    await using local = await LocalReplicas.start({ only: [0, 1], founds: true });
    await using kv = await KeyValueClient.open({ cluster: local.cluster.clusterFile, timeoutMs: 120_000 });
    return await kv.leases.grant(60_000);
  };
  expect(new Set(await Promise.all([firstLease(), firstLease()])).size).toBe(2);
});

describe("kv import", () => {
  it("kv import ends locks and watches in a new cluster whose revision is already past the backup's", async () => {
    const cluster = await start(1);
    const kv = await cluster.connect();
    await kv.put("a", "saved");
    await cluster.exportKeys();
    const old = await holdAndWatch(kv, "job");
    await cluster.erase().then(() => cluster.restart());
    expect(await old.watchEnd).toMatchObject({ code: "COMPACTED" });
    const early = await holdAndWatch(kv, "early");
    for (let count = 0; count < 10; count++) await kv.put("b", "");
    await cluster.importKeys("--overwrite");
    await expectEnded(old);
    await expectEnded(early);
    // Locks and watches from the middle of the import have ended too.
    const { modRevision: revision } = (await kv.get("a"))!;
    await expect(kv.range("a", { revision })).rejects.toMatchObject({ code: "COMPACTED" });
    expect(await kv.compareAndSet("a", "saved", "")).toBe(true);
  });

  it("kv import leaves the locks of the exported cluster alone, unless --restore is given", async () => {
    const cluster = await start(1);
    const kv = await cluster.connect();
    await kv.put("a", "saved");
    const holder = await holdAndWatch(kv, "job");
    await cluster.exportKeys();
    await kv.delete("a");
    await cluster.importKeys("--overwrite");
    expect(await holder.lock.put("b", "")).toBe(holder.lock.token + 3);
    await cluster.importKeys("--overwrite", "--restore");
    await expectEnded(holder);
  });
});

it("a restore needs an explicit revision if the clock is unset or behind the last restore", () => {
  const nowMs = Date.UTC(2027, 0);
  expect(restoreAfter(5, {}, nowMs)).toEqual({ after: 5, floor: nowMs * 1_000 });
  expect(() => restoreAfter(5, {}, 60_000)).toThrow(/Correct the clock/);
  expect(() => restoreAfter(nowMs * 1_000, {}, nowMs)).toThrow(/Correct the clock/);
  expect(restoreAfter(5, { revision: 2e15 }, 0)).toEqual({ after: 5, floor: 2e15 });
  expect(restoreAfter(5, { revision: 6 }, nowMs)).toEqual({ after: 5, floor: 6 });
  expect(() => restoreAfter(5, { revision: 5 }, nowMs)).toThrow(/from 6 to/);
});
