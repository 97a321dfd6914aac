import { fork } from "node:child_process";
import { once } from "node:events";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { KeyValueClient } from "../../../src/service/client/index.ts";
import { leaderIn } from "../../../src/service/client/index.ts";
import { eventually, ReplicaProcesses, reportsAtOneIndex } from "./replica-processes.ts";

let processes: ReplicaProcesses;
let kv: KeyValueClient;

beforeAll(async () => {
  // Restarted replicas get leases and history from snapshots.
  processes = await ReplicaProcesses.start({ snapshotEvery: 16 });
  kv = await processes.client(60_000);
});

afterAll(async () => {
  await kv.close();
  await processes[Symbol.asyncDispose]();
});

const killLeader = async (): Promise<number> => {
  const { member } = leaderIn(await reportsAtOneIndex(kv))!;
  await processes.end(member);
  return member;
};

const startHolder = async (name: string, ttlMs: number) => {
  const child = fork(new URL("lock-holder.mjs", import.meta.url), [processes.cluster.clusterFile, name, `${ttlMs}`], {
    execArgv: [],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const [{ token }] = await once(child, "message");
  const write = async (): Promise<unknown> => {
    child.send("write");
    return (await once(child, "message"))[0];
  };
  return { child, token: token as number, write };
};

it("a watch resumes across a change of leader and after compaction", async () => {
  await using watch = kv.watch({ prefix: "w/" });
  const first = await watch.started;
  const events = watch[Symbol.asyncIterator]();
  const writeAndSee = async (): Promise<number> => {
    const revisions: number[] = [];
    for (let at = 0; at < 30; at++) revisions.push(await kv.put(`w/${at % 3}`, Uint8Array.of(at)));
    for (const [at, revision] of revisions.entries()) {
      const { value } = await events.next();
      expect([value.revision, value.entry.value[0]]).toEqual([revision, at]);
    }
    return revisions.at(-1)!;
  };
  const compacted = await writeAndSee();
  await kv.compact(compacted);
  const killed = await killLeader();
  await writeAndSee();
  await processes.startOne(killed);
  await reportsAtOneIndex(kv);
  await kv.connection.transferLeadership(killed);
  await writeAndSee();
  const from = (fromRevision: number) => kv.watch({ prefix: "w/" }, { fromRevision })[Symbol.asyncIterator]().next();
  await expect(from(first)).rejects.toMatchObject({ code: "COMPACTED", oldestRevision: compacted });
  expect(await from(compacted)).toMatchObject({ value: { revision: compacted } });
});

it("a lease survives an election, and expires after its holder dies", async () => {
  const ttlMs = 5_000;
  const { child, write } = await startHolder("dying", ttlMs);
  const killed = await killLeader();
  // Without renewals, the holder's lease would expire before this one.
  const later = await kv.leases.grant(ttlMs);
  await processes.startOne(killed);
  await eventually("the later lease expires", async () => (await kv.leases.inspect(later)) === null);
  expect(await write()).toEqual({ outcome: "written", isHeld: true });
  await using watch = kv.watch("dying/alive");
  await watch.started;
  child.kill("SIGKILL");
  expect(await watch[Symbol.asyncIterator]().next()).toMatchObject({ value: { kind: "delete" } });
});

it("the late write of a paused lock holder is refused because of its fencing token", async () => {
  const { child, token, write } = await startHolder("paused", 2_000);
  child.kill("SIGSTOP");
  const late = write();
  await using lock = await kv.lock("paused", { ttlMs: 60_000 });
  const modRevision = await lock.put("paused/data", "successor");
  child.kill("SIGCONT");
  expect(await late).toEqual({ outcome: "LOCK_LOST", isHeld: false });
  expect(lock.token).toBeGreaterThan(token);
  expect(await kv.get("paused/data")).toMatchObject({ modRevision });
  expect(new Set((await reportsAtOneIndex(kv)).map(({ stateHash }) => stateHash)).size).toBe(1);
});
