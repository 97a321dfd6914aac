import { setTimeout as sleep } from "node:timers/promises";
import { clientFaults } from "./client-faults.ts";
import type { CutKind } from "./cutting-proxy.ts";
import { aFollower, awaitLeader, type Fault, type FaultContext, outage, waitUntil } from "./fault-context.ts";
import { cutLockHolder } from "./lock-load.ts";
import { memberFaults, moveLeadership } from "./member-faults.ts";
import { restoreFaults } from "./restore-faults.ts";

/** Milliseconds for an election: without a reset the others wait for their timeout first. */
const electionMs: { readonly [kind in CutKind]: number } = {
  reset: 300,
  silent: 2_000,
  "requests lost": 2_000,
  "replies lost": 2_000,
};
const silentKinds: readonly CutKind[] = ["silent", "requests lost", "replies lost"];
const awayMsMax = 8_000;
/** Entries that come while a snapshot is written. */
const compactionEntries = 30;
const sessionMsMax = 10_000;
/** Both ends notice a dead connection within 8 s. The rest is for other faults and for a busy machine. */
const noticeMsMax = 20_000;
const handOverMsMax = 10_000;

const killAndRestart = async (context: FaultContext, id: number): Promise<void> => {
  await context.cluster.kill(id);
  await outage(context);
  await context.cluster.startOne(id);
};

const killLeader: Fault = async (context) => {
  const leader = await awaitLeader(context);
  context.tally.add("kills of the leader");
  await killAndRestart(context, leader);
};

const killFollower: Fault = async (context) => {
  const id = await aFollower(context);
  context.tally.add("kills of followers");
  await killAndRestart(context, id);
};

/** Away for so long that the leader no longer has what it lacks: it must be sent a snapshot. */
const killUntilCompacted: Fault = async (context) => {
  const { cluster, tally, snapshotEvery, entriesKept } = context;
  const id = await aFollower(context);
  const commitNow = (): number => Math.max(0, ...[...cluster.standings.values()].map(({ commit }) => commit));
  tally.add("kills of followers");
  await cluster.kill(id);
  const enough = commitNow() + snapshotEvery + entriesKept + compactionEntries;
  const until = performance.now() + awayMsMax;
  while (commitNow() < enough && performance.now() < until) await sleep(50);
  await cluster.startOne(id);
};

/** As when the power fails: what no disk has is gone. */
const killAll: Fault = async (context) => {
  const { cluster, tally } = context;
  tally.add("kills of all at once");
  const killed = cluster.running;
  await Promise.all(killed.map((id) => cluster.kill(id)));
  await outage(context);
  await Promise.all(killed.map((id) => cluster.startOne(id)));
};

const pause = async (context: FaultContext, id: number): Promise<void> => {
  context.cluster.pause(id);
  await outage(context);
  context.cluster.resume(id);
};

const pauseLeader: Fault = async (context) => {
  const leader = await awaitLeader(context);
  context.tally.add("pauses of the leader");
  await pause(context, leader);
};

const pauseFollower: Fault = async (context) => {
  const id = await aFollower(context);
  context.tally.add("pauses of followers");
  await pause(context, id);
};

const cutFrom = async (context: FaultContext, id: number, others: readonly number[], kind: CutKind): Promise<void> => {
  const { cluster } = context;
  for (const other of others) await cluster.cut(id, other, kind);
  await outage(context);
  await sleep(electionMs[kind]);
  for (const other of others) await cluster.heal(id, other);
};

const cutLeaderOff = async (context: FaultContext, kind: CutKind): Promise<void> => {
  const leader = await awaitLeader(context);
  context.tally.add("cuts of the leader");
  const others = context.cluster.members.filter((id) => id !== leader);
  await cutFrom(context, leader, others, kind);
};

/** Its sessions end: another replica leads at once, and the old leader does not know it. */
const cutLeader: Fault = (context) => cutLeaderOff(context, "reset");

