import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { promisify } from "node:util";
import { replicate } from "quorate";
import { testCluster } from "quorate/testing";
import { describe, expect, expectTypeOf, it } from "vitest";
import { executedByAll } from "../../support/executed.ts";
import { until } from "../../support/until.ts";

const counter = (version: number, factor = 1) =>
  replicate(
    executedByAll({
      name: "counter",
      version,
      init: () => ({ count: 0 }),
      apply(state, by: number) {
        state.count += factor * by;
        return state.count;
      },
      query: ({ count }, _query: null) => count,
    }),
    { hashEvery: 4 },
  );

describe("a test cluster", () => {
  it.each([1, 3, 5])(
    "a test cluster of %i replicas serves the key-value store, and leaves no files",
    async (replicas) => {
      await using cluster = await testCluster({ replicas });
      expect(cluster.ids).toEqual([0, 1, 2, 3, 4].slice(0, replicas));
      await cluster.client.put("a", "1");
      expect((await cluster.client.get("a"))?.version).toBe(1);
      await cluster.close();
      expect(existsSync(cluster.file)).toBe(false);
    },
  );

  it("gives each replica its own copy of a constant that init returns", async () => {
    const empty = { count: 0 };
    await using cluster = await testCluster(replicate({ ...counter(1).machine, init: () => empty }));
    for (let count = 1; count <= 5; count++) expect(await cluster.client.execute(1)).toBe(count);
    expect(empty.count).toBe(0);
  });

  it.each(["stop", "pause", "cut"] as const)(
    "elects another leader after a %s, and the old leader catches up",
    async (fault) => {
      await using cluster = await testCluster(counter(1));
      await cluster.client.execute(1);
      const old = await cluster.leader();
      await cluster[fault](old);
      expect(cluster.status(old) === null).toBe(fault !== "cut");
      expect(await cluster.leader()).not.toBe(old);
      expect(await cluster.client.execute(1)).toBe(2);
      await cluster.heal();
      await expect.poll(() => new Set(cluster.ids.map((id) => cluster.status(id)?.stateHash)).size).toBe(1);
    },
  );

  it("stops the timers of a paused leader, which wakes up in its old term", async () => {
    await using cluster = await testCluster({ electionTimeoutMs: 100 });
    const old = await cluster.leader();
    const { term } = cluster.status(old)!;
    cluster.pause(old);
    await cluster.leader();
    await new Promise((resolve) => setTimeout(resolve, 300));
    cluster.resume(old);
    expect(cluster.status(old)).toMatchObject({ role: "leader", term });
  });

  it("acknowledges nothing while the disks of a majority stall", async () => {
    await using cluster = await testCluster();
    const impatient = await cluster.connect({ timeoutMs: 200 });
    for (const id of [1, 2]) cluster.slowDisk(id, Number.POSITIVE_INFINITY);
    await expect(impatient.put("a", "1")).rejects.toMatchObject({ why: "timeout" });
    cluster.slowDisk(1, 5);
    expect(await cluster.client.put("a", "2")).toBeGreaterThan(0);
  });

  it("cuts a replica off only from the given replicas", async () => {
    await using cluster = await testCluster(counter(1));
    const leader = await cluster.leader();
    const [lonely, other] = cluster.ids.filter((id) => id !== leader);
    cluster.cut(leader, [lonely!]);
    cluster.cut(lonely!, [other!]);
    expect(await cluster.client.execute(1)).toBe(1);
    await expect.poll(() => cluster.status(other!)!.stateHash !== cluster.status(lonely!)!.stateHash).toBe(true);
  });

  it("cuts one client off while another one is served", async () => {
    await using cluster = await testCluster();
    const lonely = await cluster.connect({ timeoutMs: 200 });
    cluster.cut(lonely);
    await cluster.client.put("a", "1");
    await expect(lonely.get("a")).rejects.toMatchObject({ why: "timeout" });
    await cluster.heal();
    await expect.poll(() => lonely.get("a")).not.toBeNull();
  });

  it("restarts a custom state machine from snapshots with a newer version, and refuses a downgrade", async () => {
    await using cluster = await testCluster(counter(1), { snapshotEvery: 10 });
    expectTypeOf(cluster.client.execute).parameter(0).toEqualTypeOf<number>();
    for (let at = 0; at < 50; at++) await cluster.client.execute(1);
    await Promise.all(cluster.ids.map((id) => cluster.restart(id, counter(2))));
    expect(await cluster.client.query(null)).toBe(50);
    for (let at = 0; at < 25; at++) await cluster.client.execute(1);
    await expect.poll(() => cluster.status(0)?.snapshot).toBeGreaterThan(60);
    await expect(cluster.restart(0, counter(1))).rejects.toMatchObject({ code: "SNAPSHOT_VERSION" });
  });

  it("fails the test in which replicas diverged", async () => {
    const cluster = await testCluster(counter(1));
    await cluster.restart(1, counter(1, 2));
    await until(async () => {
      await cluster.client.execute(1);
      return cluster.ids.some((id) => cluster.status(id)!.divergedAt !== null);
    });
    await expect(cluster.close()).rejects.toThrow(/ALARM/);
  });

  it("is reachable from a child process, which also runs its own cluster under node:test and exits", async () => {
    await using cluster = await testCluster();
    const script = `import test from "node:test";
      import { KeyValueClient } from "quorate/client";
      import { testCluster } from "quorate/testing";
      test("both", async (t) => {
        const own = await testCluster();
        t.after(() => own.close());
        own.pause(0);
        const parent = await KeyValueClient.open({ cluster: process.argv[1] });
        await parent.put("child", "here");
        await parent.close();
      });`;
    await promisify(execFile)(process.execPath, ["--input-type=module", "-e", script, cluster.file]);
    expect(await cluster.client.get("child")).not.toBeNull();
  });

  it("a wrong argument gives an error that explains the mistake", async () => {
    await expect(testCluster({ replicas: 0 })).rejects.toThrow(/replicas must be a whole number from 1 to 9/);
    await using cluster = await testCluster();
    expect(() => cluster.slowDisk(0, -1)).toThrow(/milliseconds from 0/);
    expect(() => cluster.pause(3)).toThrow(/from 0 to 2/);
    expect(() => cluster.cut("other.json")).toThrow(/cluster\.file/);
    await cluster.close();
    await expect(cluster.restart(0)).rejects.toThrow(/is closed/);
  });
});
