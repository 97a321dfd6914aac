import { assert, type IO, type Links, type NodeId, type Port, type Signed, type Spec } from "../../../model/index.ts";
import type {
  Batch,
  Checkpoint,
  Hello,
  NewView,
  Order,
  Outcome,
  PreparedCertificate,
  ReplicaMessage,
  Reply,
  Request,
  ViewChange,
} from "./messages.ts";

/**
 * The position of an operation in the total order: its batch, and its place within that batch. It also names the
 * client.
 */
export interface Position {
  readonly sequence: number;
  readonly place: number;
  /** The client that signed the request, for access control. A replica always provides it. */
  readonly client?: NodeId;
}

/** The replicated application: deterministic, and its state is plain data. */
export interface Application<State, Operation, Result> {
  /** The state before the first operation. */
  readonly init: () => State;
  /** Changes the state and returns the result. */
  readonly apply: (state: State, operation: Operation, at: Position) => Result;
  /**
   * The content of a state for checkpoints: the same at all replicas that executed the same operations. A copy of the state
   * by default.
   */
  readonly save?: (state: State) => unknown;
  /** Rebuilds a state from the result of `save`. */
  readonly restore?: (saved: unknown) => State;
}

/** A batch, and whether its requests are known to come from their clients. */
export interface KnownBatch {
  readonly batch: Batch<unknown>;
  isGenuine: boolean;
}

/** The subject of a prepare or a commit. All votes of a quorum must be from one view. */
export interface Vote {
  readonly view: number;
  readonly digest: string;
}

/** The state of one sequence number. The order and the votes belong to the current view. */
export interface Slot {
  readonly sequence: number;
  /** The primary's order. It names this sequence number and the current view. */
  order: Signed<Order> | null;
  /** This replica has sent its prepare for the order, or is the primary that sent the order. */
  isAccepted: boolean;
  /** Includes prepares that arrived before the order. */
  prepares: Signed<Order>[];
  isPrepared: boolean;
  commits: (Vote & { readonly from: NodeId })[];
  /** The digests that other replicas report as executed. They stay valid across views. */
  claims: { readonly from: NodeId; readonly digest: string }[];
  /** The digest of the batch that this replica has executed. */
  executedAs: string | null;
  /**
   * The proof that a batch is prepared, from the latest view in which this slot was prepared. A view change keeps it.
   */
  certificate: PreparedCertificate | null;
  /**
   * By digest: at most one batch for each view, and the executed one. All stay until a stable checkpoint covers this
   * number, because a faulty replica may hide the only certificate for a batch and show it in any later view change.
   */
  batches: Map<string, KnownBatch>;
  /** The index of the first entry on disk for this sequence number. */
  storedAt: number | null;
}

/** The last request of a client that was executed, with its result. */
export interface LastReply {
  readonly timestamp: number;
  readonly outcome: Outcome<unknown>;
}

/** The replicated state. */
export interface Replicated {
  application: unknown;
  /** The last reply to each client, least recently active first. */
  replies: Map<NodeId, LastReply>;
  /**
   * The highest timestamp of an evicted client. If an unknown client's request has this timestamp or a lower one, it
   * may have been executed already.
   */
  forgotten: number;
}

/** A local checkpoint: the state in the form that is hashed and sent to other replicas. */
export interface Snapshot {
  readonly sequence: number;
  readonly content: unknown;
}

/** A checkpoint on disk that is not stable yet. */
export interface StoredSnapshot extends Snapshot {
  /** The digests of the batches since the checkpoint before, by sequence number. A stored checkpoint may lack them. */
  readonly executed?: ReadonlyMap<number, string>;
}

/** A request that waits for its execution. */
export interface Waiting {
  readonly request: Signed<Request<unknown>>;
  /** In this view, f + 1 replicas have passed it on. */
  readonly isVouchedFor?: true;
  /** The request has a sequence number in this view that this replica has yet to execute. */
  isProposed: boolean;
}

