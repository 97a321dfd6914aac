import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { expectEnded, holdAndWatch } from "../e2e/service/holder.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { previousRelease, releasedFile } from "./release.ts";

it("a client of the previous release keeps working after its cluster is lost and a backup is imported into a new one", async () => {
  await using mixed = await MixedCluster.of(previousRelease, "key-value");
  await mixed.startAll("previous");
  await using kv = await mixed.client("previous");
  const holder = await holdAndWatch(kv, "other job");
  for (const id of [0, 1, 2]) {
    await mixed.stop(id, "SIGKILL");
    rmSync(join(mixed.cluster.directory, `replica-${id}`), { recursive: true });
  }
  await mixed.startAll("current");
  await mixed.json("current", "kv", "import", releasedFile("0.2.0", "backup.jsonl"));
  // If its watch reaches the new cluster before the import, it is ahead of the store.
  await expectEnded(holder, /^COMPACTED|^KEY_VALUE future revision$/);
  expect(await kv.compareAndSet("colour", "blue", "red")).toBe(true);
});
