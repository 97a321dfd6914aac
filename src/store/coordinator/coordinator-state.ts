import type { IO } from "../../model/index.ts";
import type { Service } from "../../replication/client/client-options.ts";
import type { Bytes, ChangesRequest, StoreAnswer, StoreCommand, StoreQuery, StoreResult } from "../index.ts";
import type { Coordinator, LockRequest } from "./coordinator-port.ts";

/** The decisions of a client that can be wrong by themselves. */
export interface CoordinatorRules {
  /** After which revision a watch goes on, once it has all events up to `until`. */
  readonly resumesAfter: (until: number) => number;
  /** Whether a watch goes on although changes that it has not seen were compacted. */
  readonly skipsCompacted: () => boolean;
  /** From when a renewal counts. The replicas may have applied it right after it was sent. */
  readonly renewedAt: (sentMs: number, answeredMs: number) => number;
  /** Whether a waiter reads the queue again when its predecessor is gone. That one may have been a waiter too. */
  readonly rereadsQueue: () => boolean;
}

/** The correct decisions. */
export const coordinatorRules: CoordinatorRules = {
  resumesAfter: (until) => until,
  skipsCompacted: () => false,
  renewedAt: (sentMs) => sentMs,
  rereadsQueue: () => true,
};

/** A lease that this client holds or has asked for. */
export interface Claim {
  readonly ttlMs: number;
  readonly lock: LockRequest | null;
  /** 0 until it is granted. */
  lease: number;
  /** 0 until the client is in the queue of the lock. */
  token: number;
  /** The key in the queue whose deletion the client waits for. */
  awaited: Bytes;
  isAcquired: boolean;
  /** When the last grant or renewal was sent. */
  sentMs: number;
  untilMs: number;
}

/** Why a call to the store was made. */
export type Purpose = "user" | "watch" | "renew" | "revoke" | "enqueue" | "read queue" | "wait";

/** A call to the store, for the watch, claim or command with this id. */
export interface PendingCall {
  readonly id: number;
  readonly purpose: Purpose;
}

/** All that the module knows. */
export interface CoordinatorState {
  /** The next query of each watch. */
  readonly watches: Map<number, ChangesRequest>;
  readonly claims: Map<number, Claim>;
  /** Waiters that are on their way into a queue, and those that have not started yet, in their order. */
  readonly joining: Set<number>;
  readonly backlog: Set<number>;
  /** Pending calls to the store. */
  readonly calls: Map<number, PendingCall>;
  /** Their numbers, by the id of the watch, claim or command. */
  readonly callsOf: Map<number, readonly number[]>;
  lastCall: number;
}

/** The store, as a client sees it. */
export type StoreService = Service<StoreCommand, StoreAnswer, StoreQuery, StoreResult>;

/** The types of the module. */
export type CoordinatorSpec = {
  provides: Coordinator;
  uses: { store: StoreService };
  state: CoordinatorState;
  timers: { renew: [id: number]; expire: [id: number]; retry: [id: number]; admit: [] };
};

/** What its handlers get as `io`. */
export type CoordinatorIO = IO<CoordinatorSpec>;

/** Pause before a failed call is made again. Some fail at once, as with a full disk. */
export const retryMs = 50;

/** The number of a new call to the store. */
export const newCall = (s: CoordinatorState, id: number, purpose: Purpose): number => {
  s.calls.set(++s.lastCall, { id, purpose });
  s.callsOf.set(id, [...(s.callsOf.get(id) ?? []), s.lastCall]);
  return s.lastCall;
};

/** Ends a call; undefined if it was cancelled. */
export const endCall = (s: CoordinatorState, call: number): PendingCall | undefined => {
  const pending = s.calls.get(call);
  if (pending === undefined) return undefined;
  s.calls.delete(call);
  const others = s.callsOf.get(pending.id)!.filter((other) => other !== call);
  if (others.length === 0) s.callsOf.delete(pending.id);
  else s.callsOf.set(pending.id, others);
  return pending;
};

/** A waiter knows its place in the queue, or has ended: the next one may start. */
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
  for (const call of s.callsOf.get(id) ?? []) {
    endCall(s, call);
    io.store.cancel(call);
  }
};
