import { hasQuorum, isJoint } from "../../../service/consensus/raft/configuration.ts";
import { majorityAmong, type RaftRules } from "../../../service/consensus/raft/raft-rules.ts";
import type { Mutant } from "../../../tools/simulator/index.ts";
import type { BugNames } from "../../textbook/bug-names.setup.ts";
import {
  anyAnswerConfirmsReads,
  claimsSpace,
  type Fault,
  forgetsAtRestart,
  keepsCountingApplied,
  keepsCountingReads,
  keepsLeaseInTransfer,
  keepsMembersAtInstall,
  snapshotHasPresentMembers,
  votersOfFileAtRestart,
} from "./faulty-servers.ts";

/** The parts of Raft that a known bug can change: its rules, and faults outside of them. */
export interface RaftChanges extends RaftRules {
  readonly fault: Fault;
}

const mutant = (
  id: string,
  change: string,
  rules: Partial<RaftChanges>,
  violates: readonly string[],
  scenario = "consensus/raft-safety",
  more: Partial<Mutant> = {},
): Mutant => ({ id, scenario, change, rules, violates, ...more });

const elections: readonly Mutant[] = [
  mutant("raft/R2", "A vote is kept in memory only.", { storesVote: () => false }, ["OneVote", "ElectionSafety"]),
  mutant(
    "raft/R4",
    "A log is refused only if both its last index and its last term are lower.",
    { isUpToDate: (candidate, own) => !(own.index > candidate.index && own.term > candidate.term) },
    ["LeaderCompleteness", "ElectableIsComplete"],
  ),
  mutant(
    "raft/R5",
    "Voters compare commit indexes instead of the ends of the logs.",
    { endForVote: (_last, committed) => committed },
    ["LeaderCompleteness"],
  ),
  mutant("raft/no-up-to-date-check", "Voters do not compare logs.", { isUpToDate: () => true }, ["LeaderCompleteness"]),
  mutant(
    "raft/R9",
    "A granted pre-vote carries the voter's own term, so the candidate ignores it as stale.",
    { preVoteReplyTerm: (_granted, _asked, own) => own },
    ["NNAR1"],
    "consensus/raft",
    { seedsMax: 10 },
  ),
  mutant(
    "raft/R10",
    "A request for a pre-vote raises the voter's term.",
    { preVoteRaisesTerm: () => true },
    ["NNAR1"],
    "consensus/raft",
    { seedsMax: 10 },
  ),
  mutant(
    "raft/R11",
    "A late pre-vote counts as a vote in the election that follows.",
    {
      countsVote: ({ isPreVote, term, role, currentTerm }) =>
        isPreVote || (role === "candidate" && term === currentTerm),
    },
    ["ElectionSafety", "LeaderAppendOnly"],
    "consensus/raft",
  ),
  mutant(
    "raft/R12",
    "After a leadership transfer the candidate starts with a pre-vote, which all servers refuse because their leader is alive.",
    { preVotes: () => true, mayVote: ({ isLoyal }) => !isLoyal },
    ["LeaderAsWished"],
    "consensus/raft-members",
    { seedsMax: 40 },
  ),
  mutant(
    "raft/R13",
    "A leader does not step down when it loses contact with a quorum.",
    { checksQuorum: () => false },
    ["NNAR1"],
    "consensus/raft-datagrams",
    { seedsMax: 60 },
  ),
  mutant(
    "raft/R15",
    "A learner refuses to vote, although its configuration may be stale and it may be a voter by now.",
    { mayVote: ({ isTransfer, isLoyal, isVoter }) => isVoter && (isTransfer || !isLoyal) },
    ["NNAR1"],
    "consensus/raft-members",
  ),
  mutant(
    "raft/timer-reset-by-anything",
    "Every message resets the election timeout, not only those of the leader.",
    { isSignOfLeader: () => true },
    ["NNAR1"],
    "consensus/raft",
    { seedsMax: 10 },
  ),
];

