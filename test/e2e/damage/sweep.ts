/*
 * Every cut, removal and flipped bit in every file of a small directory. A cluster for each would take days. So each damaged
 * directory is first opened in memory, by the code that a start runs, and a cluster then runs once for each distinct result.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { fileName, storedLength } from "../../../src/model/files/checked-file.ts";
import { type DiskImage, hashPlain53, network, stack } from "../../../src/model/index.ts";
import { raft, type StoredSnapshot } from "../../../src/service/consensus/raft/index.ts";
import { filesOf } from "../../../src/service/consensus/raft/snapshot-files.ts";
import { MemoryFiles } from "../../../src/service/host/files/memory-files.ts";
import { blockFormat } from "../../../src/service/host/files/node-file-store.ts";
import type { NodeHostOptions } from "../../../src/service/host/index.ts";
import { GuardedDirectory } from "../../../src/service/host/repair/guarded-directory.ts";
import { verifyFile } from "../../../src/service/host/repair/verify-parts.ts";
import { verifyDirectory } from "../../../src/service/server/replica/verify-directory.ts";
import { eventually } from "../processes/replica-processes.ts";
import type { LocalReplicas } from "../service/local-replicas.ts";
import {
  connect,
  contentOf,
  type DirectoryImage,
  directoryOf,
  electionTimeoutMs,
  imageOf,
  leaderOf,
  putBack,
  startReplicas,
  stopAll,
  untilWhole,
} from "./damaged-cluster.ts";

const segmentBytes = 2_048;

interface Damage {
  readonly name: string;
  readonly what: string;
  readonly bytes: Uint8Array | null;
  readonly flippedAt?: number;
}

/** Which damages to try: those at every `stride`-th byte of each file, shifted by `offset`. */
export interface Sample {
  readonly stride: number;
  readonly offset: number;
  readonly clustersMax: number;
}

/** The last byte is always among them. */
const placesIn = (length: number, step: number, offset: number): readonly number[] =>
  Array.from({ length }, (_, back) => length - 1 - back).filter(
    (_, back) => back === 0 || back % step === offset % step,
  );

function* damagesOf(image: DirectoryImage, { stride, offset }: Sample): Generator<Damage> {
  for (const [name, bytes] of image) {
    yield { name, what: "removed", bytes: null };
    // The content of the reserve is never read.
    const step = name.startsWith("reserve") ? Math.ceil(bytes.length / 2) : stride;
    for (const at of placesIn(bytes.length, step, offset)) {
      yield { name, what: `cut at ${at}`, bytes: bytes.subarray(0, at) };
      for (let bit = step === 1 ? 0 : at % 8; bit < 8; bit += step === 1 ? 1 : 8)
        yield {
          name,
          what: `bit ${bit} of byte ${at} flipped`,
          flippedAt: at,
          bytes: bytes.with(at, bytes[at]! ^ (1 << bit)),
        };
    }
  }
}

const damaged = (image: DirectoryImage, { name, bytes }: Damage): DirectoryImage => {
  const result = new Map(image);
  if (bytes === null) result.delete(name);
  else result.set(name, bytes);
  return result;
};

const top = { name: "top", init: () => ({}), upon: {} };
const raftStack = stack(top, { log: stack(raft({ repairs: "always" }), { sessions: network() as never }) } as never);

/** The files of the checkpoint that the scan finds damaged. */
const damagedFilesOf = async (files: MemoryFiles, disk: DiskImage): Promise<readonly string[]> => {
  const saved = filesOf(disk.get("log")?.records.get("snapshot") as StoredSnapshot | undefined);
  const found: string[] = [];
  for (const { file, length, tailSum } of saved?.heads ?? []) {
    const name = fileName(saved!.folder, file);
    const extent = { name, path: join("d", "files", name), end: storedLength(length, 1_024), tailSum };
    try {
      for await (const _bytes of verifyFile(files.readPart.bind(files), blockFormat, extent));
    } catch {
      found.push(`${name} ${(files.contents.get(extent.path)?.bytes.length ?? 0) < extent.end ? "short" : "wrong"}`);
    }
  }
  return found;
};

