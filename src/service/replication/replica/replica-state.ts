import type { NodeId } from "../../../model/index.ts";
import { membersOf } from "../../consensus/raft/configuration.ts";
import type { Configuration, Repair, ReplicatedLog, Role, Term } from "../../consensus/raft/index.ts";
import type { Principal } from "../access-control.ts";
import type { Answered, Mode } from "../apply/host-options.ts";
import type { ClientUrls } from "../client-urls.ts";
import type { CommandEnd, CommandRun, Entry } from "../entry.ts";
import type { ToClient } from "../service-messages.ts";
import type { Restore, Timeline } from "../timeline.ts";
import { type Forwarding, noForwarding, type SpaceReport } from "./forwarding.ts";
import { type HashReports, noReports } from "./hash-reports.ts";
import { emptySchedule, type QueryBatch, type Schedule } from "./query-schedule.ts";
import type { OperatorAction, ReplicaStatus } from "./replica-port.ts";

/** A client's batch of commands (a `CommandRun`), and the client that sent it. */
export interface Sent {
  readonly client: number;
  readonly run: CommandRun;
  /** The outcomes of the batch's first commands, if `run` is only the rest that their decision has left out. */
  readonly earlier?: readonly CommandEnd<unknown>[];
}

export const countOf = (sent: readonly Sent[]): number => sent.reduce((sum, { run }) => sum + run.count, 0);

/** The requests that wait for one entry to be applied. */
export type Waiting =
  | {
      readonly kind: "open";
      readonly client: number;
      readonly token: number;
      readonly principal?: Principal;
      term: Term;
    }
  | {
      readonly kind: "execute";
      readonly sent: readonly Sent[];
      readonly commands: number;
      term: Term;
      /** Marks the one entry that a deciding leader has in flight. */
      readonly isOwn?: true;
    };

/**
 * Maximum answers in one message. With several smaller messages, a client can send new queries while the remaining
 * answers are still arriving.
 */
const answersMax = 64;

/** Builds the replies for a batch of queries: complete answers, first parts and failures. */
export const repliesTo = <Result>(
  { ids }: QueryBatch<unknown>,
  index: number,
  answers: readonly Answered<Result>[],
  { role, leader }: Pick<ReplicaState<unknown>, "role" | "leader">,
): ToClient<never, Result>[] => {
  const replies: ToClient<never, Result>[] = [];
  const failed: number[] = [];
  let whole: { kind: "results"; index: number; ids: number[]; results: Result[] } | null = null;
  answers.forEach((answer, at) => {
    const id = ids[at]!;
    if (answer.kind === "held" || answer.kind === "followed") return;
    if (answer.kind === "too large")
      replies.push({ kind: "queries refused", ids: [id], why: answer.kind, leader: null });
    else if (answer.kind === "other version")
      replies.push({
        kind: "queries refused",
        ids: [id],
        why: role === "leader" ? "overloaded" : "not leader",
        leader,
      });
    else if (answer.kind !== "answer") failed.push(id);
    else if (!answer.isLast) replies.push({ kind: "part", id, index, number: 0, result: answer.result, isLast: false });
    else {
      if (whole === null || whole.ids.length === answersMax) {
        whole = { kind: "results", index, ids: [], results: [] };
        replies.push(whole);
      }
      whole.ids.push(id);
      whole.results.push(answer.result);
    }
  });
  if (failed.length > 0) replies.push({ kind: "queries refused", ids: failed, why: "machine failed", leader: null });
  return replies;
};

/** The state of one client's feed: the queries whose results the replica pushes to that client (see `feeds.ts`). */
export interface Feed {
  size: number;
  /** The ids of the queries that have unsent results. */
  readonly behind: Set<number>;
  /** `once`: a progress report waits for its read index. `again`: another report was requested in the meantime. */
  asking: "no" | "once" | "again";
  /** The position in the last progress report, and how many more periodic reports may repeat that position. */
  reported: number;
  repeatsLeft: number;
}

