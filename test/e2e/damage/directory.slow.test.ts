import {
  chownSync,
  closeSync,
  ftruncateSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { DiskFullError, nodeFiles } from "../../../src/service/host/index.ts";
import { verifyDirectory } from "../../../src/service/server/replica/verify-directory.ts";
import { filesWith } from "../../support/files-with.ts";
import { quorateHere } from "../cli/command.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "../service/local-replicas.ts";
import {
  directoryOf,
  expectContent,
  fill,
  forgetBoot,
  segmentOf,
  startReplicas,
  stopAll,
  tearWrite,
} from "./damaged-cluster.ts";

const sparesOf = (replicas: LocalReplicas): readonly string[] => {
  const folder = join(directoryOf(replicas, 0), "reserve");
  return readdirSync(folder).map((name) => join(folder, name));
};

/** Turns the zeros at the end of a file into a hole, as `cp --sparse=always` does. */
const makeSparse = (path: string): void => {
  const [bytes, file] = [readFileSync(path), openSync(path, "r+")];
  ftruncateSync(file, bytes.findLastIndex((byte) => byte !== 0) + 1);
  ftruncateSync(file, bytes.length);
  closeSync(file);
};

const hasHoles = (path: string): boolean => statSync(path).blocks * 512 < statSync(path).size;

const stopAndMakeSparse = async (replicas: LocalReplicas): Promise<readonly string[]> => {
  await eventually("the reserve", () => sparesOf(replicas).length >= 4);
  await stopAll(replicas);
  const paths = [segmentOf(replicas, 0), ...sparesOf(replicas)];
  for (const path of paths) makeSparse(path);
  expect(paths.slice(0, 2).map(hasHoles)).toEqual([true, true]);
  return paths;
};

it("a start allocates the holes that a sparse copy has left in the reserve and in the log", async () => {
  await using replicas = await startReplicas({ replicas: 1 });
  const content = await fill(replicas);
  const paths = await stopAndMakeSparse(replicas);
  await replicas.startOne(0);
  expect(paths.filter(hasHoles)).toEqual([]);
  await expectContent(replicas, content);
});

it("holes that the disk has no room for don't count as space", async () => {
  await using replicas = await startReplicas({ replicas: 1 });
  const content = await fill(replicas);
  const paths = await stopAndMakeSparse(replicas);
  const files = filesWith(nodeFiles, () => ({ reserve: () => Promise.reject(new DiskFullError("no space")) }));
  await replicas.startOne(0, { storage: { files } });
  await expectContent(replicas, content);
  await stopAll(replicas);
  expect([paths[0]!, ...sparesOf(replicas)].filter(hasHoles)).toEqual([]);
});

it("verifying a directory changes nothing in it, not even the lock of a killed replica", async () => {
  await using replicas = await startReplicas({ replicas: 1, storage: { segmentBytes: 2_048 } });
  await fill(replicas);
  const directory = directoryOf(replicas, 0);
  await expect(verifyDirectory(directory)).rejects.toMatchObject({ code: "DIRECTORY_LOCKED" });
  await stopAll(replicas);
  writeFileSync(join(directory, "lock-000000000000.socket"), "");
  const changeTimes = () =>
    [".", ...readdirSync(directory, { recursive: true, encoding: "utf8" })].map((name) => [
      name,
      statSync(join(directory, name), { bigint: true }).ctimeNs,
    ]);
  const before = changeTimes();
  using open = vi.spyOn(nodeFiles, "open");
  expect((await verifyDirectory(directory)).damage).toEqual([]);
  expect(open).not.toHaveBeenCalled();
  expect(changeTimes()).toEqual(before);
});

it("verifying names each damaged small file, and says that it can't judge a torn write after a power loss", async () => {
  await using replicas = await startReplicas({ replicas: 1 });
  await fill(replicas);
  await stopAll(replicas);
  const directory = directoryOf(replicas, 0);
  tearWrite(replicas, 0);
  forgetBoot(replicas, 0);
  expect(await verifyDirectory(directory)).toMatchObject({
    damage: [],
    unverified: expect.arrayContaining([expect.stringContaining("the last write")]),
  });
  const paths = ["superblock.mirror", "replica.json"].map((name) => join(directory, name));
  for (const path of paths) writeFileSync(path, "");
  expect((await verifyDirectory(directory)).damage).toEqual(paths.map((path) => `${path} is damaged or missing`));
});

it("recover, mark-restored and a restore leave the files to the replica's user, even if root runs them", async () => {
  await using replicas = await LocalReplicas.start({ replicas: 1 });
  const directory = directoryOf(replicas, 0);
  const saved = join(replicas.cluster.directory, "saved");
  await quorateHere(["snapshot", "save", saved, "--data", replicas.cluster.directory]);
  await stopAll(replicas);
  const paths = () =>
    [".", ...readdirSync(directory, { recursive: true, encoding: "utf8" })].map((name) => join(directory, name));
  // Only root can give a file away. For any other user, nothing may change.
  const owner = process.geteuid?.() === 0 ? 4_242 : statSync(directory).uid;
  const ownersAfter = async (...words: string[]): Promise<number[]> => {
    if (owner === 4_242) for (const path of paths()) chownSync(path, owner, owner);
    expect(await quorateHere([...words, "--config", replicas.cluster.replicaFiles.get(0)!])).toMatchObject({
      status: 0,
    });
    return [...new Set(paths().map((path) => statSync(path).uid))];
  };
  expect([await ownersAfter("mark-restored"), await ownersAfter("recover")]).toEqual([[owner], [owner]]);
  for (const name of readdirSync(directory)) rmSync(join(directory, name), { recursive: true });
  expect(await ownersAfter("snapshot", "restore", saved)).toEqual([owner]);
});