/** A replica's state. */
export interface PbftState {
  /** Never decreases. */
  view: number;
  /** False from the time that this replica asks for a new view until it enters one. */
  isInView: boolean;
  /** The last view that this replica entered. At most `view`, and equal to it while `isInView`. */
  lastView: number;
  /** The message that started the last entered view. Null in the first view. */
  newView: Signed<NewView> | null;
  /** The highest sequence number that this replica proposed as primary. At least `stable.sequence`. */
  proposed: number;
  /** Requests in the last batch that this replica proposed. */
  lastBatch: number;
  /** Whether the `gather` timer is running. */
  isGathering: boolean;
  /** Batches up to this number are executed, in order and without gaps, or covered by an installed checkpoint. */
  executed: number;
  replicated: Replicated;
  /** By sequence number. None is above the high watermark, `stable.sequence + windowSize`. */
  slots: Map<number, Slot>;
  /** Whether the `suspect` timer is running. */
  isTiming: boolean;
  /** The request that the `suspect` timer is for. Null if the timer runs for batches that the primary has ordered. */
  timed: { readonly client: NodeId; readonly timestamp: number } | null;
  /** The last view that made progress, at most `lastView`. Timeouts double with each view after it. */
  workingView: number;
  /** Progress reports since this replica last waited for its primary. */
  idleReports: number;
  /** Whether the `newView` timer is running. */
  isTimingView: boolean;
  /**
   * The latest request of each client, while it needs a sequence number or its execution. That includes a retry that
   * the reply cache can't answer.
   */
  waiting: Map<NodeId, Waiting>;
  /**
   * For each replica, the digests of the requests that it vouched for in this view. Only for requests that lack a
   * signature.
   */
  vouched?: Map<NodeId, Set<string>>;
  /** The last stable checkpoint, and its proof. Its sequence number never decreases. */
  stable: Checkpoint;
  proof: readonly Signed<Checkpoint>[];
  /** Signatures for later checkpoints. */
  checkpoints: Signed<Checkpoint>[];
  /** Local states at the stable checkpoint and after it, for replicas that have fallen behind. */
  snapshots: Snapshot[];
  /** By replica, the view change with the highest view. */
  viewChanges: Signed<ViewChange>[];
  /** The last executed sequence number in each replica's latest progress report. */
  reported: Map<NodeId, number>;
  /** Catch-up requests of each replica since this replica's last progress report. */
  helped: Map<NodeId, number>;
}

/** A replica's view on disk. It is durable before any message of that view is sent. */
export interface StoredView {
  readonly view: number;
  readonly isInView: boolean;
  readonly lastView: number;
  readonly newView: Signed<NewView> | null;
  /** The checkpoint that sets the watermarks. It is ahead of the stored checkpoint while its state is still missing. */
  readonly stable?: Checkpoint;
  readonly proof?: readonly Signed<Checkpoint>[];
}

/** The stable checkpoint on disk, from which a replica restarts. */
export interface StoredCheckpoint {
  readonly stable: Checkpoint;
  readonly proof: readonly Signed<Checkpoint>[];
  readonly content: unknown;
}

/** An entry of a replica's log. It must be durable before the replica sends the matching prepare or commit. */
export type StoredEntry =
  | { readonly kind: "accepted"; readonly order: Signed<Order>; readonly batch: Batch<unknown> }
  | { readonly kind: "prepared"; readonly certificate: PreparedCertificate };

/** The status of a replica, for operators. */
export interface PbftStatus {
  readonly view: number;
  readonly isInView: boolean;
  readonly primary: NodeId;
  readonly executed: number;
  /** The last stable checkpoint. */
  readonly stable: number;
  /** Requests that wait for their execution. */
  readonly waiting: number;
}

