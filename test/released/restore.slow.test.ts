import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { expectEnded, holdAndWatch } from "../e2e/service/holder.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releasedFile } from "./release.ts";

it("a 0.2.0 client keeps working after its cluster is lost and a backup is imported into a new one", async () => {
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
  // If its watch reaches the new cluster before the import, it is ahead of the store.
  await expectEnded(holder, /^COMPACTED|^KEY_VALUE future revision$/);
  expect(await kv.compareAndSet("colour", "blue", "red")).toBe(true);
});

it("kv import --restore ends sessions whose ids were issued twice after a 0.2.0 log was rolled back", async () => {
  await using mixed = await MixedCluster.of("0.2.0", "key-value");
  const { directory } = mixed.cluster;
  cpSync(directory, `${directory}.copy`, { recursive: true });
  const clients = [];
  for (const build of ["released", "current"] as const) {
    // While the third replica is down, the current build also derives session ids from the log.
    await Promise.all([0, 1].map((id) => mixed.start(id, build)));
    for (let count = 0; count < 8; count++) {
      const kv = await mixed.client("current");
      onTestFinished(() => kv.close());
      await kv.put("first", "");
      clients.push(kv);
    }
    if (build === "current") break;
    await Promise.all([0, 1].map((id) => mixed.stop(id)));
    rmSync(directory, { recursive: true });
    cpSync(`${directory}.copy`, directory, { recursive: true });
  }
  await mixed.json("current", "kv", "import", releasedFile("0.2.0", "backup.jsonl"), "--overwrite", "--restore");
  // On a slow machine, a put can be retried in its lost session and fail with an unknown outcome.
  for (const [at, kv] of clients.entries()) await kv.put(`own/${at}`, "").catch(() => kv.put(`own/${at}`, ""));
  expect(await clients[0]!.list("own/")).toHaveLength(16);
});

it("kv import --restore writes nothing while a replica runs 0.2.0", async () => {
  await using mixed = await MixedCluster.of("0.2.0", "key-value");
  await Promise.all([mixed.start(0, "released"), mixed.start(1, "current")]);
  const args = ["kv", "import", releasedFile("0.2.0", "backup.jsonl"), "--overwrite", "--restore", "--timeout", "120"];
  await expect(mixed.json("current", ...args)).rejects.toThrow(/cannot be raised/);
  await using kv = await mixed.client("current");
  expect((await kv.range("colour")).revision).toBe(309);
});
