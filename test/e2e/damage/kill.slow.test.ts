import { readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { contentOffset, superblockNames } from "../../../src/service/host/repair/superblock-format.ts";
import type { LocalReplicas } from "../service/local-replicas.ts";
import {
  directoryOf,
  expectContent,
  fill,
  forgetBoot,
  imageOf,
  putBack,
  segmentOf,
  startAll,
  startReplicas,
  stopAll,
  syncedEndOf,
  tearWrite,
  untilWhole,
} from "./damaged-cluster.ts";

const hasBootId = process.platform === "linux";

it("two replicas of three elect a leader although kills have torn the last write of both", async () => {
  await using replicas = await startReplicas();
  const content = await fill(replicas);
  await stopAll(replicas);
  for (const id of [0, 1]) tearWrite(replicas, id);
  await startAll(replicas, hasBootId ? [0, 1] : [0, 1, 2]);
  await untilWhole(replicas);
  await expectContent(replicas, content);
});

type Tear = (replicas: LocalReplicas, directory: string) => unknown;

const doubtfulTears: readonly (readonly [string, Tear])[] = [
  [
    "a power loss",
    (replicas) => {
      tearWrite(replicas, 0);
      forgetBoot(replicas, 0);
    },
  ],
  [
    "a power loss, and a kill after the next start",
    async (replicas) => {
      tearWrite(replicas, 0);
      forgetBoot(replicas, 0);
      await replicas.startOne(0);
      await replicas.stopOne(0);
      tearWrite(replicas, 0);
    },
  ],
  [
    "a copy of the directory",
    (replicas, directory) => {
      tearWrite(replicas, 0);
      putBack(directory, imageOf(directory));
    },
  ],
  [
    "the loss of one file of the superblock",
    (replicas, directory) => {
      tearWrite(replicas, 0);
      rmSync(join(directory, "superblock.mirror"));
    },
  ],
  [
    "writes that the superblock has missed",
    async (replicas, directory) => {
      const position = readFileSync(join(directory, "superblock")).subarray(0, contentOffset);
      await replicas.startOne(0);
      await replicas.stopOne(0);
      tearWrite(replicas, 0);
      for (const name of superblockNames) writeFileSync(join(directory, name), position, { flag: "r+" });
    },
  ],
  [
    "a cut through that write",
    (replicas) => {
      tearWrite(replicas, 0);
      truncateSync(segmentOf(replicas, 0), syncedEndOf(replicas, 0) + 100);
    },
  ],
];

it.each(doubtfulTears)("an unreadable last write makes the vote doubtful after %s", async (_name, tear) => {
  await using replicas = await startReplicas();
  await untilWhole(replicas);
  await stopAll(replicas);
  await tear(replicas, directoryOf(replicas, 0));
  expect((await replicas.startOne(0)).status().repair).toBe("last write");
});
