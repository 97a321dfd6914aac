import type { IO } from "../../../model/index.ts";
import type { Service } from "../../replication/client/client-options.ts";
import type {
  Bytes,
  ChangesRequest,
  StoreAnswer,
  StoreCommand,
  StoreEvent,
  StoreQuery,
  StoreResult,
} from "../index.ts";
import type { Coordinator, LockRequest } from "./coordinator-port.ts";

/** The client's decisions that a test can override to inject a known bug. */
export interface CoordinatorRules {
  /** The revision after which a watch resumes, once it has all events up to `until`. */
  readonly resumesAfter: (until: number) => number;
  /** Whether a watch continues although changes that it has not seen were compacted. */
  readonly skipsCompacted: () => boolean;
  /**
   * The time from which the client counts a renewed lease. It must be the time of sending, because the replicas may
   * have applied the renewal right then.
   */
  readonly renewedAt: (sentMs: number, answeredMs: number) => number;
  /**
   * Whether a waiter rereads the lock's queue when the key ahead of it is deleted. It must: that key may have belonged
   * to another waiter that gave up, while the lock is still held.
   */
  readonly rereadsQueue: () => boolean;
}

export const coordinatorRules: CoordinatorRules = {
  resumesAfter: (until) => until,
  skipsCompacted: () => false,
  renewedAt: (sentMs) => sentMs,
  rereadsQueue: () => true,
};

/** A lease that this client holds or has requested, with its lock if it has one. */
export interface Claim {
  readonly ttlMs: number;
  readonly lock: LockRequest | null;
  /** 0 until the lease is granted. */
  lease: number;
  /** The fencing token. 0 until the client has joined the lock's queue. */
  token: number;
  /** The key in the queue whose deletion the client waits for. */
  awaited: Bytes;
  isAcquired: boolean;
  /** When the last grant or renewal was sent. */
  sentMs: number;
  untilMs: number;
}

/** A watch of this client. */
export interface Watcher {
  readonly request: ChangesRequest;
  /** All events up to this revision were delivered. */
  after: number;
  /** If the next revision is split over several results, its events so far. */
  partial: StoreEvent[];
  isPaused: boolean;
  isConnected: boolean;
}

/** Why a call to the store was made. */
export type Purpose = "user" | "watch" | "renew" | "revoke" | "enqueue" | "read queue" | "wait";

/** A call to the store, for the watch, claim or command with this id. */
export interface PendingCall {
  readonly id: number;
  readonly purpose: Purpose;
  /** A replica has pushed at least one result for this call. */
  isPushed?: true;
}

/** The state of the coordinator. */
export interface CoordinatorState {
  readonly watches: Map<number, Watcher>;
  readonly claims: Map<number, Claim>;
  /** Waiters that are joining a queue, and waiters that have not started yet, oldest first. */
  readonly joining: Set<number>;
  readonly backlog: Set<number>;
  /** Pending calls to the store. */
  readonly calls: Map<number, PendingCall>;
  /** The numbers of the pending calls, by the id of their watch, claim or command. */
  readonly callsOf: Map<number, readonly number[]>;
  lastCall: number;
}

/** The store, as a client sees it. */
export type StoreService = Service<StoreCommand, StoreAnswer, StoreQuery, StoreResult>;

export type CoordinatorSpec = {
  provides: Coordinator;
  uses: { store: StoreService };
  state: CoordinatorState;
  timers: { renew: [id: number]; expire: [id: number]; retry: [id: number]; admit: [] };
};

export type CoordinatorIO = IO<CoordinatorSpec>;

/** Back-off before a failed call is retried. Some calls fail at once, for example if the disk is full. */
export const retryMs = 50;

/** Registers a call to the store, and returns its number. */
export const newCall = (s: CoordinatorState, id: number, purpose: Purpose): number => {
  s.calls.set(++s.lastCall, { id, purpose });
  s.callsOf.set(id, [...(s.callsOf.get(id) ?? []), s.lastCall]);
  return s.lastCall;
};

/** Removes and returns a pending call. Undefined if it was cancelled. */
export const endCall = (s: CoordinatorState, call: number): PendingCall | undefined => {
  const pending = s.calls.get(call);
  if (pending === undefined) return undefined;
  s.calls.delete(call);
  const others = s.callsOf.get(pending.id)!.filter((other) => other !== call);
  if (others.length === 0) s.callsOf.delete(pending.id);
  else s.callsOf.set(pending.id, others);
  return pending;
};

/** Cancels the pending calls of a watch or claim. */
export const cancelCalls = (s: CoordinatorState, io: CoordinatorIO, id: number): void => {
  for (const call of s.callsOf.get(id) ?? []) {
    endCall(s, call);
    io.store.cancel(call);
  }
};

/** A waiter has learned its position in the queue, or has ended. The next one from the backlog may start. */
export const endJoining = (s: CoordinatorState, io: CoordinatorIO, id: number): void => {
  if (s.joining.delete(id) && s.backlog.size > 0) io.timers.admit.set(0);
};

/** Forgets a watch or claim, with its timers and calls. */
export const forget = (s: CoordinatorState, io: CoordinatorIO, id: number): void => {
  s.watches.delete(id);
  s.claims.delete(id);
  s.backlog.delete(id);
  endJoining(s, io, id);
  io.timers.renew.cancel(id);
  io.timers.expire.cancel(id);
  io.timers.retry.cancel(id);
  cancelCalls(s, io, id);
};