const replication: readonly Mutant[] = [
  mutant(
    "raft/R1",
    "A leader commits entries of earlier terms by counting replicas (figure 8).",
    { mayCommit: () => true },
    ["ElectableIsComplete", "LeaderCompleteness"],
  ),
  mutant(
    "raft/R7",
    "The quorum's index is taken from an unsorted list.",
    { heldByQuorum: ({ voters }, matchIndex) => matchIndex(voters[Math.floor((voters.length - 1) / 2)]!) },
    ["CommittedOnQuorum", "LeaderCompleteness"],
  ),
  mutant(
    "raft/R16",
    "A follower truncates its log after every message, even if nothing conflicts.",
    { conflicts: () => true },
    ["protocol"],
  ),
  mutant(
    "raft/R17",
    "A follower commits up to the end of its log, including entries that the leader's message did not confirm.",
    { followerCommit: (leaderCommit, _lastNew, last) => Math.min(leaderCommit, last) },
    ["StateMachineSafety", "LeaderCompleteness"],
  ),
  mutant(
    "raft/R24",
    "A leader counts itself before its entries are durable.",
    { countsItself: (_stored, last) => last },
    ["CommittedOnQuorum", "LeaderCompleteness"],
  ),
  mutant(
    "raft/R21",
    "When the log is truncated, the index up to which it is durable is not lowered.",
    { storedAfterCut: (known) => known },
    ["CommittedOnQuorum", "ElectableIsComplete"],
  ),
  mutant(
    "raft/R27",
    "The latest notification of the disk sets the index up to which the log is durable, even if it arrives out of order.",
    { storedAfter: (_known, notice) => notice },
    ["NNAR1", "CommittedOnQuorum"],
    "consensus/raft",
    {
      equivalent:
        "A host reports one position up to which everything is durable. It only grows, so notifications arrive in order.",
      seedsMax: 100,
    },
  ),
  mutant(
    "raft/R35",
    "A leader accepts proposals during a leadership transfer.",
    { refusesInTransfer: () => false },
    ["NothingTakenInTransfer"],
    "consensus/raft-members",
  ),
  mutant("raft/R25", "A follower acknowledges entries before they are durable.", { acknowledgesEarly: () => true }, [
    "CommittedOnQuorum",
    "LeaderCompleteness",
  ]),
  mutant(
    "raft/R31",
    "When an entry does not fit into a message, the smaller ones after it are still added.",
    { packsOn: () => true },
    ["StateMachineSafety", "protocol"],
  ),
  mutant(
    "raft/R32",
    "Conflicting entries are kept, and new ones are appended after them.",
    { conflicts: () => false },
    ["LogMatching", "CommittedOnQuorum"],
  ),
  mutant(
    "raft/R20",
    "A reply from an earlier term counts, although the entries may be lost by now.",
    { countsReply: () => true },
    ["MatchIndexIsTrue", "CommittedOnQuorum", "ElectableIsComplete"],
    "consensus/raft-swarm",
    { seedsMax: 8_000 },
  ),
  mutant(
    "raft/R34",
    "When a follower refuses entries, the leader does not go back to where the logs match.",
    { nextAfterRefusal: (_hint, _match, next) => next },
    ["NNAR1"],
    "consensus/raft",
    { seedsMax: 10 },
  ),
  mutant(
    "raft/apply-at-append",
    "Entries are applied as soon as they are appended, before they are committed.",
    { mayApply: (_commit, last) => last },
    ["StateMachineSafety"],
  ),
  mutant(
    "raft/next-below-match",
    "After a refusal a leader may retry from below the match index.",
    { nextAfterRefusal: (hint) => hint + 1 },
    ["LeaderCompleteness"],
    "consensus/raft-safety",
    {
      equivalent: "The follower has these entries already and ignores them, so its log does not change.",
      seedsMax: 150,
    },
  ),
];

const diskSpace: readonly Mutant[] = [
  mutant(
    "raft/full-disk-leads",
    "A leader with a full disk does not step down for a server with free space: all writes stop.",
    { leavesForSpace: () => false },
    ["NNAR1"],
    "consensus/raft-disk-space",
    { seedsMax: 60 },
  ),
  mutant(
    "raft/claims-disk-space",
    "A voter with a full disk reports free space: full servers pass the leadership around.",
    { fault: claimsSpace },
    ["SpaceIsTrue"],
    "consensus/raft-disk-space",
    { seedsMax: 60 },
  ),
];

