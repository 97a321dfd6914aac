import type { Mutant } from "../../../tools/simulator/index.ts";
import type { BugNames } from "../../textbook/bug-names.setup.ts";
import { keepsForwarded, keepsForwardedBytes, keepsRefusedCommands } from "./faulty-replicas.ts";
import type { ReplicationRules } from "./replicate.ts";
import { requestMutants } from "./requests/known-bugs.ts";

const mutant = (
  id: string,
  scenario: string,
  change: string,
  rules: Partial<ReplicationRules>,
  ...violates: readonly string[]
): Mutant => ({ id, scenario, change, rules, violates });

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
  ...requestMutants,
];

export const replicatedServiceBugNames: BugNames = {
  "snapshot/S3": "restores-into-old-state",
  "snapshot/S7": "sessions-not-in-snapshot",
  "snapshot/S7-local-clock": "sessions-on-local-clock",
  "snapshot/S8": "retries-under-new-number",
  "snapshot/S9": "nondeterministic-apply",
  "snapshot/without-answers": "answers-not-in-snapshot",
  "reads/from-own-state": "reads-own-state",
};
