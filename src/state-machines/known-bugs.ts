import type { Mutant } from "../simulate/index.ts";
import { keepsForwarded, keepsForwardedBytes, keepsRefusedCommands } from "./faulty-replicas.ts";
import type { KeyValueOperation } from "./key-value/key-value-types.ts";
import type { ReplicationRules } from "./replicate.ts";
import type { CoordinationRules } from "./scenarios/coordination/cluster.ts";
import type { StateMachine } from "./state-machine.ts";
import { wrappedMachine } from "./wrapped-machine.ts";

const mutant = (
  id: string,
  scenario: string,
  change: string,
  rules: Partial<ReplicationRules & CoordinationRules>,
  ...violates: readonly string[]
): Mutant => ({ id, scenario, change, rules, violates });

/** A bug that needs no replication: with one replica its counterexample is much shorter. */
const onOneReplica: typeof mutant = (...about) => ({ ...mutant(...about), parameters: { replicas: 1 } });

/** A key-value store that executes another command than the one it received. */
const mistaking =
  (taken: (command: KeyValueOperation) => KeyValueOperation): NonNullable<ReplicationRules["machine"]> =>
  <State, Command, Answer, Query, Result>(machine: StateMachine<State, Command, Answer, Query, Result>) =>
    wrappedMachine(machine, {
      apply: (state, command, turn) => machine.apply(state, taken(command as KeyValueOperation) as Command, turn),
    });

/** Deletes the key at the end of each range as well. */
const withEnd = (command: KeyValueOperation): KeyValueOperation => {
  if (command.kind === "transaction")
    return { ...command, success: command.success.map(withEnd), failure: command.failure.map(withEnd) };
  const hasEnd = command.kind === "delete" && command.end !== undefined && command.end > "\0";
  return hasEnd ? { ...command, end: `${command.end}\0` } : command;
};

/** Compares with one more than the requested version. */
const offByOne = (command: KeyValueOperation): KeyValueOperation => {
  if (command.kind !== "transaction") return command;
  const compare = command.compare.map((each) => (each.target === "value" ? each : { ...each, value: each.value + 1 }));
  return { ...command, compare };
};

/** Known bugs of replicated services: client sessions, duplicate detection and reads. */
export const serviceMutants: readonly Mutant[] = [
  mutant(
    "snapshot/S7",
    "service/key-value",
    "Snapshots do not contain the client sessions (as in atomix#417).",
    { kept: () => new Map() },
    "SMR4",
    "SMR2",
  ),
  mutant(
    "snapshot/without-answers",
    "service/key-value",
    "Snapshots contain the sessions without the answers of their commands: after a restore a retried command is applied again.",
    {
      kept: (sessions) => new Map([...sessions].map(([id, session]) => [id, { ...session, ends: new Map() }])),
    },
    "SMR4",
  ),
  mutant(
    "snapshot/S3",
    "service/key-value",
    "A snapshot is merged into the current state instead of replacing it (as in RaftKeeper#100).",
    { restoredInto: (_empty, present) => present },
    "SMR4",
    "SMR2",
    "SMR3",
  ),
  mutant(
    "snapshot/S7-local-clock",
    "service/key-value",
    "Each replica expires client sessions by its own clock.",
    { sessionTime: (_ofLogMs, ofReplicaMs) => ofReplicaMs() },
    "SMR4",
    "SMR2",
    "SMR3",
  ),
  mutant(
    "snapshot/S8",
    "service/counter",
    "A client retries a command under a new number (as in jetcd#1444 and etcd#18424).",
    { sequenceAgain: (_sequence, next) => next() },
    "AMO1",
  ),
  mutant(
    "snapshot/S9",
    "service/counter",
    "The effect of a command depends on the replica's own clock (etcd#14571 depended on local state).",
    {
      resolve: (command, clockMs) => (Math.floor(clockMs()) % 2 === 0 ? command : { ...command, by: 0 }),
    },
    "SMR3",
  ),
  mutant(
    "reads/from-own-state",
    "service/counter",
    "A replica answers linearizable queries from its own state, without a read index.",
    { waitsForLog: () => false },
    "LIN",
  ),
  mutant(
    "service/forgets-answers",
    "service/counter",
    "Replicas do not remember which commands they have applied.",
    { remembers: () => false },
    "AMO1",
  ),
  mutant(
    "service/applies-expired",
    "service/key-value",
    "A command is applied although its client session has expired.",
    { appliesUnknown: () => true },
    "AMO1",
    "OUT1",
  ),
  mutant(
    "service/moves-uncertain",
    "service/key-value",
    "A client retries a command in a new session, although a copy may have been applied in the old one.",
    { mayMove: () => true },
    "AMO1",
  ),
  mutant(
    "service/claims-certainty",
    "service/key-value",
    "A client reports an unanswered command as not applied.",
    { isCertain: () => true },
    "OUT1",
  ),
  mutant(
    "service/forwards-renumbered",
    "service/forwarded",
    "A follower forwards commands under new numbers: if a copy also reaches the leader directly, both are applied.",
    { forwardedAs: (run) => ({ ...run, first: run.first + 8 }) },
    "AMO1",
    "LIN",
  ),
  mutant(
    "service/counts-answered-requests",
    "service/limits",
    "A follower counts answered requests as outstanding, until it forwards none.",
    { replica: keepsForwarded },
    "ForwardedRequestsEnd",
  ),
  mutant(
    "service/counts-answered-bytes",
    "service/limits",
    "A follower counts the bytes of answered commands as outstanding, until it forwards none.",
    { replica: keepsForwardedBytes },
    "CountsAreRight",
  ),
  mutant(
    "service/counts-refused-commands",
    "service/limits",
    "A leader counts refused commands as outstanding, until it accepts none.",
    { replica: keepsRefusedCommands },
    "CountsAreRight",
  ),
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
    "lease/no-grace",
    "service/lease",
    "A lease is charged for the whole step of time in which it was renewed.",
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
];
