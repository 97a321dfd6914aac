import { existsSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { restoreAfter } from "../../../src/cli/options/restore-floor.ts";
import { DiskFullError, nodeFiles } from "../../../src/service/host/index.ts";
import { superblockNames } from "../../../src/service/host/repair/superblock-format.ts";
import { segmentHeaderBytes } from "../../../src/service/host/wal/log-format.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { markRestored } from "../../../src/service/server/replica/mark-restored.ts";
import { verifyDirectory } from "../../../src/service/server/replica/verify-directory.ts";
import { fillingFiles } from "../../chaos/harness/filling-files.ts";
import { eventually } from "../processes/replica-processes.ts";
import type { LocalReplicas } from "../service/local-replicas.ts";
import {
  connect,
  contentOf,
  directoryOf,
  electionTimeoutMs,
  expectContent,
  fill,
  flipAt,
  forgetBoot,
  imageOf,
  leaderOf,
  putBack,
  segmentOf,
  startAll,
  startReplicas,
  stopAll,
  syncedEndOf,
  tearWrite,
  untilWhole,
} from "./damaged-cluster.ts";

const cutAt = (path: string, text: string): void => truncateSync(path, readFileSync(path).lastIndexOf(text));

/** What a power loss leaves of a write that was not synced. */
const tear = (replicas: LocalReplicas, id: number): void => {
  tearWrite(replicas, id);
  forgetBoot(replicas, id);
};

const hasLeader = ({ servers }: LocalReplicas): boolean =>
  [...servers.values()].some((one) => one.status().leader !== null);

it("a leader sends a follower what it has lost, in the same term", async () => {
  const events: string[] = [];
  await using replicas = await startReplicas({
    raft: { electionTimeoutMs: 20_000 },
    onEvent: ({ kind }) => events.push(kind),
  });
  const content = await fill(replicas);
  const leader = await leaderOf(replicas);
  const { term } = replicas.servers.get(leader)!.status();
  const victim = (leader + 1) % 3;
  await replicas.stopOne(victim);
  cutAt(segmentOf(replicas, victim), "value 39");
  await replicas.startOne(victim);
  await untilWhole(replicas);
  await replicas.stopOne((leader + 2) % 3);
  await expectContent(replicas, content);
  expect(replicas.servers.get(leader)!.status().term).toBe(term);
  expect(events).toEqual(expect.arrayContaining(["disk damaged", "entries lost", "repairing"]));
});

it("values that are damaged on both current replicas heal from one that lags", async () => {
  await using replicas = await startReplicas({ raft: { electionTimeoutMs, heartbeatMs: 30, entriesKept: 1_000 } });
  await fill(replicas);
  await replicas.stopOne(2);
  const content = await fill(replicas, 40, 44);
  await stopAll(replicas);
  const paths = [0, 1].map((id) => flipAt(join(directoryOf(replicas, id), "files"), `value 1${id} value`));
  // Neither can restore its state, so one of them leads without it.
  for (const path of paths) rmSync(path);
  await startAll(replicas);
  await untilWhole(replicas);
  await expectContent(replicas, content);
});

it("the scan finds a damaged value that nothing reads, and the leader replaces it", async () => {
  await using replicas = await startReplicas();
  const content = await fill(replicas);
  const path = flipAt(join(directoryOf(replicas, await leaderOf(replicas)), "files"), "value 11 value");
  await eventually("the file is replaced", () => !existsSync(path));
  await untilWhole(replicas);
  await expectContent(replicas, content);
});

it("a replica that is about to restart for a repair still reports its last status", async () => {
  const statuses: unknown[] = [];
  const onEvent = ({ kind }: { readonly kind: string }): void => {
    if (kind === "restarts for repair") statuses.push(replicas.servers.get(0)!.status().applied);
  };
  await using replicas = await startReplicas({ onEvent });
  await fill(replicas);
  const path = flipAt(join(directoryOf(replicas, 0), "files"), "value 11 value");
  await eventually("the file is replaced", () => !existsSync(path));
  expect(statuses).toEqual([expect.any(Number)]);
});

it("a running replica writes its log and its small files again, even if it is alone", async () => {
  const sources: string[] = [];
  await using replicas = await startReplicas({
    replicas: 1,
    onEvent: (event) => void (event.kind === "disk damaged" && sources.push(event.source)),
  });
  const content = await fill(replicas);
  const directory = directoryOf(replicas, 0);
  const segment = flipAt(join(directory, "log"), "value 39");
  for (const name of ["superblock", "replica.json"]) rmSync(join(directory, name));
  await eventually("the repairs", () => !existsSync(segment) && sources.length === 3);
  await stopAll(replicas);
  expect(sources.sort()).toEqual(["copy", "copy", "memory"]);
  expect((await verifyDirectory(directory)).damage).toEqual([]);
  await replicas.startOne(0);
  await expectContent(replicas, content);
});

it.each([
  [
    "a cut log",
    (directory: string) => cutAt(join(directory, "log", readdirSync(join(directory, "log"))[0]!), "value 39"),
  ],
  ["a missing log", (directory: string) => rmSync(join(directory, "log"), { recursive: true })],
  ["a missing file", (directory: string) => rmSync(flipAt(join(directory, "files"), "value 11 value"))],
])("a single replica with %s refuses to start, and keeps its files", async (_name, damage) => {
  await using replicas = await startReplicas({ replicas: 1 });
  await fill(replicas);
  await stopAll(replicas);
  const directory = directoryOf(replicas, 0);
  damage(directory);
  const files = imageOf(join(directory, "files"));
  expect((await verifyDirectory(directory)).damage).toHaveLength(1);
  for (const _attempt of [1, 2])
    await expect(replicas.startOne(0)).rejects.toMatchObject({
      code: "LOG_CORRUPT",
      file: expect.stringContaining(directory),
    });
  expect(imageOf(join(directory, "files"))).toEqual(files);
});

it.each([1, 2, 3])("a cluster of %i restarts by itself if a power loss has torn all last writes", async (count) => {
  await using replicas = await startReplicas({ replicas: count });
  const ids = [...replicas.servers.keys()];
  const content = await fill(replicas);
  await stopAll(replicas);
  for (const id of ids) tear(replicas, id);
  await startAll(replicas, ids);
  await untilWhole(replicas);
  await expectContent(replicas, content);
});

it("the last leader needs no third replica to rule out that a torn write was lost", async () => {
  await using replicas = await startReplicas();
  await fill(replicas);
  await replicas.stopOne(2);
  const content = await fill(replicas, 40, 42);
  const follower = 1 - (await leaderOf(replicas));
  await replicas.stopOne(follower);
  tear(replicas, follower);
  await eventually("the leader steps down", () => !hasLeader(replicas));
  await replicas.startOne(follower);
  await untilWhole(replicas);
  await expectContent(replicas, content);
});

it("two damaged logs elect no leader, and are kept", async () => {
  await using replicas = await startReplicas();
  await fill(replicas);
  await stopAll(replicas);
  for (const id of [0, 1]) flipAt(join(directoryOf(replicas, id), "log"), "value 12");
  await startAll(replicas);
  await sleep(10 * electionTimeoutMs);
  expect(hasLeader(replicas)).toBe(false);
  for (const id of [0, 1]) {
    expect(replicas.servers.get(id)!.status().repair).toBe("log");
    expect(readdirSync(join(directoryOf(replicas, id), "damaged"))).toContain("log-0000000000000001.wal");
    expect(readFileSync(join(directoryOf(replicas, id), "replica.json"), "utf8")).toContain("an unfinished repair");
  }
});

it("a replica that has started over frees the damaged files, and its directory is an ordinary one again", async () => {
  await using replicas = await startReplicas();
  const content = await fill(replicas);
  await replicas.stopOne(0);
  const directory = directoryOf(replicas, 0);
  flipAt(join(directory, "log"), "value 12");
  await replicas.startOne(0);
  await untilWhole(replicas);
  await expectContent(replicas, content);
  await stopAll(replicas);
  expect(existsSync(join(directory, "damaged"))).toBe(false);
  expect(readFileSync(join(directory, "replica.json"), "utf8")).not.toContain("repair");
});

it("a replica on a full disk repairs its log and a JSON file, in the space of the damaged data and its reserve", async () => {
  await using replicas = await startReplicas();
  const content = await fill(replicas);
  const victim = ((await leaderOf(replicas)) + 1) % 3;
  await replicas.stopOne(victim);
  writeFileSync(segmentOf(replicas, victim), "damage", { flag: "r+" });
  const disk = fillingFiles(nodeFiles, DiskFullError);
  rmSync(join(directoryOf(replicas, victim), "replica.json"));
  disk.setSpace("full");
  await replicas.startOne(victim, { storage: { files: disk.files } });
  await untilWhole(replicas);
  await expectContent(replicas, content);
  disk.setSpace("enough");
  await replicas.stopOne(victim);
  await replicas.startOne(victim);
  await untilWhole(replicas);
});

it("the only voter refuses to start with a damaged log, although it has a learner", async () => {
  await using replicas = await startReplicas({ replicas: 2 });
  await fill(replicas);
  const voter = await leaderOf(replicas);
  {
    await using kv = await connect(replicas);
    await kv.connection.changeMembers({ learners: [1 - voter] });
  }
  await untilWhole(replicas);
  await stopAll(replicas);
  writeFileSync(segmentOf(replicas, voter), "damage", { flag: "r+" });
  await expect(replicas.startOne(voter)).rejects.toMatchObject({ name: "LogCorruptError" });
  expect(existsSync(segmentOf(replicas, voter))).toBe(true);
});

it.each([
  ["superblock", "missing", (path: string) => rmSync(path)],
  ["superblock.mirror", "damaged", (path: string) => writeFileSync(path, "damage", { flag: "r+" })],
])("a log that is cut back past an election elects no leader, although %s is %s", async (name, _how, damage) => {
  await using replicas = await startReplicas();
  await fill(replicas);
  const lagging = await leaderOf(replicas);
  const [leader, victim] = [(lagging + 1) % 3, (lagging + 2) % 3];
  const end = syncedEndOf(replicas, victim);
  {
    await using kv = await connect(replicas);
    await kv.connection.transferLeadership(leader);
    await untilWhole(replicas);
    await replicas.stopOne(lagging);
    await kv.put("last", "write");
  }
  await stopAll(replicas);
  truncateSync(segmentOf(replicas, victim), end);
  damage(join(directoryOf(replicas, victim), name));
  expect((await verifyDirectory(directoryOf(replicas, victim))).damage).toHaveLength(2);
  await startAll(replicas, [victim, lagging]);
  await sleep(8 * electionTimeoutMs);
  expect(hasLeader(replicas)).toBe(false);
  expect(replicas.servers.get(victim)!.status().repair).toBe("log");
  await replicas.startOne(leader);
  await untilWhole(replicas);
  await using kv = await connect(replicas);
  expect((await contentOf(kv)).get("last")).toBe("write");
});

it("a single replica starts without one file of its superblock, unless its log is cut too", async () => {
  await using replicas = await startReplicas({ replicas: 1 });
  const end = syncedEndOf(replicas, 0);
  const content = await fill(replicas);
  const directory = directoryOf(replicas, 0);
  for (const name of superblockNames) {
    await replicas.stopOne(0);
    rmSync(join(directory, name));
    await replicas.startOne(0);
    await expectContent(replicas, content);
  }
  await replicas.stopOne(0);
  const image = imageOf(directory);
  for (const length of [segmentHeaderBytes, end]) {
    putBack(directory, image);
    truncateSync(segmentOf(replicas, 0), length);
    rmSync(join(directory, "superblock"));
    for (const _attempt of [1, 2]) await expect(replicas.startOne(0)).rejects.toMatchObject({ code: "LOG_CORRUPT" });
  }
});

it("a superblock that a full disk has delayed is created later, and then no replica starts without it", async () => {
  await using replicas = await startReplicas();
  await fill(replicas);
  await replicas.stopOne(0);
  const directory = directoryOf(replicas, 0);
  const paths = superblockNames.map((name) => join(directory, name));
  const identity = join(directory, "replica.json");
  // A directory that has never had a superblock.
  for (const path of paths) rmSync(path);
  writeFileSync(identity, readFileSync(identity, "utf8").replace(/,\s*"hasSuperblock": true/, ""));
  const disk = fillingFiles(nodeFiles, DiskFullError);
  disk.setSpace("full");
  await replicas.startOne(0, { storage: { files: disk.files } });
  expect(paths.some((path) => existsSync(path))).toBe(false);
  disk.setSpace("enough");
  await eventually("the superblock", () => paths.every((path) => existsSync(path)));
  await fill(replicas, 40, 41);
  await replicas.stopOne(0);
  for (const path of paths) rmSync(path);
  expect((await verifyDirectory(directory)).damage).toHaveLength(2);
  for (const _attempt of [1, 2]) await expect(replicas.startOne(0)).rejects.toThrow("its mirror are both lost");
});

const mark = (replicas: LocalReplicas, id: number, acceptsLoss: boolean) =>
  markRestored(readReplicaConfiguration(replicas.cluster.replicaFiles.get(id)!), (after) => restoreAfter(after, {}), {
    acceptsLoss,
  });

it("a directory that is marked as restored still repairs the end of its log, and its JSON files", async () => {
  await using replicas = await startReplicas();
  await fill(replicas);
  await replicas.stopOne(2);
  const content = await fill(replicas, 40, 44);
  await stopAll(replicas);
  cutAt(segmentOf(replicas, 0), "value 42");
  truncateSync(join(directoryOf(replicas, 0), "replica.json"), 20);
  for (const id of [0, 1, 2]) await mark(replicas, id, false);
  await startAll(replicas, [0, 2]);
  await sleep(8 * electionTimeoutMs);
  expect(hasLeader(replicas)).toBe(false);
  await replicas.startOne(1);
  await untilWhole(replicas);
  await expectContent(replicas, content);
});

it.each([
  ["the end of its log", (replicas: LocalReplicas) => cutAt(segmentOf(replicas, 0), "value 39")],
  [
    "its superblock",
    (replicas: LocalReplicas) => {
      for (const name of superblockNames) rmSync(join(directoryOf(replicas, 0), name));
    },
  ],
])("a single replica that has lost %s starts only after a recovery", async (_what, damage) => {
  await using replicas = await startReplicas({ replicas: 1 });
  await fill(replicas);
  await replicas.stopOne(0);
  damage(replicas);
  const marked = mark(replicas, 0, false);
  await expect(marked.then(() => replicas.startOne(0))).rejects.toMatchObject({ code: "LOG_CORRUPT" });
  await mark(replicas, 0, true);
  await replicas.startOne(0);
  await using kv = await connect(replicas);
  expect(await kv.get("key 38")).not.toBeNull();
});

it.each([
  ["a torn write", tear],
  ["a lost log", (replicas: LocalReplicas, id: number) => rmSync(segmentOf(replicas, id))],
])("a cluster is founded although a replica had %s while it waited for the others", async (_name, damage) => {
  await using replicas = await startReplicas({ only: [0] });
  await replicas.stopOne(0);
  damage(replicas, 0);
  await startAll(replicas);
  await untilWhole(replicas);
  await expectContent(replicas, await fill(replicas));
});
