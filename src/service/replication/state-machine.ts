import { clone, encodeCompact, hashPlain53, PlainDataError, refusalOf } from "../../model/index.ts";
import { ENCODED_BYTES_MAX } from "../../model/plain/format.ts";
import type { AccessControl } from "./access-control.ts";
import type { Volume } from "./files/volume.ts";
import { plainBytes } from "./plain-bytes.ts";

/** The context of a command: its position in the log, and the time that the log records. */
export interface Turn {
  /** The index of the log entry. Indexes may have gaps, and one entry may hold several commands. */
  readonly index: number;
  /** The position within the entry, from 0. The pair of `index` and `place` is unique and increases. */
  readonly place: number;
  /**
   * The service time in milliseconds. The leader counts it and writes it to the log, so every replica sees the same
   * value. It never decreases, and stops while there is no leader. It is not the time of day.
   */
  readonly timeMs: number;
  /** The `setting` of the leader that logged the command. Undefined if that leader had none. */
  readonly setting?: number | undefined;
  /**
   * Measures the cost of an expensive command. `apply` adds the bytes that it reads and returns to `spent`, and should
   * refuse a command that would exceed `max`. Clients that spend a lot are throttled. If `spent` stays 0, the size of
   * the answer counts instead. Undefined for entries before the log's first epoch, and with PBFT.
   */
  readonly meter?: { spent: number; readonly max: number } | undefined;
  /**
   * A random number that changes with every leader. Add it to a counter to get ids that are not reused after a restore.
   * It is at least 2^52, so such an id can't be an index of an array. Absent for entries before the log's first epoch,
   * and with PBFT.
   */
  readonly idOffset?: number;
  /** The features that earlier entries of the log have brought into use. Absent if there are none. */
  readonly features?: readonly string[];
}

/** A chunk of a snapshot, and the cursor of the next one. `next` is null for the last chunk. */
export interface Slice {
  /** Plain data. About 64 KiB is a good size, because a chunk is built and sent in one step. */
  readonly chunk: unknown;
  readonly next: string | null;
}

/** Takes and restores snapshots of a large state in chunks, so that no step blocks the replica for long. */
export interface Slicing<State> {
  /** An immutable view of the state: later commands must not change it. It must be cheap even for a large state. */
  view(state: State): State;
  /** The chunk of a view that starts at `cursor`. The first cursor is null. */
  slice(view: State, cursor: string | null): Slice;
  /**
   * Adds a chunk to a state and returns the state. Restoring starts from `init()` and adds the chunks in order. The
   * chunk is a copy, so the state may keep and change its parts.
   */
  restore(state: State, chunk: unknown, version: number): State;
}

/** A part of a long answer, and the cursor of the next one. `next` is null for the last part. */
export interface Part<Result> {
  readonly result: Result;
  /** Plain data. */
  readonly next: unknown;
  /**
   * The bytes that were read and returned for this part. A replica shares its time between clients by this number.
   * If it is absent, the part counts as its size plus 64 KiB.
   */
  readonly work?: number;
}

/** Answers long queries in parts, so that no step blocks the replica for long. */
export interface Parts<State, Query, Result> {
  /** The part of the answer that starts at `cursor`. The first cursor is null. All parts read the same state. */
  part(state: State, query: Query, cursor: unknown): Part<Result>;
  /** Joins one or more parts into the complete answer. */
  join(parts: readonly Result[]): Result;
}

/** Long polling: a replica holds a query with an empty result until the result may have changed or a timeout passes. */
export interface LongPolling<State, Query, Result> {
  /** Whether a result is empty. An empty result must fit into one part. */
  isEmpty(result: Result): boolean;
  /** A number that increases when the state changes, such as a revision. */
  position(state: State): number;
  /** The one thing that a held query waits for, such as a key; null if there are several. See `topics`. */
  topicOf?(query: Query): string | null;
  /** The topics of a query that has several: from `from` up to but excluding `end`, or without an end if that is null. */
  rangeOf?(query: Query): { readonly from: string; readonly end: string | null };
  /**
   * Describes the changes after a position, to find the held queries that they affect. Called once for each log entry.
   */
  changesSince(
    state: State,
    position: number,
  ): {
    /** Whether the changes may affect a query. Return false only if its result is still empty. */
    concern(query: Query): boolean;
    /** The topics that have changed. Queries with another topic are not tested. If absent, all queries are tested. */
    readonly topics?: readonly string[];
    /**
     * A recent position that held queries should not fall behind, so that they can still resume at another replica. If
     * the horizon differs from that of the previous call, all long polls are tested, whatever their topic. Clients that
     * follow a query get a progress report once the horizon exceeds the position in their last report.
     */
    readonly horizon?: number;
  };
  /** Rewrites a held query to skip the changes up to a position, none of which affected it. */
  resumed(query: Query, position: number): Query;
  /** Lets clients follow a query: the replica pushes one result after the other. If absent, they get a long poll. */
  readonly following?: {
    /** The query to run first. It receives whatever the client sent, and must not throw. */
    first(query: Query): Query;
    /** The query to run after a result, and whether that result reached `position`. Null if nothing follows. */
    next(query: Query, result: Result, position: number): { readonly query: Query; readonly isCurrent: boolean } | null;
  };
}

