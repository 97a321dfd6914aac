import type { StateMachine } from "../../../service/replication/state-machine.ts";
import { wrappedMachine } from "../../../service/replication/wrapped-machine.ts";
import type { KeyValueOperation } from "../../../service/store/kv/key-value-types.ts";
import type { ChangesRequest } from "../../../service/store/leases/coordination-types.ts";
import type { Mutant } from "../../../tools/simulator/index.ts";
import { restoresTimeAhead } from "../replication/faulty-replicas.ts";
import type { ReplicationRules } from "../replication/replicate.ts";
import type { CoordinationRules } from "./coordination/cluster.ts";

const mutant = (
  id: string,
  scenario: string,
  change: string,
  rules: Partial<CoordinationRules>,
  ...violates: readonly string[]
): Mutant => ({ id, scenario, change, rules, violates });

/** A bug that needs no replication: with one replica its counterexample is much shorter. */
const onOneReplica: typeof mutant = (...about) => ({ ...mutant(...about), parameters: { replicas: 1 } });

/** A faulty key-value store, which executes `taken(command)` in place of each command that it receives. */
export const mistaking =
  (taken: (command: KeyValueOperation) => KeyValueOperation): NonNullable<ReplicationRules["machine"]> =>
  <State, Command, Answer, Query, Result>(machine: StateMachine<State, Command, Answer, Query, Result>) =>
    wrappedMachine(machine, {
      apply: (state, command, turn) => machine.apply(state, taken(command as KeyValueOperation) as Command, turn),
    });

/** A faulty store, which ignores an option of a watch after the first part of a revision. */
const continuingWithout =
  (option: "only" | "previous"): NonNullable<ReplicationRules["machine"]> =>
  <State, Command, Answer, Query, Result>(machine: StateMachine<State, Command, Answer, Query, Result>) => {
    const polling = machine.polling!;
    const following = polling.following!;
    const next: typeof following.next = (...args) => {
      const correct = following.next(...args);
      if (correct === null || (correct.query as ChangesRequest).skip === 0) return correct;
      return { ...correct, query: { ...correct.query, [option]: undefined } };
    };
    return wrappedMachine(machine, { polling: { ...polling, following: { ...following, next } } });
  };

/** Deletes the key at the end of each range as well. */
const withEnd = (command: KeyValueOperation): KeyValueOperation => {
  if (command.kind === "transaction")
    return { ...command, success: command.success.map(withEnd), failure: command.failure.map(withEnd) };
  const hasEnd = command.kind === "delete" && command.end !== undefined && command.end > "\0";
  return hasEnd ? { ...command, end: `${command.end}\0` } : command;
};

/** Bug: a transaction's version conditions compare with the requested version plus one. */
const offByOne = (command: KeyValueOperation): KeyValueOperation => {
  if (command.kind !== "transaction") return command;
  const compare = command.compare.map((each) => (each.target === "value" ? each : { ...each, value: each.value + 1 }));
  return { ...command, compare };
};

/** Known bugs of the key-value store, its watches, leases and locks, and of restores. */
export const storeMutants: readonly Mutant[] = [
  mutant(
    "key-value/deletes-end",
    "service/key-value",
    "A range includes its end key: a put there is refused as a second write of the key.",
    { machine: mistaking(withEnd) },
    "LIN",
  ),
  mutant(
    "key-value/version-off-by-one",
    "service/key-value",
    "A transaction compares a key with its version plus one.",
    { machine: mistaking(offByOne) },
    "LIN",
  ),
  mutant(
    "store/stale-reads",
    "service/store",
    "A replica answers linearizable queries without asking whether it is up to date.",
    { waitsForLog: () => false },
    "STORE2",
  ),
  onOneReplica(
    "watch/repeats-revision",
    "service/watch",
    "A watch resumes at the last revision that it has seen, not after it.",
    { resumesAfter: (until) => until - 1 },
    "WATCH2",
  ),
  onOneReplica(
    "watch/skips-compacted",
    "service/watch",
    "A watch that has fallen behind a compaction silently resumes at the oldest revision.",
    { skipsCompacted: () => true },
    "WATCH3",
  ),
  onOneReplica(
    "watch/early-progress",
    "service/watch",
    "A replica reports its revision to all watches, also to those whose events it has not sent yet.",
    { reportedBehind: () => [] },
    "WATCH7",
  ),
  onOneReplica(
    "watch/forgets-filter",
    "service/watch-options",
    "A watch loses its filter when it continues in the middle of a revision.",
    { machine: continuingWithout("only") },
    "WATCH8",
  ),
  onOneReplica(
    "watch/forgets-previous",
    "service/watch-options",
    "A watch gets no previous entries when it continues in the middle of a revision.",
    { machine: continuingWithout("previous") },
    "WATCH8",
  ),
  onOneReplica(
    "lease/restores-time-ahead",
    "service/lease",
    "A restored snapshot sets the service time 5 ms ahead, which shortens every lease.",
    { replica: restoresTimeAhead },
    "TIME1",
  ),
  onOneReplica(
    "lease/no-grace",
    "service/lease",
    "A lease is charged for the whole step of time in which it was renewed, so another renewal in that step does not extend it.",
    { graceMs: () => 0 },
    "LEASE1",
  ),
  onOneReplica(
    "lock/counts-from-answer",
    "service/lock",
    "A holder counts its lease from the answer to a renewal, not from the request.",
    { renewedAt: (_sentMs, answeredMs) => answeredMs },
    "LOCK1",
  ),
  onOneReplica(
    "lock/trusts-predecessor",
    "service/lock",
    "A waiter takes the lock when its predecessor is gone, although that one was only waiting too.",
    { rereadsQueue: () => false },
    "LOCK1",
  ),
  onOneReplica(
    "lock/unfenced-write",
    "service/lock",
    "A holder writes without its fencing token.",
    { conditionsOfWrite: () => [] },
    "LOCK3",
  ),
  onOneReplica(
    "restore/counted-ids",
    "service/restore",
    "Sessions and leases are numbered by the log, so a restored cluster gives their ids out again.",
    { idOffset: () => 0 },
    "RESTORE1",
    "RESTORE2",
  ),
  onOneReplica(
    "restore/unmarked",
    "service/restore",
    "A restored cluster continues with the revisions and leases of the copy.",
    { raisesRevisions: () => false },
    "RESTORE3",
    "RESTORE4",
    "RESTORE5",
  ),
  onOneReplica(
    "full-disks/checkpoint-without-room",
    "service/full-disks",
    "A replica takes a checkpoint whatever its disk space, and every answer waits for that write.",
    { checksRoomForSnapshot: () => false },
    "ReadsGoOn",
  ),
  mutant(
    "full-disks/ignores-followers",
    "service/full-disks",
    "Only the leader's disk decides about a write, and followers store whatever it sends.",
    { countsSpaceOfFollowers: () => false, followerChecksRoom: () => false },
    "ReadsGoOn",
  ),
  onOneReplica(
    "full-disks/logs-refused",
    "service/full-disks",
    "A leader tells the client that the disk is full, and logs the command nevertheless.",
    { logsRefused: () => true },
    "OUT1",
    "LIN",
    "ReadsGoOn",
  ),
];
