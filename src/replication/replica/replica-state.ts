import { membersOf } from "../../consensus/raft/configuration.ts";
import type { Configuration, ReplicatedLog, Role, Term } from "../../consensus/raft/index.ts";
import type { NodeId } from "../../model/index.ts";
import type { Answered } from "../apply/host-options.ts";
import type { CommandRun, Entry } from "../entry.ts";
import type { ToClient } from "../service-messages.ts";
import type { Restore, Timeline } from "../timeline.ts";
import { type Forwarding, noForwarding } from "./forwarding.ts";
import { type HashReports, noReports } from "./hash-reports.ts";
import { type Asked, emptySchedule, type Schedule } from "./query-schedule.ts";
import type { OperatorAction, ReplicaStatus } from "./replica-port.ts";

/** A run of commands, and who sent it. */
export interface Sent {
  readonly client: number;
  readonly run: CommandRun;
}

/** Who waits for the end of an entry. */
export type Waiting =
  | { readonly kind: "open"; readonly client: number; readonly token: number; term: Term }
  | { readonly kind: "execute"; readonly sent: readonly Sent[]; readonly commands: number; term: Term };

/** Answers of one message. A client that gets several can ask again while others are still on their way. */
const answersMax = 64;

/** Queries that came together have their answers, or the first parts of them. */
export const repliesTo = <Result>(
  { ids }: Asked<unknown>,
  index: number,
  answers: readonly Answered<Result>[],
): ToClient<never, Result>[] => {
  const replies: ToClient<never, Result>[] = [];
  const failed: number[] = [];
  let whole: { kind: "results"; index: number; ids: number[]; results: Result[] } | null = null;
  answers.forEach((answer, at) => {
    const id = ids[at]!;
    if (answer.kind === "held") return;
    if (answer.kind === "too large")
      replies.push({ kind: "queries refused", ids: [id], why: answer.kind, leader: null });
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

/** All that a replica knows beside the machine's own state; after a crash the log says it again. */
export interface ReplicaState<Query> {
  role: Role;
  term: Term;
  leader: NodeId | null;
  /** The service's time: the last that was seen in the log, and what the leader counted since. */
  timeMs: number;
  /** The time that the last entry carried. */
  carriedMs: number;
  /** The time that this leader has counted in its term, until the term is no longer young. */
  ledMs: number;
  /** The delay of the timer by which it counts. */
  stepMs: number;
  /** The time of the last committed entry. */
  committedMs: number;
  /** The last request to a port below. */
  lastId: number;
  applied: number;
  /** Commands are refused: the disk is nearly full. */
  isFull: boolean;
  /** While they are, another replica is sought that has space and can lead. The log refuses this request if there is none. */
  handsOver: boolean;
  spaceRequest: number;
  /** Commands that came since the last entry was made. */
  sent: Sent[];
  /** How many commands there are in those, in `proposed` and in `waiting`. */
  commands: number;
  /** Proposals that are not in the log yet, by their request. */
  proposed: Map<number, Waiting>;
  /** Those that are, by index. */
  waiting: Map<number, Waiting>;
  /** Linearizable queries that came since the log was asked last. */
  batch: Asked<Query>[];
  /** Batches for which the log was asked, by request. */
  reading: Map<number, readonly Asked<Query>[]>;
  /** How many there are in all batches. */
  queries: number;
  /** Queries that no longer wait for the log. */
  readonly schedule: Schedule<Query>;
  /** Clients that asked here for what the leader alone gives: they are told as soon as there is another one. */
  seeking: Set<number>;
  /** Sessions that this leader has put an end to, to make room; those whose end was applied are taken out. */
  closing: Set<number>;
  readonly forwarding: Forwarding;
  /** Entries that were applied, each counted as many as it has commands; and how many when the last snapshot was begun. */
  weight: number;
  snapshotWeight: number;
  /** Index of the last snapshot that is durable, and of the one that is being made. */
  snapshotAt: number;
  takingAt: number | null;
  /** Chunks of the last snapshot that was made or restored: how large the state is. */
  chunks: number;
  readonly hashes: HashReports;
  commit: number;
  configuration: Configuration;
  /** The service's time at which the machine has something to do by itself. */
  dueMs: number;
  /** What each other replica announced last. */
  readonly features: Map<NodeId, readonly string[]>;
  /** As of the last committed entry. */
  timeline: Timeline | null;
  /** The latest restore that was declared here. While it is pending, the state must not be read as current. */
  restore: Restore | null;
  /** The request that logged the epoch of this leader; 0 while there is none. */
  epochRequest: number;
  /** Operations under way, by request to the log, and where they are in the log, by index. */
  operating: Map<number, { readonly id: number; readonly kind: OperatorAction["kind"]; index?: number }>;
}

/** Before anything was heard. */
export const newReplica = <Query>(): ReplicaState<Query> => ({
  role: "follower",
  term: 0,
  leader: null,
  timeMs: 0,
  carriedMs: 0,
  ledMs: 0,
  stepMs: 0,
  committedMs: 0,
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

/** Whether every current member announced a feature. One that was never seen counts as not knowing it. */
export const everyMemberKnows = <Q>(
  { configuration, features }: Pick<ReplicaState<Q>, "configuration" | "features">,
  self: NodeId,
  feature: string,
): boolean =>
  membersOf(configuration).every((member) => member === self || (features.get(member) ?? []).includes(feature));

/** Who waits. */
export const clientsOf = (waiting: Waiting): readonly number[] =>
  waiting.kind === "open" ? [waiting.client] : waiting.sent.map(({ client }) => client);

/** How much an entry counts towards the next snapshot. */
export const weightOf = (entry: Entry): number => {
  if (entry.kind !== "execute") return 1;
  let commands = 0;
  for (const { count } of entry.runs) commands += count;
  return commands;
};

/** Commands and bytes of one entry at most; a run that has more goes alone. */
const entryCommandsMax = 1_024;
const entryBytesMax = 262_144;

/** What was sent, in entries. */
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

/** An entry with what some clients sent. */
export const executeEntry = (timeMs: number, some: readonly Sent[], setting: number | undefined): Entry => {
  const runs = some.map(({ run }) => run);
  return setting === undefined ? { kind: "execute", timeMs, runs } : { kind: "execute", timeMs, runs, setting };
};

/** The queries for which the log was asked, which wait no longer. */
export const takeBatch = <Q>(s: ReplicaState<Q>, id: number): readonly Asked<Q>[] => {
  const batch = s.reading.get(id) ?? [];
  s.reading.delete(id);
  for (const { ids } of batch) s.queries -= ids.length;
  return batch;
};

/** So many commands weigh about as much as a chunk, at some 256 bytes each: the log is in memory too. */
const entriesPerChunk = 256;
/** A snapshot of so few chunks is no burden. */
const smallChunks = 16;

/**
 * Entries from one snapshot to the next: as many as the last snapshot weighs, or a large state would be written out whole
 * again and again for a few commands.
 */
export const entriesToNext = ({ chunks }: { readonly chunks: number }, atLeast: number): number =>
  Math.max(atLeast, chunks <= smallChunks ? 0 : chunks * entriesPerChunk);

/** How the replica stands, with the hash of the state right after `hashedAt`. */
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
    ...(s.timeline && { origin: s.timeline.origin }),
  };
};

/** The disk has space, or no longer. The log then seeks another leader, if it can. */
export const tellSpace = (
  s: ReplicaState<unknown>,
  log: Pick<ReplicatedLog<never, never>["requests"], "diskSpace">,
  hasSpace: boolean,
): void => {
  s.isFull = !hasSpace;
  s.handsOver = s.isFull && log.diskSpace !== undefined;
  s.spaceRequest = ++s.lastId;
  log.diskSpace?.(s.spaceRequest, hasSpace);
};
