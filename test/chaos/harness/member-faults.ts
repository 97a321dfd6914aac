import { setTimeout as sleep } from "node:timers/promises";
import { KeyValueClient, OperatorError, setClusterMember } from "#internals";
import { aFollower, awaitLeader, type Fault, type FaultContext, waitUntil } from "./fault-context.ts";
import type { Member } from "./member-files.ts";
import { exitRefused } from "./orders.ts";

type Connection = KeyValueClient["connection"];

const movesMax = 4;
/** Milliseconds until a replica's reports show a change. */
const shownMsMax = 1_000;
/**
 * Milliseconds for a change of the members during other faults, and then without new ones. Only the latter is promised:
 * while one of three voters is lost, every other fault takes the quorum away.
 */
const disturbedMsMax = 20_000;
const changeMsMax = 60_000;
/** Milliseconds for a replica without its data to learn from another one that it had some. */
const refusalMsMax = 60_000;
const waitMsMax = 5_000;

/** Asks the leader for something until it has confirmed it. A request may fail during other faults; repeating it does no harm. */
const insist = async (
  { cluster, tally, overlap }: FaultContext,
  what: string,
  ask: (connection: Connection) => Promise<void>,
): Promise<void> => {
  await using client = await KeyValueClient.open({ cluster: cluster.clusterFile });
  const until = performance.now() + disturbedMsMax + changeMsMax;
  const suspending = setTimeout(() => {
    overlap.isSuspended = true;
  }, disturbedMsMax);
  using _resuming = {
    [Symbol.dispose]() {
      clearTimeout(suspending);
      overlap.isSuspended = false;
    },
  };
  for (;;) {
    try {
      return await ask(client.connection);
    } catch (error) {
      if (!(error instanceof OperatorError)) throw error;
      if (performance.now() > until)
        return void tally.wrongs.push(`operators could not ${what} within ${changeMsMax / 1_000} s: ${error.message}`);
    }
    await sleep(100);
  }
};

/** An election or another fault may interfere. Then another follower is asked to lead. */
export const moveLeadership: Fault = async (context) => {
  const { cluster, tally } = context;
  await using client = await KeyValueClient.open({ cluster: cluster.clusterFile });
  for (let attempt = 0; attempt < movesMax; attempt++) {
    const to = await aFollower(context);
    await client.connection.transferLeadership(to).catch((error: unknown) => {
      if (!(error instanceof OperatorError)) throw error;
    });
    if (await waitUntil(() => cluster.leader === to, shownMsMax)) return tally.add("leadership moved");
  }
};

/** Adds a replica as docs/guides/operations.md says: it learns, then it votes. */
export const addMember = async (context: FaultContext): Promise<Member> => {
  const { cluster, tally } = context;
  const member = await cluster.prepareMember();
  const { id, peer, client } = member;
  await insist(context, `add replica ${id}`, async (to) => {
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
  await insist(context, `promote replica ${id}`, (to) => to.changeMembers({ voters: [id] }));
  context.tally.add("members promoted");
};

const removeMember = async (context: FaultContext, id: number): Promise<void> => {
  const { cluster, tally } = context;
  await insist(context, `remove replica ${id}`, (to) => to.changeMembers({ removed: [id] }));
  await insist(context, `forget the address of replica ${id}`, (to) => to.setAddress(id, null));
  setClusterMember(cluster.clusterFile, id, null);
  await cluster.retire(id);
  tally.add("members removed");
};

const addAndRemove: Fault = async (context) => {
  const { id } = await addMember(context);
  await sleep(context.random.between(100, 1_000));
  await removeMember(context, id);
};

/** A voter becomes a learner, and votes again. */
const demoteAndPromote: Fault = async (context) => {
  const { tally, random } = context;
  const id = await aFollower(context);
  await insist(context, `demote replica ${id}`, (to) => to.changeMembers({ learners: [id] }));
  tally.add("members demoted");
  await sleep(random.between(100, 600));
  await promote(context, id);
};

/** A replica loses its disk. It must refuse to start with an empty one; a new member takes its place. */
const loseDirectory: Fault = async (context) => {
  const { cluster, tally, random } = context;
  const lost = random.below(2) === 0 ? await awaitLeader(context) : await aFollower(context);
  await cluster.loseDirectory(lost);
  tally.add("lost directories");
  // One that reaches no other waits, and must not found a cluster meanwhile.
  const canReachOthers = cluster.canReachOthers(lost);
  const end = await cluster.startEmpty(lost, canReachOthers ? refusalMsMax : waitMsMax);
  if (end?.code === exitRefused) tally.add("refused to start with an empty directory");
  else if (end === null && canReachOthers)
    tally.wrongs.push(`replica ${lost} runs on with an empty directory, though it had data`);
  const { id } = await addMember(context);
  await removeMember(context, lost);
  cluster.admit(id);
  tally.add("lost replicas replaced");
};

/** Changes of the leader and of the members. */
export const memberFaults: readonly Fault[] = [moveLeadership, addAndRemove, demoteAndPromote, loseDirectory];