const snapshots: readonly Mutant[] = [
  mutant(
    "snapshot/S1",
    "A snapshot is installed although newer entries have been applied.",
    { installs: () => true },
    ["StateMachineSafety"],
    "consensus/raft-datagrams",
  ),
  mutant(
    "raft/R23",
    "Entries that the follower's snapshot covers are treated as a conflict.",
    { matchesBelowSnapshot: () => false },
    ["protocol"],
    "consensus/raft",
  ),
  mutant(
    "raft/R29",
    "When committed entries are applied in pages, all pages after the first are skipped.",
    { appliedAfterPage: (_end, commit) => commit },
    ["StateMachineSafety"],
    "consensus/raft",
  ),
];

const members: readonly Mutant[] = [
  mutant(
    "membership/M1",
    "A leader changes the membership before it has committed an entry of its own term: two majorities may not intersect.",
    { mayChangeMembers: () => true },
    ["ElectableIsComplete", "ElectionSafety", "LeaderCompleteness"],
    "consensus/raft-one-at-a-time",
    { seedsMax: 8_000 },
  ),
  mutant(
    "membership/M2",
    "A membership change starts before the previous one is committed.",
    { isChanging: () => false },
    ["ElectableIsComplete", "OneChangeAtATime", "LeaderCompleteness"],
    "consensus/raft-one-at-a-time",
  ),
  mutant(
    "membership/M5",
    "During joint consensus the majority of the new voters is enough.",
    {
      hasQuorum: (configuration, agrees) => hasQuorum({ ...configuration, votersOutgoing: [] }, agrees),
      heldByQuorum: ({ voters }, matchIndex) => majorityAmong(voters, matchIndex),
    },
    ["CommittedOnQuorum", "ElectableIsComplete", "LeaderCompleteness"],
    "consensus/raft-members",
  ),
  mutant(
    "membership/M6",
    "When the log is truncated, the configuration of a deleted entry stays in force.",
    { rollsBackConfiguration: () => false },
    ["ConfigurationFromLog"],
    "consensus/raft-one-at-a-time",
  ),
  mutant(
    "membership/M10",
    "A leader leaves the joint configuration again and again, because it looks at the committed configuration instead of the latest one.",
    {
      jointToLeave: (_latest, committed) => (isJoint(committed.configuration) ? committed : null),
    },
    ["OneChangeAtATime"],
    "consensus/raft-members",
  ),
  mutant(
    "membership/M7",
    "A server restarts under its old id without its log.",
    { fault: forgetsAtRestart },
    ["LeaderCompleteness", "OneVote"],
    "consensus/raft-safety",
  ),
  mutant(
    "membership/snapshot-has-present-members",
    "A snapshot holds the configuration in force when it is saved, not the one at its index.",
    { fault: snapshotHasPresentMembers },
    ["SnapshotHasConfiguration"],
    "consensus/raft-members",
  ),
  mutant(
    "membership/keeps-members-at-install",
    "A server that installs a snapshot keeps its old configuration.",
    { fault: keepsMembersAtInstall },
    ["ConfigurationFromLog"],
    "consensus/raft-members",
  ),
  mutant(
    "membership/voters-of-file-at-restart",
    "A restarted server uses the voters of its configuration file, not those of its snapshot.",
    { fault: votersOfFileAtRestart },
    ["ConfigurationFromLog", "SnapshotHasConfiguration"],
    "consensus/raft-members",
  ),
];

const reads: readonly Mutant[] = [
  mutant(
    "reads/L6",
    "Leases are measured on the time-of-day clock, which may be stepped.",
    { leaseClock: () => "wall" },
    ["ReadsAreFresh", "LIN"],
    "consensus/raft-lease",
  ),
  mutant(
    "reads/L1",
    "A leader answers reads without confirming with a quorum that it still leads.",
    { readsAskQuorum: () => false },
    ["ReadsAreFresh", "LIN"],
  ),
  mutant(
    "reads/L2",
    "A new leader answers reads before it has committed an entry of its term.",
    { mayRead: () => true },
    ["ReadsAreFresh", "LIN"],
  ),
  mutant(
    "reads/L8",
    "After a restart, the reply to an old read request confirms a new one with the same number.",
    { isOwnRead: () => true },
    ["ReadsAreFresh", "LIN"],
    "consensus/raft-swarm",
  ),
  mutant(
    "reads/any-answer-confirms",
    "The reply to an earlier read request confirms reads that arrived later.",
    { fault: anyAnswerConfirmsReads },
    ["ReadsAreFresh", "LIN"],
  ),
  mutant(
    "reads/lease-after-transfer",
    "During a leadership transfer the old leader still answers reads by its lease, although the new one may lead.",
    { fault: keepsLeaseInTransfer },
    ["ReadsAreFresh", "LIN"],
    "consensus/raft-lease-transfer",
  ),
  mutant(
    "reads/L4",
    "A read is answered before the replica has applied the log up to the read index.",
    { answersRead: () => true },
    ["ReadsAreFresh", "LIN"],
  ),
];

