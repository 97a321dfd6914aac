import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { NodeId } from "../../src/model/index.ts";
import { needFeatures } from "../../src/service/host/directory/directory-identity.ts";
import { nodeFiles } from "../../src/service/host/files/node-files.ts";
import { eventually } from "../e2e/processes/replica-processes.ts";
import { MixedCluster } from "./mixed-cluster.ts";

it("a 0.1.0 replica is refused with an explanation once the log uses newer features", async () => {
  await using cluster = await MixedCluster.of("0.1.0", "key-value");
  const directoryOf = (id: NodeId): string => join(cluster.cluster.directory, `replica-${id}`);
  // Simulate that replicas 0 and 1 stored an entry unknown to 0.1.0 while replica 2 was down.
  for (const id of [0, 1]) {
    const identity = JSON.parse(readFileSync(join(directoryOf(id), "replica.json"), "utf8"));
    await needFeatures(nodeFiles, directoryOf(id), identity, ["features"]);
  }
  await expect(cluster.start(0, "released")).rejects.toThrow(
    /format 3, this version knows 2: start the version that wrote it, or a newer one/,
  );
  await Promise.all([0, 1].map((id) => cluster.start(id, "current")));
  await cluster.start(2, "released");
  const sentence = /member 2 runs an older release, which cannot read the log/;
  await eventually(
    "replica 2 is told why",
    () => sentence.test(cluster.outputOf(2)) && sentence.test(cluster.outputOf(0)),
  );
  await cluster.stop(2);
  await cluster.start(2, "current");
});
