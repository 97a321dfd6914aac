import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, onTestFinished, vi } from "vitest";
import type { ReplicaStatus } from "../../../../replication/index.ts";
import { LocalReplica } from "./local-replica.ts";

it("waits for the leader of a new term, but only once if none comes", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  let status = { term: 1, leader: null } as ReplicaStatus;
  const replica = new LocalReplica("test", 0, () => status);
  const waits = () => Promise.race([replica.awaitLeader().then(() => false), sleep(0, true)]);
  expect(await waits()).toBe(true);
  vi.advanceTimersByTime(2_000);
  await replica.awaitLeader();
  expect([replica.hasLeader, await waits()]).toEqual([false, false]);
  status = { ...status, term: 2 };
  expect([replica.hasLeader, await waits()]).toEqual([false, true]);
  status = { ...status, leader: 1 };
  await replica.awaitLeader();
  expect(replica.hasLeader).toBe(true);
});
