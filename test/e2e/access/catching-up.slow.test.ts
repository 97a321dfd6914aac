import { expect, it } from "vitest";
import { DiskFullError, nodeFiles } from "../../../src/service/host/index.ts";
import { fillingFiles } from "../../chaos/harness/filling-files.ts";
import { SecuredCluster } from "./secured-cluster.ts";

it("a revoked right stays revoked while a follower restores a large state, after its disk was full", async () => {
  await using cluster = await SecuredCluster.start();
  const { local } = cluster;
  const id = await cluster.withRole("follower");
  const disk = fillingFiles(nodeFiles, DiskFullError);
  await local.stopOne(id);
  await local.startOne(id, { storage: { files: disk.files, segmentBytes: 256 * 1024 } });
  await using client = await cluster.client("root", { timeoutMs: 60_000 });
  await client.put("app/key", "old value");
  using raw = await cluster.raw("reader", id);
  const isServed = async (): Promise<boolean> =>
    JSON.stringify(await raw.query({ key: "app/key" }, "serializable")).includes("value");
  await expect.poll(isServed).toBe(true);
  disk.setSpace("full");
  for (let count = 0; count < 120; count++) await client.put(`more/${count}`, new Uint8Array(100_000));
  for (let from = 0; from < 300_000; from += 1_000)
    await Promise.all(Array.from({ length: 1_000 }, (_, at) => client.put(`k/${from + at}`, "v")));
  await cluster.change({ kind: "revoke role", user: "reader", role: "reads" });
  const status = () => local.servers.get(id)!.status();
  expect(status().behindForSpace).toBe(true);
  const { commit } = local.servers.get(await cluster.withRole("leader"))!.status();
  disk.setSpace("enough");
  while (status().applied < commit) expect(await isServed()).toBe(false);
  await expect.poll(() => status().catchesUp).toBeUndefined();
});