/** What a start makes of a directory. */
const openInMemory = async (image: DirectoryImage, self: number) => {
  const files = new MemoryFiles();
  for (const [name, bytes] of image) files.contents.set(join("d", name), { bytes: bytes.slice() });
  const options = { directory: "d", cluster: "test", self, stack: raftStack } as unknown as NodeHostOptions;
  const guarded = await GuardedDirectory.open(options, files);
  const log = await guarded.logGuard.open({ files, segmentBytes, onDurable: () => {}, onFailure: () => {} });
  await log.abandon();
  await guarded.close();
  const { records, logs } = log.image.get("log")!;
  return {
    loss: records.get("loss") ?? null,
    promises: hashPlain53([records.get("termAndVote"), log.image.get("(host)")!.records, guarded.identity.directory]),
    data: hashPlain53([records.get("snapshot") ?? null, logs]),
    files: await damagedFilesOf(files, log.image),
  };
};

/** The leader and the victim have writes that the third replica lacks. The images are those of killed processes. */
const prepare = async (replicas: LocalReplicas) => {
  await using kv = await connect(replicas);
  const putMany = async (from: number, to: number): Promise<void> => {
    for (let key = from; key < to; key++) await kv.put(`key ${key % 20}`, `value ${key} `.repeat(8));
  };
  await putMany(0, 20);
  await untilWhole(replicas);
  await eventually("checkpoints", () => [...replicas.servers.values()].every((server) => server.status().snapshot > 0));
  const leader = await leaderOf(replicas);
  const [victim, lagging] = [(leader + 1) % 3, (leader + 2) % 3];
  await replicas.stopOne(lagging);
  await putMany(20, 34);
  const content = await contentOf(kv);
  await sleep(500);
  await kv.put("last", "write");
  const images = [0, 1, 2].map((id) => imageOf(directoryOf(replicas, id)));
  await stopAll(replicas);
  return { leader, victim, lagging, images, content: content.set("last", "write") };
};

type Prepared = Awaited<ReturnType<typeof prepare>>;

const runCluster = async (replicas: LocalReplicas, prepared: Prepared, damage: Damage): Promise<void> => {
  const { leader, victim, lagging, images, content } = prepared;
  const what = `${damage.name} ${damage.what}`;
  for (const [id, image] of images.entries())
    putBack(directoryOf(replicas, id), id === victim ? damaged(image, damage) : image);
  await Promise.all([replicas.startOne(victim), replicas.startOne(lagging)]);
  // Time for these two to elect a leader, which would overwrite the only other copy.
  await sleep(6 * electionTimeoutMs);
  await replicas.startOne(leader);
  const { flippedAt } = damage;
  const path = join(directoryOf(replicas, victim), damage.name);
  if (damage.name.startsWith("files") && flippedAt !== undefined)
    await eventually(
      `${what}: replaced`,
      () => !existsSync(path) || readFileSync(path)[flippedAt] !== damage.bytes![flippedAt],
    );
  await untilWhole(replicas, what);
  {
    await using kv = await connect(replicas);
    expect(await contentOf(kv), what).toEqual(content);
  }
  await stopAll(replicas);
  expect((await verifyDirectory(directoryOf(replicas, victim))).damage, what).toEqual([]);
};

/** Returns the number of damaged directories, and the kinds of results. */
export const sweep = async (sample: Sample) => {
  await using replicas = await startReplicas({ storage: { segmentBytes } });
  const prepared = await prepare(replicas);
  const image = prepared.images[prepared.victim]!;
  const whole = await openInMemory(image, prepared.victim);
  const results = new Map<string, Damage>();
  const kinds = new Map<string, Damage>();
  let count = 0;
  for (const damage of damagesOf(image, sample)) {
    const result = await openInMemory(damaged(image, damage), prepared.victim);
    const what = `${damage.name} ${damage.what}`;
    expect(result.promises, `${what}: the vote and the identity`).toBe(whole.promises);
    if (result.data !== whole.data) expect(result.loss, `${what}: the loss is known`).toBe("certain");
    const folder = damage.name.split("/")[0];
    results.set(JSON.stringify([folder, result]), damage);
    kinds.set([folder, result.loss, result.files[0]?.split(" ")[1]].filter(Boolean).join(" "), damage);
    count++;
  }
  const chosen = [...new Set([...kinds.values(), ...results.values()])].slice(0, sample.clustersMax);
  for (const damage of chosen) await runCluster(replicas, prepared, damage);
  return { count, clusters: chosen.length, kinds: [...kinds.keys()] };
};

export const expectedKinds = [
  "replica.json",
  "superblock",
  "superblock.mirror",
  "log certain",
  "log possible",
  "files short",
  "files wrong",
];
