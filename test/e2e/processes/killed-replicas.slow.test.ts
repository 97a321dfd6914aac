import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { KeyValueClient } from "../../../src/service/client/index.ts";
import { quorate, ReplicaProcesses, reportsAtOneIndex } from "./replica-processes.ts";

const writers = 8;

/** Puts unique keys until `isOver`, and returns the acknowledged ones. */
const putAll = async (client: KeyValueClient, writer: number, isOver: () => boolean): Promise<string[]> => {
  const acknowledged: string[] = [];
  for (let count = 0; !isOver(); count++) {
    const key = `${writer}/${count}`;
    await client.put(key, `value of ${key}`);
    acknowledged.push(key);
    // Throttle, so that a fast machine doesn't write more than the test can read back quickly.
    await sleep(3);
  }
  return acknowledged;
};

/** Flips a bit in the middle of the synced log. */
const damage = (directory: string): void => {
  const folder = join(directory, "log");
  const segment = join(folder, readdirSync(folder).find((name) => readFileSync(join(folder, name)).length > 4_096)!);
  const bytes = readFileSync(segment);
  const at = bytes.indexOf("value of 0/3");
  expect(at).toBeGreaterThan(0);
  bytes[at] = bytes[at]! ^ 1;
  writeFileSync(segment, bytes);
};

let processes: ReplicaProcesses;
beforeAll(async () => {
  processes = await ReplicaProcesses.start();
});
afterAll(() => processes[Symbol.asyncDispose]());

describe("replicas as processes", () => {
  it("replicas lose no acknowledged write when each is killed in turn under load, and converge to one state", async () => {
    await using client = await processes.client();
    let isOver = false;
    const written = Array.from({ length: writers }, (_, writer) => putAll(client, writer, () => isOver));
    for (const id of [0, 1, 2]) {
      await client.put("before", String(id));
      await processes.end(id);
      expect(Buffer.from((await client.get("before"))!.value).toString()).toBe(String(id));
      await processes.startOne(id);
    }
    isOver = true;
    const acknowledged = (await Promise.all(written)).flat();
    expect(acknowledged.length).toBeGreaterThan(100);
    const entries = await client.list("");
    const found = new Map(entries.map(({ key, value }) => [String(Buffer.from(key)), String(Buffer.from(value))]));
    expect(acknowledged.filter((key) => found.get(key) !== `value of ${key}`)).toEqual([]);
    const reports = await reportsAtOneIndex(client);
    expect(new Set(reports.map(({ stateHash }) => stateHash)).size).toBe(1);
  });

  it("replicas are shown as unreachable by `status` while paused", () => {
    const { directory } = processes.cluster;
    const paused = processes.pidOf(2);
    process.kill(paused, "SIGSTOP");
    try {
      const { replicas } = JSON.parse(quorate("status", "--json", "--data", directory).stdout);
      expect(replicas.map(({ pid }: { pid: number | null }) => pid !== null)).toEqual([true, true, false]);
    } finally {
      process.kill(paused, "SIGCONT");
    }
  });

  it("replicas refuse a data directory that is in use, or belongs to another member or cluster", async () => {
    const second = await processes.refusal(processes.fileOf(0));
    expect(second).toMatchObject({ code: 75 });
    expect(second.output).toContain(`is in use by process ${processes.pidOf(0)}`);
    const { directory } = processes.cluster;
    expect(JSON.parse(quorate("up", "--json", "--data", directory).output)).toMatchObject({ alreadyRunning: true });

    await processes.end(2, "SIGTERM");
    const file = processes.fileOf(2);
    const own = readFileSync(file, "utf8");
    processes.change(2, { directory: "replica-1" });
    const locked = await processes.refusal(file);
    expect(locked).toMatchObject({ code: 75 });
    expect(locked.output).toContain(`is in use by process ${processes.pidOf(1)}`);
    await processes.end(1, "SIGTERM");
    const foreign = await processes.refusal(file);
    expect(foreign).toMatchObject({ code: 64 });
    expect(foreign.output).toMatch(/member 1/);
    await processes.startOne(1);
    writeFileSync(file, own);
    processes.change(2, { cluster: "another", security: { kind: "open" } });
    const other = await processes.refusal(file);
    expect(other).toMatchObject({ code: 64 });
    expect(other.output).toMatch(/cluster "?test"?/);
    writeFileSync(file, own);
  });

  it("replicas refuse to start with a wiped directory, or if both the log and the superblock are damaged", async () => {
    const directory = join(processes.cluster.directory, "replica-2");
    damage(directory);
    for (const name of ["superblock", "superblock.mirror"]) rmSync(join(directory, name));
    const damaged = await processes.refusal(processes.fileOf(2));
    expect(damaged).toMatchObject({ code: 74 });
    expect(damaged.output).toMatch(/byte \d+/);
    expect(damaged.output).toContain("replace it");

    rmSync(directory, { recursive: true });
    const empty = await processes.refusal(processes.fileOf(2));
    expect(empty).toMatchObject({ code: 64 });
    expect(empty.output).toMatch(/replica 2 has a new data directory, .* but replica [01] knows it with another one/);
    await using client = await processes.client();
    expect(Buffer.from((await client.get("before"))!.value).toString()).toBe("2");
  });
});
