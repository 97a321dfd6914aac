import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "./cluster.ts";
import type { CoordinationLoad } from "./coordination-load.ts";
import type { Load } from "./load.ts";
import type { Random } from "./random.ts";
import type { Tally } from "./tally.ts";

/** What a fault has at hand. */
export interface FaultContext {
  readonly cluster: Cluster;
  readonly load: Load;
  readonly coordination: CoordinationLoad;
  readonly random: Random;
  readonly tally: Tally;
  /** While it is suspended, the second sequence starts no fault. */
  readonly overlap: { isSuspended: boolean; current: Promise<void> };
  readonly snapshotEvery: number;
  readonly entriesKept: number;
  /** The longest that a replica is down, paused or cut off, in milliseconds. */
  readonly outageMsMax: number;
}

/** Injects a fault, and ends it. */
export type Fault = (context: FaultContext) => Promise<void>;

const outageMsMin = 200;
const leaderMsMax = 5_000;

/** Waits until something holds; false if it does not in time. */
export const waitUntil = async (holds: () => boolean, timeoutMs: number): Promise<boolean> => {
  const until = performance.now() + timeoutMs;
  while (!holds()) {
    if (performance.now() > until) return false;
    await sleep(20);
  }
  return true;
};

/** The leader, once there is one; any member if none comes. */
export const awaitLeader = async ({ cluster, random }: FaultContext): Promise<number> => {
  await waitUntil(() => cluster.leader !== null, leaderMsMax);
  return cluster.leader ?? random.pick(cluster.members);
};

export const aFollower = async (context: FaultContext): Promise<number> => {
  const leader = await awaitLeader(context);
  return context.random.pick(context.cluster.members.filter((id) => id !== leader));
};

/** As long as a replica is down, paused or cut off. */
export const outage = ({ random, outageMsMax }: FaultContext): Promise<void> =>
  sleep(random.between(outageMsMin, outageMsMax));