/** What a replica knows about its own and its peers' disk space. A *check* is one call of `checkSpace`. */
export interface Space {
  /** Whether the host reported a full disk at the last check. */
  isLow: boolean;
  /** Whether this follower lacks the disk space for what its leader sends. */
  isBehind: boolean;
  /** For each peer, the last report that this replica sent in the current session with that peer. */
  readonly reported: Map<NodeId, SpaceReport>;
  /** The latest report of each connected replica whose space is limited. */
  readonly reports: Map<NodeId, SpaceReport>;
  /**
   * Whether no majority of the voters has free space. The next two fields are the largest `spareBytes` and `logBytes`
   * that all voters of some majority have. In all three fields, this replica counts as having space.
   */
  isMajorityLow: boolean;
  majoritySpareBytes: number;
  majorityLogBytes: number;
  /** The expected size of the next snapshot, and the bytes of the snapshot in progress so far. */
  snapshotBytes: number;
  slicedBytes: number;
  /**
   * The bytes by which unfinished snapshots have exceeded their estimate. This is added to the next estimate, because a
   * snapshot that doesn't fit would otherwise be retried forever.
   */
  misjudgedBytes: number;
  /**
   * The largest estimate of a checkpoint's size since the last checkpoint began. If the state has shrunk since this
   * peak, a new checkpoint frees the difference.
   */
  peakBytes: number;
  /** The host's `loggedBytes` at the last snapshot. */
  loggedAt: number;
  checks: number;
  /** The value of `checks` before which damage to the log causes no further snapshot. */
  repairsFrom?: number;
  /** The replica's `weight` at the last regular decision about a checkpoint, which comes every `passMs`. */
  weightBefore: number;
  /** The number of checks since the snapshot in progress produced its last chunk. */
  idleChecks: number;
  /** For this many more checks, the leader assumes that a lack of room is temporary, and that snapshots will end it. */
  hopefulChecks: number;
  isRestoring: boolean;
  /**
   * The phase of an operator's request to free space: the state machine is `cleaning` its files, or the replica is
   * `saving` a snapshot.
   */
  hurry: "no" | "cleaning" | "saving";
  /** The value of `checks` after which the operator's request is answered, even if the work is unfinished. */
  hurryUntil: number;
}

/** A leader's progress in its term. */
export interface Deciding {
  /** Whether the term's epoch is committed. Until then the state may lack entries of earlier terms. */
  hasEpoch: boolean;
  /** Whether the state machine is making an entry, or that entry is in flight. */
  isBusy: boolean;
  /** The commands that the state machine is deciding. */
  asked: readonly Sent[];
  /** Whether an entry is needed even without commands. */
  isDue: boolean;
  /** The log has refused an entry. Without new commands, the next one waits for the timer. */
  isRefused: boolean;
  /** Whether queries must wait for the decision in flight. */
  delaysQueries: boolean;
  /** After a base has failed: the value of `ledMs` at which to try again, and the delay that led to it. */
  retry: { readonly atMs: number; readonly delayMs: number } | null;
  handOvers: number;
  /** The value of `ledMs` since which no connected voter has code for the state. */
  strandedAtMs: number | null;
}