/** The interface of a replica for the layer that connects its clients. */
export interface ReplicaService<Operation, Result> extends Port {
  readonly requests: {
    /** A client's `hello`. The caller chooses the number of the connection. */
    readonly greet: (connection: number, hello: Signed<Hello>) => void;
    /** A client's request. The replies of all replicas go to that client. */
    readonly request: (request: Signed<Request<Operation>>) => void;
    /** Asks for the status. */
    readonly askStatus: () => void;
  };
  readonly indications: {
    /** The client's `hello` on this connection is authentic. The replica has executed up to `sequence`. */
    readonly welcome: (connection: number, client: NodeId, sequence: number) => void;
    readonly reply: (reply: Signed<Reply<Result>>) => void;
    /** The status, and the application's state, which the receiver must not change. */
    readonly status: (status: PbftStatus, application: unknown) => void;
  };
}

/** The types of a replica's module. */
export interface PbftSpec<Operation, Result> extends Spec {
  provides: ReplicaService<Operation, Result>;
  uses: { replicas: Links<ReplicaMessage<Operation>> };
  state: PbftState;
  disk: {
    view: StoredView | null;
    checkpoint: StoredCheckpoint | null;
    log: { readonly log: StoredEntry };
    /** The states of checkpoints that this replica has signed and that are not yet stable. */
    unstable: { readonly log: StoredSnapshot };
  };
  /**
   * Timeouts for a waiting request, for the start of a new view, for the next progress report, and for a larger batch.
   */
  timers: { suspect: []; newView: []; progress: []; gather: [] };
}

/** Operations and results are opaque inside the protocol. */
export type PbftIO = IO<PbftSpec<unknown, unknown>>;

/** The options with their defaults filled in. */
export interface Settings {
  readonly application: Required<Application<unknown, unknown, unknown>>;
  readonly replicas: readonly NodeId[];
  /** The number of faulty replicas that are tolerated: the largest f with n ≥ 3f + 1. */
  readonly f: number;
  /** The size of a quorum. Any two quorums share a correct replica. */
  readonly quorum: number;
  readonly requestTimeoutMs: number;
  readonly progressMs: number;
  readonly checkpointEvery: number;
  /** How far sequence numbers may run ahead of the stable checkpoint. */
  readonly windowSize: number;
  readonly pipelineMax: number;
  readonly gatherMs: number;
  readonly clientsMax: number;
  readonly batchSizeMax: number;
  readonly sizeOf: (operation: unknown) => number;
  readonly isKept: (result: unknown) => boolean;
  readonly digestOf: (value: unknown) => string;
  /**
   * Whether the proof of a request is a signature, which all replicas can verify, and not message authentication codes.
   */
  readonly isTransferable: (request: Signed<unknown>) => boolean;
}

/**
 * Asserts the invariants of views and watermarks. They depend on this replica's code alone, so they hold whatever the
 * other replicas and the clients send.
 */
export const assertInvariants = ({ view, isInView, lastView, workingView, proposed, stable }: PbftState): void => {
  assert(isInView ? lastView === view : lastView <= view, "the last entered view is the current one or an earlier one");
  assert(workingView <= lastView, "only a view that was entered can have made progress");
  assert(proposed >= stable.sequence, "the primary assigns sequence numbers above the stable checkpoint");
};

/** The primary of a view. */
export const primaryOf = ({ replicas }: Settings, view: number): NodeId => replicas[view % replicas.length]!;

/** Sends a message to all other replicas. */
export const multicast = ({ replicas }: Settings, io: PbftIO, message: ReplicaMessage<unknown>): void => {
  for (const replica of replicas) if (replica !== io.self) io.replicas.send(replica, message);
};

/** Sequence numbers up to this one are executed here, and covered by a stable checkpoint. */
export const lowWatermark = ({ stable, executed }: PbftState): number => Math.min(stable.sequence, executed);

