import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { needFeatures } from "../../src/service/host/directory/directory-identity.ts";
import { nodeFiles } from "../../src/service/host/files/node-files.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { previousRelease } from "./release.ts";

it("the previous release refuses a directory that needs a feature which it lacks", async () => {
  await using cluster = await MixedCluster.of(previousRelease, "key-value");
  const directory = join(cluster.cluster.directory, "replica-0");
  const identity = JSON.parse(readFileSync(join(directory, "replica.json"), "utf8"));
  await needFeatures(nodeFiles, directory, identity, ["a later feature"]);
  await expect(cluster.start(0, "previous")).rejects.toThrow(/a later feature/);
});
