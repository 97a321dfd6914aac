import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { quorateHere } from "../e2e/cli/command.ts";
import { expectEnded, holdAndWatch } from "../e2e/service/holder.ts";
import { MixedCluster } from "./mixed-cluster.ts";

const restoreAll = async (mixed: MixedCluster, file: string): Promise<void> => {
  const { directory } = mixed.cluster;
  for (const id of [0, 1, 2]) {
    await mixed.stop(id, "SIGKILL");
    rmSync(join(directory, `replica-${id}`), { recursive: true });
  }
  expect(await quorateHere(["snapshot", "restore", file, "--data", directory])).toMatchObject({ status: 0 });
};

it.each(["0.1.0", "0.2.0"] as const)(
  "a store of %s is saved, and restored for a client that keeps running",
  async (release) => {
    await using mixed = await MixedCluster.of(release, "key-value");
    await mixed.startAll("current");
    const file = join(mixed.cluster.directory, "saved");
    await using kv = await mixed.client("previous");
    const holder = await holdAndWatch(kv, "other job");
    const before = await kv.list("key/");
    await mixed.json("current", "snapshot", "save", file, "--timeout", "60");
    await restoreAll(mixed, file);
    await mixed.startAll("current");
    await expectEnded(holder);
    expect(await kv.list("key/")).toEqual(before);
  },
);

it("a custom state machine without slicing has the same hash after a restore", async () => {
  await using mixed = await MixedCluster.of("0.1.0", "bank");
  await mixed.startAll("current");
  const file = join(mixed.cluster.directory, "saved");
  const hashAfterSave = async (): Promise<unknown> => {
    const { member } = (await mixed.json("current", "snapshot", "save", file, "--timeout", "60")) as { member: number };
    const { replicas } = (await mixed.json("current", "status")) as { replicas: { id: number; stateHash: unknown }[] };
    return replicas.find(({ id }) => id === member)!.stateHash;
  };
  const before = await hashAfterSave();
  await restoreAll(mixed, file);
  await mixed.startAll("current");
  expect(before).toBeTruthy();
  expect(await hashAfterSave()).toBe(before);
});
