import { cpSync, renameSync, rmSync } from "node:fs";
import { KeyValueClient, setClusterMember } from "#internals";
import type { Cluster } from "./cluster.ts";
import { startCoordination } from "./coordination.ts";
import { aFollower, type Fault, type FaultContext } from "./fault-context.ts";
import { agree, mend } from "./healing.ts";
import { addMember } from "./member-faults.ts";
import { checkEnded, checkIds, openWitnesses } from "./restore-witness.ts";
import type { Counted } from "./tally.ts";

/*
 * A restore loses writes by design, which no linearizable history allows. So the recorded clients pause from the copy to
 * the restore, and their history spans it. Further clients use the part of the log that is lost.
 */

/** Saves the state of the cluster. The result sets the log back to it. */
type Backup = (context: FaultContext) => Promise<() => Promise<void>>;

const killAll = (cluster: Cluster): Promise<unknown> => Promise.all(cluster.running.map((id) => cluster.kill(id)));

const copyOfAll =
  (isMarked: boolean): Backup =>
  async ({ cluster, random }) => {
    const directories = cluster.members.map((id) => cluster.directoryOf(id));
    await killAll(cluster);
    for (const path of directories)
      cpSync(path, `${path}.copy`, { recursive: true, filter: (name) => !name.endsWith(".socket") });
    await mend(cluster);
    return async () => {
      await killAll(cluster);
      for (const path of directories) {
        rmSync(path, { recursive: true });
        renameSync(`${path}.copy`, path);
      }
      if (isMarked) await Promise.all(cluster.members.map((id) => cluster.operate(id, "mark-restored")));
      // One machine is late.
      await Promise.all(
        random
          .shuffled(cluster.members)
          .slice(1)
          .map((id) => cluster.startOne(id)),
      );
    };
  };

const laggingSurvivor: Backup = async (context) => {
  const { cluster, tally } = context;
  const disagreement = await agree(cluster);
  if (disagreement !== null) tally.wrongs.push(disagreement);
  const survivor = await aFollower(context);
  await cluster.kill(survivor);
  return async () => {
    for (const id of cluster.members.filter((member) => member !== survivor)) {
      await cluster.loseDirectory(id);
      setClusterMember(cluster.clusterFile, id, null);
    }
    await cluster.operate(survivor, "recover");
    await cluster.startOne(survivor);
  };
};

const revisionOf = async ({ clusterFile }: Cluster): Promise<number> => {
  await using client = await KeyValueClient.open({ cluster: clusterFile, timeoutMs: 60_000 });
  return (await client.range("first")).revision;
};

const setBack = async (context: FaultContext, backup: Backup, isMarked: boolean): Promise<void> => {
  const { cluster, tally } = context;
  const saved = await openWitnesses(cluster.clusterFile, "saved");
  const restore = await backup(context);
  const lost = await openWitnesses(cluster.clusterFile, "lost");
  await restore();
  const fresh = await openWitnesses(cluster.clusterFile, "new");
  const all = [...saved, ...lost, ...fresh];
  const wrongs = [...(await checkIds(all))];
  for (const witness of isMarked ? [...saved, ...lost] : []) {
    wrongs.push(...(await checkEnded(witness, fresh[0]!.lock.token)));
    tally.add("locks and watches that a restore ended");
  }
  tally.wrongs.push(...wrongs.map((wrong) => `after a restore, ${wrong}`));
  // A late replica that was marked too must not restore the cluster once more.
  await mend(cluster);
  await agree(cluster);
  if (!fresh.every(({ lock }) => lock.isHeld)) tally.wrongs.push("a lock that was taken after a restore is lost");
  for (const { lock, client } of all) await lock.release().then(() => client.close());
};

const restoreFault =
  (counted: Counted, backup: Backup, isMarked: boolean): Fault =>
  async (context) => {
    const { cluster, load, coordination, overlap, tally } = context;
    const { length: replicas } = cluster.members;
    overlap.isSuspended = true;
    await overlap.current;
    await mend(cluster);
    load.otherRevisions += await coordination.finish();
    {
      using _held = await load.hold();
      const before = await revisionOf(cluster);
      await setBack(context, backup, isMarked);
      load.otherRevisions += (await revisionOf(cluster)) - before;
    }
    // Other faults need a follower, so the changes of members must not resume them.
    const undisturbed = { ...context, overlap: { ...overlap } };
    while (cluster.members.length < replicas) cluster.admit((await addMember(undisturbed)).id);
    await startCoordination(coordination, cluster.clusterFile);
    overlap.isSuspended = false;
    tally.add(counted);
  };

/** The log is set back. */
export const restoreFaults: readonly Fault[] = [
  restoreFault("restores of all directories", copyOfAll(true), true),
  restoreFault("restores without mark-restored", copyOfAll(false), false),
  restoreFault("recoveries from a survivor", laggingSurvivor, true),
];
