import { readdirSync, readFileSync, rmSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { flipAt } from "../e2e/damage/damaged-cluster.ts";
import { eventually } from "../e2e/processes/replica-processes.ts";
import { Load } from "./load.ts";
import { MixedCluster } from "./mixed-cluster.ts";

const cutLog = (directory: string): void => {
  const path = join(directory, "log", readdirSync(join(directory, "log")).at(-1)!);
  truncateSync(path, readFileSync(path).lastIndexOf("load/current/000005"));
};

const flipBit = (directory: string): void => void flipAt(join(directory, "log"), "load/current/000005");

it.each([
  ["a cut log", "0.3.0", cutLog],
  ["a flipped bit in its log", "0.3.0", flipBit],
  ["a cut log", "0.4.0", cutLog],
  ["a flipped bit in its log", "0.5.0", flipBit],
] as const)("an upgraded replica with %s is repaired by replicas of %s", async (_name, release, damage) => {
  await using cluster = await MixedCluster.of(release, "key-value");
  await Promise.all([cluster.start(0, "current"), cluster.start(1, "released"), cluster.start(2, "released")]);
  await using load = await Load.start(cluster);
  await load.makeLeader(1);
  await load.awaitProgress();
  await load.awaitProgress();
  await cluster.stop(0, "SIGKILL");
  damage(join(cluster.cluster.directory, "replica-0"));
  await cluster.start(0, "current");
  await eventually("the repair", () => cluster.outputOf(0).includes("the repair is complete"));
  await load.makeLeader(0);
  // Its directory is one that the release accepts again.
  await cluster.stop(0);
  await cluster.start(0, "released");
  await load.makeLeader(0);
  await load.awaitProgress();
  const { acknowledged, found } = await load.end();
  const all = { keys: acknowledged, changes: acknowledged.length };
  expect(found).toEqual([all, all]);
});

it("two upgraded replicas with damaged files keep a leader of 0.3.0 writing, and are repaired after its upgrade", async () => {
  await using cluster = await MixedCluster.of("0.3.0", "key-value");
  await Promise.all([cluster.start(0, "current"), cluster.start(1, "current"), cluster.start(2, "released")]);
  await using load = await Load.start(cluster);
  await load.makeLeader(2);
  await load.awaitProgress();
  for (const id of [0, 1]) {
    const files = join(cluster.cluster.directory, `replica-${id}`, "files");
    await eventually("a checkpoint", () => readdirSync(files).length > 0);
    await cluster.stop(id);
    rmSync(files, { recursive: true });
    await cluster.start(id, "current");
    await eventually("the finding", () => cluster.outputOf(id).includes("has damaged files"));
    await load.awaitProgress();
  }
  await cluster.stop(2);
  await cluster.start(2, "current");
  for (const id of [0, 1])
    await eventually("the repair", () => cluster.outputOf(id).includes("the repair is complete"));
  await load.awaitProgress();
  const { acknowledged, found } = await load.end();
  const all = { keys: acknowledged, changes: acknowledged.length };
  expect(found).toEqual([all, all]);
});

it("release 0.3.0 refuses a directory whose repair has not finished", async () => {
  await using cluster = await MixedCluster.of("0.3.0", "key-value");
  await cluster.start(0, "current");
  await cluster.stop(0);
  rmSync(join(cluster.cluster.directory, "replica-0", "log"), { recursive: true });
  await cluster.start(0, "current");
  await cluster.stop(0);
  await expect(cluster.start(0, "released")).rejects.toThrow(/an unfinished repair/);
});