/** Its messages are lost, or those to it, or both: another replica leads after an election timeout. */
const silenceLeader: Fault = (context) => cutLeaderOff(context, context.random.pick(silentKinds));

/** From all others, or from one of them only: then a replica still sees both. */
const cutFollower: Fault = async (context) => {
  const { cluster, random, tally } = context;
  const id = await aFollower(context);
  const others = cluster.members.filter((other) => other !== id);
  tally.add("cuts of followers");
  const kind = random.pick<CutKind>(["reset", ...silentKinds]);
  await cutFrom(context, id, random.below(2) === 0 ? others : [random.pick(others)], kind);
};

/** A connection that carries bytes in one direction only. Both ends must notice and end it. */
const halveConnection: Fault = async (context) => {
  const { cluster, random, tally } = context;
  const { sessions } = cluster;
  const leader = await awaitLeader(context);
  const follower = await aFollower(context);
  if (!(await waitUntil(() => sessions.isOpen(leader, follower), sessionMsMax))) return;
  await cluster.cut(leader, follower, random.pick(["requests lost", "replies lost"]));
  tally.add("half-open connections between replicas");
  const state = sessions.watch(leader, follower);
  if (!(await waitUntil(() => state() !== "open", noticeMsMax)))
    tally.wrongs.push(`replicas ${leader} and ${follower} keep a half-open connection for ${noticeMsMax / 1_000} s`);
  else if (state() === "ended") tally.add("half-open connections that both ends noticed");
  await cluster.heal(leader, follower);
};

/** Its disk is full for a while, at once or after the reserved space is used up. The replica must run on. */
const fillDisk = async (context: FaultContext, id: number, during: () => Promise<void>): Promise<void> => {
  const { cluster, random, tally } = context;
  tally.add("full disks");
  if (random.below(2) === 0) {
    cluster.setSpace(id, "reserved");
    await outage(context);
  }
  cluster.setSpace(id, "none");
  await during();
  await outage(context);
  cluster.setSpace(id, "enough");
};

/** A follower with space must take over. */
const fillDiskOfLeader: Fault = async (context) => {
  const { cluster, tally } = context;
  const leader = await awaitLeader(context);
  await fillDisk(context, leader, async () => {
    const isReplaced = (): boolean => cluster.leader !== null && cluster.leader !== leader;
    if ((await waitUntil(isReplaced, handOverMsMax)) && cluster.isRunning(leader))
      tally.add("handed over on a full disk");
  });
};

const fillDiskOfFollower: Fault = async (context) => fillDisk(context, await aFollower(context), async () => undefined);

/** No replica has space: writes fail or wait until there is some. */
const fillAllDisks: Fault = async (context) => {
  const { members } = context.cluster;
  await Promise.all(members.map((id) => fillDisk(context, id, async () => undefined)));
};

/** Those that replicas of every protocol must survive. */
export const crashesAndCuts: readonly Fault[] = [
  killLeader,
  killFollower,
  killAll,
  pauseLeader,
  pauseFollower,
  cutLeader,
  silenceLeader,
  cutFollower,
];

/** All of them. A round injects each once, in an order that is drawn. */
export const faults: readonly Fault[] = [
  killLeader,
  killFollower,
  killUntilCompacted,
  killAll,
  pauseLeader,
  pauseFollower,
  cutLeader,
  silenceLeader,
  cutFollower,
  halveConnection,
  fillDiskOfLeader,
  fillDiskOfFollower,
  fillAllDisks,
  ...clientFaults,
  ...memberFaults,
  cutLockHolder,
  ...restoreFaults,
];

/** Those that may be injected during another one. */
export const overlapping: readonly Fault[] = [
  killLeader,
  killFollower,
  pauseLeader,
  pauseFollower,
  cutLeader,
  silenceLeader,
  cutFollower,
  fillDiskOfLeader,
  fillDiskOfFollower,
  moveLeadership,
];