/** Each leader logs its policy at the start of its term. */
export interface MachinePolicy<State> {
  /**
   * Returns this replica's policy, as plain data. The argument says whether the replica runs the state machine on
   * files, and how much memory the state may take, if that is known.
   */
  propose(replica: { readonly hasFiles: boolean; readonly memoryBytes?: number | undefined }): unknown;
  /** Applies the leader's policy from now on. `timeMs` is the current service time. */
  adopt(state: State, policy: unknown, timeMs: number): void;
}

/** The size of a state, for operators. */
export interface StateSize {
  /** The number of items, such as keys, rows or accounts. */
  readonly entries: number;
  readonly bytes: number;
  /** The quota, above which the state machine rejects commands. Absent if there is none. */
  readonly bytesMax?: number;
  /** Further numbers, by names in camel case. Each becomes a gauge: `openOrders` is `quorate_store_open_orders`. */
  readonly counts?: Readonly<Record<string, number>>;
}

/**
 * A state machine to replicate: a state, the commands that change it, and the queries that read it.
 *
 * `apply` changes the state in place. The state, which is an object or a collection, must be plain data, and so must
 * commands, answers, queries and results.
 *
 * Each command is a transaction: the leader alone runs it, and the log carries its changes. If `apply` throws, or leaves
 * a value that is not plain data, the command has no effect. It may run several times before one run counts.
 *
 * That does not hold for a state machine with `slicing`, `parts`, `polling`, `access` or files. Every replica executes
 * its commands, also after each restart. So its code must be deterministic and keep its meaning, and the changes before
 * an error remain.
 *
 * Source: Schneider 1990, Implementing Fault-Tolerant Services Using the State Machine Approach.
 */
export interface StateMachine<State, Command, Answer, Query = never, Result = never> {
  readonly name: string;
  /** Increase it when the form of the state changes. A replica never runs its code on a state of a newer version. */
  readonly version: number;
  /**
   * Changes a state of the version `from` to this version's form, in place or by returning a new state. It runs once, as
   * a transaction, when all replicas run this version. Only for state machines that run in transactions.
   */
  // biome-ignore lint/suspicious/noExplicitAny lint/suspicious/noConfusingVoidType: it has the form of an older version.
  migrate?(state: any, from: number): State | void;
  /** Returns the initial state. If that includes a constant, replicas get copies, unless it has functions or classes. */
  init(): State;
  /** Applies a command to `state` and returns the answer. */
  apply(state: State, command: Command, turn: Turn): Answer;
  /**
   * Whether a command starts or renews something that expires, such as a lease. Such a command must be cheap to apply:
   * it is never throttled, and overtakes the throttled commands of its client.
   */
  isKeepAlive?(command: Command): boolean;
  /**
   * Whether a command is still accepted on a full disk, because it adds nothing to the state: a deletion, or a renewal.
   * The leader asks before the command is validated. By default only keep-alives are accepted.
   */
  usesReserve?(command: Command): boolean;
  /** Answers a query. It must not change the state. */
  query(state: State, query: Query): Result;
  /**
   * Splits long answers into parts, which are read from a view. It requires `slicing`. By default `query` answers in
   * one piece.
   */
  readonly parts?: Parts<State, Query, Result>;
  /** For queries that wait for a change. */
  readonly polling?: LongPolling<State, Query, Result>;
  /** For large states. By default a snapshot copies the whole state at once, which is fine up to a few megabytes. */
  readonly slicing?: Slicing<State>;
  /**
   * Promises that `apply` neither keeps nor changes the byte arrays in a command. They are then views into the client's
   * message. By default each command gets copies.
   */
  readonly keepsNoBytes?: boolean;
  /**
   * A number that an operator configures for each replica, such as a quota. The log records the leader's value with
   * each command. `apply` must read `turn.setting` and not this field, or replicas with different settings diverge.
   */
  readonly setting?: number;
  /**
   * For options that affect the state but may be configured differently at each replica, such as how much history to
   * keep.
   */
  readonly policy?: MachinePolicy<State>;
  /** Decides who may do what. The key-value store has it. By default every client may do everything. */
  readonly access?: AccessControl<State, Command, Answer, Query, Result>;
  /**
   * Enables a feature at a log entry, once every replica supports it. Until then, the feature's commands must get the
   * same answer as in a release without the feature.
   */
  enable?(state: State, feature: string): void;
  /**
   * Called after a restore from a backup, when clients may hold numbers that this state has not issued yet. Raise
   * counters that must only increase to `floor`: the time of the restore in microseconds since 1970, or the operator's
   * `--revision`. Keep a counter that is higher already.
   */
  afterRestore?(state: State, floor: number): void;
  /**
   * Advances the service time. Called before each log entry, with or without commands. If it throws, the changes made so
   * far remain, the entry is applied, and the alarm is raised until a call succeeds.
   */
  passTime?(state: State, timeMs: number): void;
  /**
   * The next service time at which `passTime` has work to do. An idle service writes a log entry at that time. Infinity,
   * null and undefined mean that nothing is due. So do an error and any other value, which also raise the alarm.
   */
  dueMs?(state: State): number;
  /** The size of the state, for status and metrics. It is called often, so it must not scan the state. */
  size?(state: State): StateSize;
  /** A hash of the state below 2^53, by which replicas detect divergence. By default the whole state is hashed. */
  hash?(state: State): number;
  /**
   * Promises that all answers and results are plain data, and skips checking and copying them. An answer that breaks
   * the promise crashes every replica that sends it. Set this only if the speed matters and a test confirms the
   * promise.
   */
  readonly answersArePlain?: true;
  /** Set by `withFiles`. A replica that has files runs the result in place of this state machine. */
  onVolume?(volume: Volume): MachineOnVolume<State, Command, Answer, Query, Result>;
}