const limits: readonly Mutant[] = [
  mutant(
    "raft/counts-applied-bytes",
    "One byte of each applied command still counts as outstanding, until the leader refuses every command.",
    { fault: keepsCountingApplied },
    ["SumsAreRight", "NNAR1"],
    "consensus/raft-limits",
  ),
  mutant(
    "raft/counts-refused-reads",
    "Reads that timed out still count as outstanding, until a follower refuses every read.",
    { fault: keepsCountingReads },
    ["SumsAreRight", "NNAR1"],
    "consensus/raft-limits",
  ),
];

const damage: readonly Mutant[] = [
  mutant(
    "raft/truncates-damage",
    "A server cuts its log where it is damaged, and votes as if it had never had the rest.",
    { doubtsOwnLog: () => false },
    ["KeepsAcknowledged", "LeaderCompleteness"],
    "consensus/raft-damage",
  ),
  mutant(
    "raft/last-write-is-torn",
    "An unreadable last write always counts as torn, although it may have been synced and acknowledged.",
    { doubtsOwnLog: (isCertain) => isCertain },
    ["KeepsAcknowledged", "LeaderCompleteness"],
    "consensus/raft-damage",
  ),
  mutant(
    "raft/repaired-too-early",
    "A repair ends with the first entry of the leader's term, although later ones are committed.",
    { hasCaughtUp: (hasEntryOfTerm) => hasEntryOfTerm },
    ["KeepsAcknowledged", "LeaderCompleteness"],
    "consensus/raft-damage",
  ),
  mutant(
    "raft/trusts-match-index",
    "A leader never sends entries again that a follower has acknowledged.",
    { resendsLost: () => false },
    ["RepairEnds", "NNAR1"],
    "consensus/raft-damage",
  ),
];

/** Known bugs of Raft, and equivalent changes that must not be reported. */
export const raftMutants: readonly Mutant[] = [
  ...elections,
  ...replication,
  ...diskSpace,
  ...snapshots,
  ...members,
  ...reads,
  ...limits,
  ...damage,
];

export const raftServiceBugNames: BugNames = {
  "raft/R1": "figure-8",
  "raft/R2": "volatile-vote",
  "raft/R4": "lax-log-check",
  "raft/R5": "compares-commit-index",
  "raft/R7": "unsorted-quorum",
  "raft/R9": "pre-vote-reply-in-old-term",
  "raft/R10": "pre-vote-raises-term",
  "raft/R11": "late-pre-vote-counts",
  "raft/R12": "pre-vote-in-transfer",
  "raft/R13": "no-quorum-check",
  "raft/R15": "learner-refuses-vote",
  "raft/R16": "always-truncates",
  "raft/R17": "commits-whole-log",
  "raft/R20": "counts-old-replies",
  "raft/R21": "durable-index-not-lowered",
  "raft/R23": "conflict-below-snapshot",
  "raft/R24": "counts-itself-early",
  "raft/R25": "acknowledges-early",
  "raft/R27": "sync-notices-out-of-order",
  "raft/R29": "skips-pages",
  "raft/R31": "skips-large-entries",
  "raft/R32": "keeps-conflicting-entries",
  "raft/R34": "never-backs-up",
  "raft/R35": "proposes-in-transfer",
  "snapshot/S1": "installs-old-snapshot",
  "membership/M1": "changes-members-too-early",
  "membership/M2": "two-changes-at-once",
  "membership/M5": "new-majority-alone",
  "membership/M6": "keeps-truncated-configuration",
  "membership/M7": "returns-without-log",
  "membership/M10": "leaves-joint-repeatedly",
  "reads/L1": "reads-without-quorum",
  "reads/L2": "reads-before-first-commit",
  "reads/L4": "reads-before-apply",
  "reads/L6": "lease-on-time-of-day",
  "reads/L8": "counts-old-read-replies",
};
