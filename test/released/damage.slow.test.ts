import { readdirSync, readFileSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { flipAt } from "../e2e/damage/damaged-cluster.ts";
import { eventually } from "../e2e/processes/replica-processes.ts";
import { Load } from "./load.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { previousRelease } from "./release.ts";

const cutLog = (directory: string): void => {
  const path = join(directory, "log", readdirSync(join(directory, "log")).at(-1)!);
  truncateSync(path, readFileSync(path).lastIndexOf("load/current/000005"));
};

const flipBit = (directory: string): void => void flipAt(join(directory, "log"), "load/current/000005");

it.each([
  ["a cut log", cutLog],
  ["a flipped bit in its log", flipBit],
])("an upgraded replica with %s is repaired by replicas of the previous release", async (_name, damage) => {
  await using cluster = await MixedCluster.of(previousRelease, "key-value");
  await Promise.all([cluster.start(0, "current"), cluster.start(1, "previous"), cluster.start(2, "previous")]);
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
  await cluster.start(0, "previous");
  await load.makeLeader(0);
  await load.awaitProgress();
  const { acknowledged, found } = await load.end();
  const all = { keys: acknowledged, changes: acknowledged.length };
  expect(found).toEqual([all, all]);
});