/** A state machine whose state refers to the files of a volume. */
export interface MachineOnVolume<State, Command, Answer, Query = never, Result = never>
  extends StateMachine<State, Command, Answer, Query, Result> {
  /**
   * Saves and restores the state without the content of the files, which the replica keeps and sends along. Chunks may
   * contain file numbers and offsets.
   *
   * `slice` may also write extra files. The checkpoint keeps such a file even after it is removed from the volume. So
   * remove each extra file once it is written, and again once `restore` has read it.
   */
  readonly checkpointing: Slicing<State>;
  /** Chunks with the content, for replicas that lack the files. */
  readonly slicing: Slicing<State>;
  /** Must not read files. */
  hash(state: State): number;
  /**
   * Continues work that `apply`, `passTime` or `afterRestore` has left unfinished, such as deleting many rows, and adds
   * that work to the meter in bytes. It should stop once `spent` exceeds `max`, and returns whether work is left. If
   * so, the replica serves its peers and then calls it again. In between, the replica calls only `size` on this state.
   */
  proceed?(state: State, meter: { spent: number; readonly max: number }): boolean;
  /**
   * Does a small part of local upkeep, such as moving live data out of a file that is mostly garbage. It must not
   * change what clients can observe. On a full disk it may append at most `roomBytes`, which is otherwise infinite or
   * absent. Returns whether there is more to do.
   */
  maintain?(state: State, roomBytes?: number): boolean;
  /**
   * Estimates the size of a checkpoint, without scanning the state. The replica sizes its reserve for a full disk by
   * this number. By default it uses the size of the last checkpoint.
   */
  checkpointBytes?(state: State): number;
}

/** Thrown if no replica can hash a state or take its snapshot: it is not plain data, or too large without `slicing`. */
export class MachineStateError extends Error {
  override readonly name: string = "MachineStateError";
  /** Identifies this class where `instanceof` can't, for example across workers. */
  readonly code: "MACHINE_STATE" = "MACHINE_STATE";
}

/**
 * Checks the result of a member of a state machine. An async function would work between log entries, and its errors
 * would end the process as unhandled rejections. @throws MachineStateError.
 */
export const synchronous = <T>(member: string, result: T): T => {
  if (typeof (result as PromiseLike<unknown> | undefined)?.then !== "function") return result;
  (result as PromiseLike<unknown>).then(undefined, () => undefined);
  throw new MachineStateError(`${member} returns a promise, but must not be async`);
};

/** @throws MachineStateError. */
export const initialStateOf = <State>(machine: { init(): State }): State => synchronous("init", machine.init());

const notPlainText = (machine: string, why: string): string =>
  `the state of the machine "${machine}" is not plain data: ${why}`;

/** The levels that a log record or a message wraps around a chunk or an answer. They count towards the limit. */
const envelopeDepth = 7;

/** Why an answer can't be sent or saved, or undefined. */
export const answerFault = (answer: unknown): string | undefined => refusalOf(answer, "answer", envelopeDepth);

/** Why a chunk of a snapshot can't be saved, or undefined. */
export const chunkFault = (machine: string, chunk: unknown, path = "chunk"): string | undefined => {
  const why = refusalOf(chunk, path, envelopeDepth);
  return why && notPlainText(machine, why);
};