/** The volatile state of a replica, without the state machine. After a crash it is rebuilt from the log. */
export interface ReplicaState<Query> {
  role: Role;
  term: Term;
  leader: NodeId | null;
  /** How often this replica has learned of a new leader since its start. */
  leaderChanges: number;
  /** The service time: the latest time in the log, plus the time that this replica has since counted as leader. */
  timeMs: number;
  /** The service time of the last entry that was committed, or proposed to advance the time. */
  carriedMs: number;
  /** The time that this leader has counted in its term. */
  ledMs: number;
  /** The current delay of the timer that counts the service time. */
  stepMs: number;
  /** The service time of the last committed entry. */
  committedMs: number;
  /** The service time of the last committed commands, or of a later snapshot that was restored. */
  executedMs: number;
  /** The id of the last request to the log or to the state machine. */
  lastId: number;
  applied: number;
  /** The damage that the log is repairing. Absent if there is none. */
  repair?: Repair;
  /**
   * Present from the start of a standstill until the state has caught up. The replica is `waiting` until it can follow
   * a leader, then `reading` a read index, and then `applying` entries up to that index.
   */
  catchingUp?:
    | { readonly kind: "waiting" }
    | { readonly kind: "reading"; readonly id: number }
    | { readonly kind: "applying"; readonly index: number };
  /** The disk is full, so ordinary commands are refused. */
  isFull: boolean;
  /**
   * Whether the log is looking for another leader because this disk is full. If the log finds none, it refuses the
   * request with the id `spaceRequest`.
   */
  handsOver: boolean;
  spaceRequest: number;
  /** Absent if the host does not report its disk space. */
  space?: Space;
  /** As of the last entry that the state machine has applied. Absent while replicas execute the commands. */
  mode?: Mode;
  /** Present while this replica leads, if its state machine runs in transactions. */
  deciding?: Deciding;
  /** The versions of the peers' state machines, as they last announced them. Absent without transactions. */
  versions?: Map<NodeId, number>;
  /** Whether this replica has executed commands since its start. */
  hasExecuted?: true;
  /** Commands queued for the next batch. */
  sent: Sent[];
  /** The number of commands in `sent`, `proposed` and `waiting`. */
  commands: number;
  /** Proposals that are not in the log yet, by request id. */
  proposed: Map<number, Waiting>;
  /** Proposals that are in the log and not applied yet, by index. */
  waiting: Map<number, Waiting>;
  /** Linearizable queries queued for the next read index. */
  batch: QueryBatch<Query>[];
  /** Batches that wait for their read index, by request id. */
  reading: Map<number, readonly QueryBatch<Query>[]>;
  /** The backups that wait for their read index, by request id. */
  backupReads?: Map<number, { readonly id: number; readonly principal?: Principal }>;
  /** The number of queries in `batch` and `reading`. */
  queries: number;
  /** The queries that need no read index, or have reached theirs, and now wait for the state machine. */
  readonly schedule: Schedule<Query>;
  /** The feed of each client that follows queries. Absent until the first query is followed. */
  feeds?: Map<number, Feed>;
  /**
   * Clients that this replica turned away because they need the leader. The replica redirects these clients as soon as
   * it learns of a new leader.
   */
  seeking: Set<number>;
  /** Sessions that this leader is evicting, until their `close` entry is applied. */
  closing: Set<number>;
  readonly forwarding: Forwarding;
  /** The total weight of the applied entries (see `countEntry`), and that total when the last snapshot started. */
  weight: number;
  snapshotWeight: number;
  /** The estimated size of the last snapshot, and of the commands and changes that were applied since it began. */
  snapshotBytes: number;
  appliedBytes: number;
  /** The index of the last durable snapshot, and of the snapshot in progress. */
  snapshotAt: number;
  takingAt: number | null;
  /** Set from a snapshot that failed until one succeeds. No snapshot begins while the replica waits for `delayMs`. */
  snapshotRetry?: { readonly delayMs: number; isWaiting: boolean };
  /** Set once this replica has taken or restored a checkpoint. */
  hasCheckpoint?: true;
  /** Set if the state machine has released files since the last snapshot began. Only a new snapshot frees them. */
  hasUnusedFiles?: true;
  /** Set while the host waits for the checkpoint in progress, in order to stop the replica afterwards. */
  isStopping?: true;
  /** The number of chunks in the last snapshot, as a measure of the state's size. */
  chunks: number;
  readonly hashes: HashReports;
  /** The index of the last committed entry or restored snapshot. The next committed entry has the index after it. */
  commit: number;
  configuration: Configuration;
  /** The next service time at which the state machine has work to do. */
  dueMs: number;
  /** The features that each replica announced last. */
  readonly features: Map<NodeId, readonly string[]>;
  /** The combined effect of all committed epoch entries, or null before the first one. */
  timeline: Timeline | null;
  /** The members' etcd URLs as of the last committed entry, and this leader's pending proposal to change them. */
  urls?: ClientUrls;
  urlsProposal?: { readonly request: number; readonly term: Term };
  /** The latest restore that was declared at this replica. Until it is committed, linearizable queries are rejected. */
  restore: Restore | null;
  /** The id of the request that proposed this leader's epoch entry, or 0 if it has not proposed one. */
  epochRequest: number;
  /** Pending operations by request id. `index` is set once the operation's entry is in the log, `to` for a transfer. */
  operating: Map<
    number,
    { readonly id: number; readonly kind: OperatorAction["kind"]; readonly to?: NodeId; index?: number }
  >;
}

export const newReplica = <Query>(): ReplicaState<Query> => ({
  role: "follower",
  term: 0,
  leader: null,
  leaderChanges: 0,
  timeMs: 0,
  carriedMs: 0,
  ledMs: 0,
  stepMs: 0,
  committedMs: 0,
  executedMs: 0,
  lastId: 0,
  applied: 0,
  isFull: false,
  handsOver: false,
  spaceRequest: 0,
  sent: [],
  commands: 0,
  proposed: new Map(),
  waiting: new Map(),
  batch: [],
  reading: new Map(),
  queries: 0,
  schedule: emptySchedule(),
  seeking: new Set(),
  closing: new Set(),
  forwarding: noForwarding(),
  weight: 0,
  snapshotWeight: 0,
  snapshotBytes: 0,
  appliedBytes: 0,
  snapshotAt: 0,
  takingAt: null,
  chunks: 0,
  hashes: noReports(),
  commit: 0,
  configuration: { voters: [], votersOutgoing: [], learners: [] },
  dueMs: Number.MAX_SAFE_INTEGER,
  features: new Map(),
  timeline: null,
  restore: null,
  epochRequest: 0,
  operating: new Map(),
});

