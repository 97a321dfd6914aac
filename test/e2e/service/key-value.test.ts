import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { NodeId } from "../../../src/model/index.ts";
import {
  compare,
  type Entry,
  KeyValueClient,
  leaderIn,
  op,
  type ReadOptions,
} from "../../../src/service/client/index.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

const givingUp = (): { readonly signal: AbortSignal; readonly abort: () => void } => {
  const controller = new AbortController();
  return { signal: controller.signal, abort: () => controller.abort() };
};

/** Changes a replica's quota as an operator would: edits its config file and restarts it. */
const setQuota = async (replicas: LocalReplicas, id: NodeId, quotaBytes: number): Promise<void> => {
  const file = replicas.cluster.replicaFiles.get(id)!;
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), quotaBytes }));
  await replicas.stopOne(id);
  await replicas.startOne(id);
};

const lead = async ({ connection }: KeyValueClient, id: NodeId): Promise<void> => {
  const leader = async () => leaderIn([...(await connection.status()).values()])?.member;
  await eventually("somebody leads", async () => (await leader()) !== undefined);
  const isLeading = async (): Promise<boolean> => {
    if ((await leader()) === id) return true;
    // The transfer times out if the target has just started and is still catching up.
    await connection.transferLeadership(id).catch(({ code }) => expect(code).toBe("OPERATOR"));
    return false;
  };
  await eventually(`replica ${id} leads`, isLeading);
};

describe("a replicated key-value store on sockets and disks", () => {
  it("serves puts and reads while a replica stops and restarts", async () => {
    await using replicas = await LocalReplicas.start();
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
    const revision = await client.put("a", "1");
    expect(await client.put("b", new Uint8Array([0, 255]))).toBe(revision + 1);
    expect((await client.get("b"))?.value).toEqual(new Uint8Array([0, 255]));
    await replicas.stopOne(0);
    expect(await client.compareAndSet("a", "1", "2")).toBe(true);
    expect(await client.compareAndSet("a", "1", "3")).toBe(false);
    await replicas.startOne(0);
    expect(Buffer.from((await client.get("a"))!.value).toString()).toBe("2");
    expect((await client.list("")).length).toBe(2);
    expect(await client.delete("a")).toBe(true);
    expect(await client.get("a")).toBeNull();

    // The client has no session yet when it is aborted, so none of these calls is sent.
    const { signal, abort } = givingUp();
    const leaver = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile, signal });
    const open = [leaver.put("c", "1"), leaver.get("c")].map((call) => call.catch((error) => error));
    abort();
    open.push(leaver.put("d", "1").catch((error) => error));
    expect(await Promise.all(open)).toMatchObject(
      ["no", "no", "no"].map((happened) => ({ code: "CLIENT_CLOSED", happened })),
    );
    expect(await client.get("d")).toBeNull();
    expect(replicas.failures).toEqual([]);
  });

  it("lists all keys of a range that spans several parts", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1 });
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
    const count = 2_500;
    await Promise.all(Array.from({ length: count }, (_, at) => client.put(`key/${at}`, String(at))));
    const entries = await client.list("key/");
    expect(new Set(entries.map(({ key }) => String(Buffer.from(key)))).size).toBe(count);
  });

  it("applies each option of a read, and each kind of condition", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1 });
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
    // These are the revisions 2 to 7.
    for (const [key, value] of ["b0", "c0", "a0", "c1", "b0", "b2"]) await client.put(key!, value!);
    const textOf = (entries: readonly Entry[]) =>
      entries.map(({ key, value }) => `${Buffer.from(key)}${Buffer.from(value)}`).join(" ");
    for (const [options, expected] of [
      [{}, "a0 b2 c1"],
      [{ descending: true }, "c1 b2 a0"],
      [{ sortBy: "create" }, "b2 c1 a0"],
      [{ sortBy: "mod" }, "a0 c1 b2"],
      [{ keysOnly: true }, "a b c"],
      [{ countOnly: true }, ""],
      [{ modRevisionMin: 5 }, "b2 c1"],
      [{ modRevisionMax: 5 }, "a0 c1"],
      [{ createRevisionMin: 3 }, "a0 c1"],
      [{ createRevisionMax: 3 }, "b2 c1"],
    ] satisfies [ReadOptions, string][])
      expect([options, textOf((await client.range({ prefix: "" }, options)).entries)]).toEqual([options, expected]);
    expect(await client.range({ from: "b" }, { limit: 1 })).toMatchObject({ count: 2, more: true, revision: 7 });
    expect(textOf((await client.range({ from: "a", to: "c" })).entries)).toBe("a0 b2");
    expect((await client.range({ from: "a", to: "" })).count).toBe(0);
    expect(textOf(await client.list("", { limit: 2, keysOnly: true }))).toBe("a b");
    const conditions = [
      compare.version("b", "=", 3),
      compare.createRevision("b", "=", 2),
      compare.modRevision("b", "=", 7),
    ];
    const transaction = client.transaction().if(...conditions, compare.exists("a"), compare.missing("d"));
    expect(await transaction.andThen(op.get("b"), op.get("d"), op.delete({ from: "b" })).commit()).toMatchObject({
      succeeded: true,
      revision: 8,
      results: [{ createRevision: 2, modRevision: 7, version: 3 }, null, 2],
    });
    expect(await client.deleteRange("a")).toEqual({ deleted: 1, revision: 9 });
  });

  it("applies the leader's quota on all replicas, even if their config files differ", async () => {
    await using replicas = await LocalReplicas.start();
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
    const quotas = [1_000, 2_000, 100_000];
    for (const [id, quotaBytes] of quotas.entries()) await setQuota(replicas, id, quotaBytes);
    const why = (key: string): Promise<string> =>
      client.put(key, "x".repeat(500)).then(
        () => "",
        (error) => error.why,
      );
    await lead(client, 0);
    expect([await why("a"), await why("b")]).toEqual(["", "no space"]);
    await lead(client, 1);
    expect([await why("b"), await why("c"), await why("d")]).toEqual(["", "", "no space"]);
    await lead(client, 2);
    expect([await why("d"), await why("e")]).toEqual(["", ""]);
    await lead(client, 0);
    expect([await why("f"), await client.delete("a")]).toEqual(["no space", true]);

    // This replica replays a log that far exceeds its own quota, and must still reach the same state.
    await setQuota(replicas, 2, 10);
    await eventually("all stand at one index", async () => {
      const reports = [...(await client.connection.status()).values()];
      if (new Set(reports.map((report) => report?.hashedAt)).size > 1) return false;
      expect(new Set(reports.map((report) => report?.stateHash)).size).toBe(1);
      return true;
    });
    expect(replicas.failures).toEqual([]);
  });
});