/** @throws MachineStateError. */
export const checkPlain = (machine: string, value: unknown, path: "state" | "chunk"): void => {
  const fault = chunkFault(machine, value, path);
  if (fault !== undefined) throw new MachineStateError(fault);
};

/**
 * The limit for a state that is saved as one chunk: the largest encoded value, less room for the chunk's envelope in
 * the log.
 */
const wholeStateBytesMax = ENCODED_BYTES_MAX - 1_024;

/**
 * Whether a state fits into one chunk. Most states need not be encoded to find out, since an encoding is at most three
 * times the estimate of `plainBytes`.
 */
const fitsOneChunk = (state: unknown): boolean => {
  try {
    return 3 * plainBytes(state) <= wholeStateBytesMax || encodeCompact(state, "state").length <= wholeStateBytesMax;
  } catch (error) {
    if (error instanceof PlainDataError) return false;
    throw error;
  }
};

/** Why a state can't be saved as one chunk, or undefined. */
export const wholeStateFault = (machine: string, state: unknown): string | undefined => {
  const fault = chunkFault(machine, state, "state");
  if (fault !== undefined || fitsOneChunk(state)) return fault;
  return (
    `the state of the machine "${machine}" takes more than 1 GiB, which is too large for a snapshot in one chunk. ` +
    "Give the machine a `slicing`, then restart every replica with that program"
  );
};

const singleChunkSlicing = <State>(machine: string): Slicing<State> => ({
  view(state) {
    // `clone` accepts some values that the disk rejects. Check here, where the error can name the path in the state.
    const fault = wholeStateFault(machine, state);
    if (fault !== undefined) throw new MachineStateError(fault);
    return clone(state);
  },
  slice: (view) => ({ chunk: view, next: null }),
  restore: (_state, chunk) => chunk as State,
});

/** The state machine's `slicing`, or a default that copies the whole state. @throws MachineStateError from `view`. */
export const slicingOf = <State>({
  name,
  slicing,
}: {
  readonly name: string;
  readonly slicing?: Slicing<State>;
}): Slicing<State> => slicing ?? singleChunkSlicing(name);

const slicesMax = 100_000;

/** Copies of all chunks of a view. */
export const chunksOfView = <State>(slicing: Slicing<State>, view: State, member = "slicing"): readonly unknown[] => {
  const chunks: unknown[] = [];
  let cursor: string | null = null;
  do {
    if (chunks.length === slicesMax) throw new Error(`a snapshot has more than ${slicesMax} slices`);
    const { chunk, next }: Slice = synchronous(`${member}.slice`, slicing.slice(view, cursor));
    chunks.push(clone(chunk));
    cursor = next;
  } while (cursor !== null);
  return chunks;
};

/** A custom hash is sent to peers and operators, who compare it with `===`. */
const checkedHash = (machine: string, hash: number): number => {
  const isComparable = ["number", "bigint", "string"].includes(typeof hash);
  const why = isComparable ? refusalOf(hash, "hash") : `hash must return a number, but returns the type ${typeof hash}`;
  if (why !== undefined) throw new MachineStateError(`the machine "${machine}" cannot hash its state: ${why}`);
  return hash;
};

/** Hashes a state. @throws MachineStateError. */
export const hashOf = <State>(
  machine: { readonly name: string; hash?(state: State): number },
  state: State,
): number => {
  if (machine.hash !== undefined) return checkedHash(machine.name, synchronous("hash", machine.hash(state)));
  try {
    return hashPlain53(state);
  } catch (error) {
    if (!(error instanceof PlainDataError)) throw error;
    throw new MachineStateError(notPlainText(machine.name, refusalOf(state, "state") ?? error.message));
  }
};

/** The hash of a state, or the reason why it cannot be hashed. A large state has neither until it is first hashed. */
export type StateHash =
  { readonly hash: number; readonly fault: null } | { readonly hash: null; readonly fault: string | null };

/**
 * Like `hashOf`, but returns an error's text instead of throwing, because a status request must not crash a replica.
 */
export const hashOrFault = <State>(
  machine: { readonly name: string; hash?(state: State): number },
  state: State,
): StateHash => {
  try {
    return { hash: hashOf(machine, state), fault: null };
  } catch (error) {
    if (error instanceof MachineStateError) return { hash: null, fault: error.message };
    // Any other error comes from the state machine's custom `hash`.
    return { hash: null, fault: `the machine "${machine.name}" cannot hash its state: ${(error as Error)?.message}` };
  }
};

/** The size of a state. Null if the state machine has no `size`, or if that fails. */
export const sizeOrNull = <State>(machine: { size?(state: State): StateSize }, state: State): StateSize | null => {
  try {
    const size = synchronous("size", machine.size?.(state) ?? null);
    return refusalOf(size, "size") === undefined ? clone(size) : null;
  } catch {
    // A status request must not crash a replica.
    return null;
  }
};