/** The slot of a sequence number, which is created on first use. Null outside the watermarks. */
export const slotAt = (s: PbftState, { windowSize }: Settings, sequence: number): Slot | null => {
  if (sequence <= lowWatermark(s) || sequence > s.stable.sequence + windowSize) return null;
  const known = s.slots.get(sequence);
  if (known !== undefined) return known;
  const slot: Slot = {
    sequence,
    order: null,
    isAccepted: false,
    prepares: [],
    isPrepared: false,
    commits: [],
    claims: [],
    executedAs: null,
    certificate: null,
    batches: new Map(),
    storedAt: null,
  };
  s.slots.set(sequence, slot);
  return slot;
};

/** Forgets the order of a slot, and the votes of views before `view`. Its certificate and its batches stay. */
export const forgetOrder = (slot: Slot, view: number): void => {
  Object.assign(slot, { order: null, isAccepted: false, isPrepared: false });
  slot.prepares = slot.prepares.filter(({ body }) => body.view >= view);
  slot.commits = slot.commits.filter((commit) => commit.view >= view);
};

/**
 * Whether at least `count` replicas signed, and none of them twice. With repeated signatures, a faulty replica could
 * make a valid proof arbitrarily large.
 */
export const hasSigners = ({ replicas }: Settings, signed: readonly Signed<unknown>[], count: number): boolean =>
  signed.length >= count &&
  signed.every(({ signer }) => replicas.includes(signer)) &&
  new Set(signed.map(({ signer }) => signer)).size === signed.length;

/** The slots in the order of their numbers. */
export const slotsOf = (s: PbftState): readonly Slot[] => [...s.slots.values()].sort((a, b) => a.sequence - b.sequence);

/**
 * Whether a correct primary would also accept this request. A proof that is not transferable may convince only this
 * replica.
 */
export const convincesPrimary = (settings: Settings, { request, isVouchedFor }: Omit<Waiting, "isProposed">): boolean =>
  isVouchedFor ?? settings.isTransferable(request);

/**
 * Whether this replica is waiting for the primary. Unexecuted batches count too, even if their clients already have
 * results.
 */
export const isPending = (s: PbftState, settings: Settings): boolean => {
  if (!s.isInView) return false;
  for (const waiting of s.waiting.values()) if (convincesPrimary(settings, waiting)) return true;
  for (const { sequence, isAccepted } of s.slots.values()) if (isAccepted && sequence > s.executed) return true;
  return false;
};

/** The timeout doubles with each view without progress, so that some view eventually has enough time. */
export const timeoutMsOf = ({ view, workingView }: PbftState, { requestTimeoutMs }: Settings): number =>
  requestTimeoutMs * (1 << Math.min(view - workingView, 16));

const oldestConvincing = (s: PbftState, settings: Settings): PbftState["timed"] => {
  for (const [client, waiting] of s.waiting)
    if (convincesPrimary(settings, waiting)) return { client, timestamp: waiting.request.body.timestamp };
  return null;
};

/**
 * Starts or stops the timer that suspects the primary. A client's retry does not restart a running timer. Neither does
 * the execution of other batches, or a primary could ignore one client forever. So after an execution (`hasExecuted`),
 * the timer restarts only if the request that it was timing has stopped waiting.
 */
export const timeRequests = (s: PbftState, io: PbftIO, settings: Settings, hasExecuted = false): void => {
  const isNeeded = isPending(s, settings);
  const { timed } = s;
  const isServed =
    hasExecuted && (timed === null || s.waiting.get(timed.client)?.request.body.timestamp !== timed.timestamp);
  if (isServed) s.workingView = s.lastView;
  if (isNeeded) s.idleReports = 0;
  if (s.isTiming && isNeeded && !isServed) return;
  if (!s.isTiming && !isNeeded) return;
  s.isTiming = isNeeded;
  s.timed = isNeeded ? oldestConvincing(s, settings) : null;
  if (isNeeded) io.timers.suspect.set(timeoutMsOf(s, settings));
  else io.timers.suspect.cancel();
};