/** Whether every current member has announced a feature. A member that was never reached counts as lacking it. */
export const everyMemberKnows = <Q>(
  { configuration, features }: Pick<ReplicaState<Q>, "configuration" | "features">,
  self: NodeId,
  feature: string,
): boolean =>
  membersOf(configuration).every((member) => member === self || (features.get(member) ?? []).includes(feature));

export const clientsOf = (waiting: Waiting): readonly number[] =>
  waiting.kind === "open" ? [waiting.client] : waiting.sent.map(({ client }) => client);

/** How much an entry counts towards the next snapshot. */
export const weightOf = (entry: Entry): number => {
  if (entry.kind === "decision") return Math.max(1, entry.ends.length);
  if (entry.kind !== "execute") return 1;
  let commands = 0;
  for (const { count } of entry.runs) commands += count;
  return commands;
};

/** Maximum commands and bytes of one entry. A client's batch that exceeds them gets an entry to itself. */
const entryCommandsMax = 1_024;
const entryBytesMax = 262_144;

/** Groups the clients' batches into entries, within `entryCommandsMax` and `entryBytesMax`. */
export const entriesOf = (sent: readonly Sent[]): Sent[][] => {
  const entries: Sent[][] = [];
  let commands = entryCommandsMax;
  let bytes = 0;
  for (const one of sent) {
    const { count, commands: encoded } = one.run;
    commands += count;
    bytes += encoded.length;
    if (commands > entryCommandsMax || bytes > entryBytesMax) {
      entries.push([]);
      commands = count;
      bytes = encoded.length;
    }
    entries.at(-1)!.push(one);
  }
  return entries;
};

export const executeEntry = (timeMs: number, some: readonly Sent[], setting: number | undefined): Entry => {
  const runs = some.map(({ run }) => run);
  return setting === undefined ? { kind: "execute", timeMs, runs } : { kind: "execute", timeMs, runs, setting };
};

/** Removes and returns the batch of queries that waited for a read index. */
export const takeBatch = <Q>(s: ReplicaState<Q>, id: number): readonly QueryBatch<Q>[] => {
  const batch = s.reading.get(id) ?? [];
  s.reading.delete(id);
  for (const { ids } of batch) s.queries -= ids.length;
  return batch;
};

/** About this many commands of 256 bytes take as much memory in the log as one snapshot chunk does. */
const entriesPerChunk = 256;
/** Snapshots up to this size are cheap enough to take at the minimum interval. */
const smallChunks = 16;

/**
 * The number of entries until the next snapshot. It grows with the size of the last snapshot, so that a large state is
 * not rewritten after every few commands.
 */
export const snapshotInterval = ({ chunks }: { readonly chunks: number }, atLeast: number): number =>
  Math.max(atLeast, chunks <= smallChunks ? 0 : chunks * entriesPerChunk);

export const isBehindForSpace = ({ space, role }: ReplicaState<unknown>): boolean =>
  space?.isBehind === true && role !== "leader";

export const statusOf = (
  s: ReplicaState<unknown>,
  hashedAt: number,
  stateHash: number | null,
  stateFault: string | null,
): ReplicaStatus => {
  const { role, term, leader, applied, commit, configuration, commands, snapshotAt, hashes } = s;
  return {
    role,
    term,
    leader,
    applied,
    commit,
    stateHash,
    stateFault,
    hashedAt,
    configuration,
    snapshot: snapshotAt,
    waiting: commands,
    divergedAt: hashes.divergedAt,
    spaceLow: s.isFull,
    leaderChanges: s.leaderChanges,
    ...(s.mode?.version != null && { stateVersion: s.mode.version }),
    ...(s.repair && { repair: s.repair }),
    ...(role === "leader" && (s.isFull || s.space?.isMajorityLow === true) && { refusesWrites: true }),
    ...(isBehindForSpace(s) && { behindForSpace: true }),
    ...(s.catchingUp && { catchesUp: true }),
    ...(s.timeline && { origin: s.timeline.origin }),
    ...(s.timeline !== null && s.timeline.floor > 0 && { isRestored: true }),
  };
};

/** Records whether the disk has space. If the disk is full, the log looks for another leader. */
export const setDiskSpace = (
  s: ReplicaState<unknown>,
  log: Pick<ReplicatedLog<never, never>["requests"], "diskSpace">,
  hasSpace: boolean,
): void => {
  s.isFull = !hasSpace;
  s.handsOver = s.isFull && log.diskSpace !== undefined;
  s.spaceRequest = ++s.lastId;
  log.diskSpace?.(s.spaceRequest, hasSpace);
};
