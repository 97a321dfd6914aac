import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { expectEnded, holdAndWatch } from "../service/holder.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releasedFile } from "./release.ts";

it("a client of 0.2.0 runs through the loss of its cluster and an import into a new one", async () => {
  await using mixed = await MixedCluster.of("0.2.0", "key-value");
  await mixed.startAll("released");
  await using kv = await mixed.client("released");
  const holder = await holdAndWatch(kv, "other job");
  for (const id of [0, 1, 2]) {
    await mixed.stop(id, "SIGKILL");
    rmSync(join(mixed.cluster.directory, `replica-${id}`), { recursive: true });
  }
  await mixed.startAll("current");
  await mixed.json("current", "kv", "import", releasedFile("0.2.0", "backup.jsonl"));
  await expectEnded(holder);
  expect(await kv.compareAndSet("colour", "blue", "red")).toBe(true);
});
