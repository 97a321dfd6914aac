import type { Module } from "../../../model/index.ts";
import type { CommandFailure, CommandOutcome, QueryOutcome } from "../../replication/outcome.ts";
import type { StoreAnswer, StoreResult } from "../index.ts";
import { endClaim, extend, onReleased, renew, reportAcquired } from "./claims.ts";
import {
  type Claim,
  type CoordinatorIO,
  type CoordinatorRules,
  type CoordinatorSpec,
  type CoordinatorState,
  coordinatorRules,
  endCall,
  newCall,
  retryMs,
} from "./coordinator-state.ts";
import { admit, contend, onEnqueued, onQueue, onWaited } from "./locks.ts";
import { endWatch, onChanges, onProgressed, setConnected, setPaused, subscribe } from "./watches.ts";

const onAnswer = (
  s: CoordinatorState,
  io: CoordinatorIO,
  rules: CoordinatorRules,
  id: number,
  answer: StoreAnswer,
): void => {
  if (answer.kind === "refused") return endClaim(s, io, id, answer.why === "lease ended" ? { kind: "lost" } : answer);
  if (answer.kind === "done") return onEnqueued(s, io, id, answer.response);
  const { lease, lock } = s.claims.get(id)!;
  if (answer.kind !== "lease" || !extend(s, io, rules, id, answer.lease) || lease !== 0) return;
  if (lock === null) reportAcquired(s, io, id);
  else contend(s, io, id);
};

/**
 * Whether a failed command ends its claim. Otherwise it is retried until the lease expires. But full disks still accept
 * renewals, so that lease would never expire, and a claim that must not wait would wait for space.
 */
const isFinal = ({ lease, lock }: Claim, isRenewal: boolean, why: CommandFailure): boolean =>
  lease === 0 || why === "too large" || (why === "disk full" && !isRenewal && lock?.waits === false);

const onOutcome = (
  s: CoordinatorState,
  io: CoordinatorIO,
  rules: CoordinatorRules,
  call: number,
  outcome: CommandOutcome<StoreAnswer>,
): void => {
  const pending = endCall(s, call);
  if (pending === undefined) return;
  const { id, purpose } = pending;
  if (purpose === "user") io.up.outcome(id, outcome);
  else if (purpose === "revoke") onReleased(s, io, id);
  else if (outcome.kind === "answer") onAnswer(s, io, rules, id, outcome.answer);
  else if (isFinal(s.claims.get(id)!, purpose === "renew", outcome.why)) endClaim(s, io, id, outcome);
  else if (purpose === "renew") io.timers.renew.set(retryMs, id);
  else io.timers.retry.set(retryMs, id);
};

/** Continues a watch or claim whose query has failed. */
const retry = (s: CoordinatorState, io: CoordinatorIO, id: number): void =>
  s.watches.has(id) ? subscribe(s, io, id) : contend(s, io, id);

const onResult = (
  s: CoordinatorState,
  io: CoordinatorIO,
  rules: CoordinatorRules,
  call: number,
  outcome: QueryOutcome<StoreResult>,
): void => {
  const pending = endCall(s, call);
  if (pending === undefined) return;
  const { id, purpose, isPushed = false } = pending;
  if (outcome.kind === "failed") {
    if (purpose === "watch" && outcome.why !== "cancelled") setConnected(s, io, id, false);
    // A call that has delivered results can't be failing in a busy loop, so its retry needs no back-off.
    if (isPushed) retry(s, io, id);
    else io.timers.retry.set(retryMs, id);
  } else if (purpose === "watch") onChanges(s, io, rules, id, outcome.result);
  else if (purpose === "wait") onWaited(s, io, rules, id, outcome.result);
  else onQueue(s, io, id, outcome.result);
};

/** Handles a pushed result for a watch or a waiter. The call stays open. */
const onPushed = (
  s: CoordinatorState,
  io: CoordinatorIO,
  rules: CoordinatorRules,
  call: number,
  result: StoreResult,
): void => {
  const pending = s.calls.get(call);
  if (pending === undefined) return;
  pending.isPushed = true;
  if (pending.purpose === "watch") return onChanges(s, io, rules, pending.id, result);
  if (result.kind === "changes" && result.events.length === 0) return;
  endCall(s, call);
  io.store.cancel(call);
  onWaited(s, io, rules, pending.id, result);
};

/**
 * The client's side of watches, leases and locks. A watch is a query that it follows. A lease is renewed through the
 * log, and the client considers it lost before the replicas can expire it. A lock is a queue of leased keys, and the
 * client with the oldest key holds it. Each waiter watches only its predecessor.
 *
 * Source: Gray and Cheriton 1989, Leases; Hunt et al. 2010, ZooKeeper, section 2.4.
 */
export const coordinator = (changed: Partial<CoordinatorRules> = {}): Module<CoordinatorSpec> => {
  const rules = { ...coordinatorRules, ...changed };
  return {
    name: "watches, leases and locks",
    source: "Gray and Cheriton 1989; Hunt et al. 2010, 2.4",
    init: () => ({
      watches: new Map(),
      claims: new Map(),
      joining: new Set(),
      backlog: new Set(),
      calls: new Map(),
      callsOf: new Map(),
      lastCall: 0,
    }),
    upon: {
      request: {
        watch(s, io, id, request) {
          s.watches.set(id, { request, after: request.after, partial: [], isPaused: false, isConnected: false });
          subscribe(s, io, id);
        },
        setPaused,
        askProgress: (_s, io) => io.store.askProgress!(),
        acquire(s, io, id, ttlMs, lock) {
          s.claims.set(id, { ttlMs, lock, lease: 0, token: 0, awaited: "", isAcquired: false, sentMs: 0, untilMs: 0 });
          if (lock?.waits !== true) return renew(s, io, id);
          s.backlog.add(id);
          admit(s, io);
        },
        release(s, io, id) {
          if (s.watches.has(id)) endWatch(s, io, id, { kind: "released" });
          else if (s.claims.has(id)) endClaim(s, io, id, { kind: "released" });
        },
        execute: (s, io, id, command) => io.store.execute(newCall(s, id, "user"), command),
      },
      store: {
        outcome: (s, io, call, outcome) => onOutcome(s, io, rules, call, outcome),
        result(s, io, call, outcome, moreFrom) {
          if (moreFrom !== undefined && outcome.kind === "answer") onPushed(s, io, rules, call, outcome.result);
          else onResult(s, io, rules, call, outcome);
        },
        progressed: onProgressed,
      },
      timer: {
        admit,
        renew,
        expire: (s, io, id) => (s.claims.has(id) ? endClaim(s, io, id, { kind: "lost" }) : onReleased(s, io, id)),
        retry,
      },
    },
  };
};
