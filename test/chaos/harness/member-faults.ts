import { setTimeout as sleep } from "node:timers/promises";
import { KeyValueClient, OperatorError, setClusterMember } from "#internals";
import {
  awaitLeader,
  disturbedMsMax,
  type Fault,
  type FaultContext,
  pickFollower,
  suspendOverlapLater,
  waitUntil,
} from "./fault-context.ts";
import { healAll } from "./healing.ts";
import type { Member } from "./member-files.ts";
import { exitRefused } from "./replica-ipc.ts";

type Connection = KeyValueClient["connection"];

const movesMax = 4;
/** How long a change may take to appear in a replica's status reports. */
const shownMsMax = 1_000;
/**
 * A membership change first competes with other faults for `disturbedMsMax`. Those are then suspended, and it must
 * finish within `changeMsMax`. While one of three voters is lost, any further fault breaks the quorum.
 */
const changeMsMax = 60_000;
/** How long a wiped replica may take to learn from a peer that it once had data. */
const refusalMsMax = 60_000;
const waitMsMax = 5_000;

/** Retries an idempotent operator request until it succeeds. A timeout is a violation. */
const retryUntilDone = async (
  context: FaultContext,
  what: string,
  request: (connection: Connection) => Promise<void>,
): Promise<void> => {
  const { cluster, tally } = context;
  await using client = await KeyValueClient.open({ cluster: cluster.clusterFile });
  const until = performance.now() + disturbedMsMax + changeMsMax;
  using _suspending = suspendOverlapLater(context);
  for (;;) {
    try {
      return await request(client.connection);
    } catch (error) {
      if (!(error instanceof OperatorError)) throw error;
      if (performance.now() > until)
        return void tally.violations.push(
          `operators could not ${what} within ${changeMsMax / 1_000} s: ${error.message}`,
        );
    }
    await sleep(100);
  }
};

/** Transfers leadership to a follower. Retries a few times, because an election or another fault can interfere. */
export const moveLeadership: Fault = async (context) => {
  const { cluster, tally } = context;
  await using client = await KeyValueClient.open({ cluster: cluster.clusterFile });
  for (let attempt = 0; attempt < movesMax; attempt++) {
    const to = await pickFollower(context);
    await client.connection.transferLeadership(to).catch((error: unknown) => {
      if (!(error instanceof OperatorError)) throw error;
    });
    if (await waitUntil(() => cluster.leader === to, shownMsMax)) return tally.add("leadership moved");
  }
};

/** Adds a replica as a learner and then promotes it, as docs/reference/members.md describes. */
export const addMember = async (context: FaultContext): Promise<Member> => {
  const { cluster, tally } = context;
  const member = await cluster.prepareMember();
  const { id, peer, client } = member;
  await retryUntilDone(context, `add replica ${id}`, async (to) => {
    await to.setAddress(id, { peer, client });
    await to.changeMembers({ learners: [id] });
  });
  tally.add("members added");
  setClusterMember(cluster.clusterFile, id, client);
  await cluster.startOne(id);
  await promote(context, id);
  return member;
};

const promote = async (context: FaultContext, id: number): Promise<void> => {
  await retryUntilDone(context, `promote replica ${id}`, (to) => to.changeMembers({ voters: [id] }));
  context.tally.add("members promoted");
};

const removeMember = async (context: FaultContext, id: number): Promise<void> => {
  const { cluster, tally } = context;
  await retryUntilDone(context, `remove replica ${id}`, (to) => to.changeMembers({ removed: [id] }));
  await retryUntilDone(context, `forget the address of replica ${id}`, (to) => to.setAddress(id, null));
  setClusterMember(cluster.clusterFile, id, null);
  await cluster.retire(id);
  tally.add("members removed");
};

const addAndRemove: Fault = async (context) => {
  const { id } = await addMember(context);
  await sleep(context.random.between(100, 1_000));
  await removeMember(context, id);
};

const demoteAndPromote: Fault = async (context) => {
  const { tally, random } = context;
  const id = await pickFollower(context);
  await retryUntilDone(context, `demote replica ${id}`, (to) => to.changeMembers({ learners: [id] }));
  tally.add("members demoted");
  await sleep(random.between(100, 600));
  await promote(context, id);
};

/** Only a replica that reaches a peer can refuse to start, and every run must see one refusal. So those come first. */
const pickDiskToLose = async (context: FaultContext): Promise<number> => {
  const { cluster, tally, random } = context;
  const drawn = random.below(2) === 0 ? await awaitLeader(context) : await pickFollower(context);
  if (!tally.uncovered.includes("refused to start with an empty directory")) return drawn;
  return [drawn, ...cluster.members].find((id) => cluster.canReachOthers(id)) ?? drawn;
};

/** A torn write might be a second damaged disk, and only the lost one could rule that out. There would be no leader. */
const stopTearing = async ({ cluster, overlap, tally }: FaultContext): Promise<void> => {
  overlap.isSuspended = true;
  await overlap.current;
  cluster.setTearing(false);
  await healAll(cluster);
  const isReady = (id: number): boolean =>
    cluster.statuses.get(id)?.isWhole === true && !cluster.statuses.get(id)!.tears;
  if (!(await waitUntil(() => cluster.members.every(isReady), changeMsMax)))
    tally.violations.push(`a healed cluster has not ended its repairs after ${changeMsMax / 1_000} s`);
  overlap.isSuspended = false;
};

/** Wipes a replica's disk. The replica must refuse to start empty, and a new member replaces it. */
const loseDirectory: Fault = async (context) => {
  const { cluster, tally } = context;
  await stopTearing(context);
  const lost = await pickDiskToLose(context);
  await cluster.loseDirectory(lost);
  tally.add("lost directories");
  // A replica that can't reach any peer keeps waiting. It must not bootstrap a new cluster.
  const canReachOthers = cluster.canReachOthers(lost);
  const end = await cluster.startEmpty(lost, canReachOthers ? refusalMsMax : waitMsMax);
  if (end?.code === exitRefused) tally.add("refused to start with an empty directory");
  else if (end === null && canReachOthers)
    tally.violations.push(`replica ${lost} keeps running although its data directory was wiped`);
  const { id } = await addMember(context);
  await removeMember(context, lost);
  cluster.admit(id);
  cluster.setTearing(true);
  tally.add("lost replicas replaced");
};

/** Leadership transfers and membership changes. */
export const memberFaults: readonly Fault[] = [moveLeadership, addAndRemove, demoteAndPromote, loseDirectory];
