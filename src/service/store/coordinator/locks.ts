import { assert } from "../../../model/index.ts";
import type {
  Bytes,
  KeyValueCompare,
  KeyValueOperation,
  KeyValueResponse,
  RangeRequest,
  StoreResult,
} from "../index.ts";
import { prefixKeys } from "../kv/prefix-keys.ts";
import { endClaim, keyOf, renew, reportAcquired } from "./claims.ts";
import type { Grant } from "./coordinator-port.ts";
import {
  type CoordinatorIO,
  type CoordinatorRules,
  type CoordinatorState,
  endJoining,
  newCall,
} from "./coordinator-state.ts";

/** The condition that a lock is still held. */
export const fenceOf = ({ key, token }: Grant): KeyValueCompare => ({
  key,
  target: "create",
  relation: "=",
  value: token,
});

/** The request that reads a lock's holder: the oldest key in its queue. */
export const holderRequest = (prefix: Bytes): RangeRequest => ({
  ...prefixKeys(prefix),
  sort: { by: "create", descending: false },
  limit: 1,
});

/**
 * The most waiters that may be joining lock queues at one time. If thousands joined at once, their lease renewals would
 * be delayed until the leases expired, and all of them would have to start over.
 */
const joiningMax = 128;

/** Starts waiters from the backlog, up to the limit. */
export const admit = (s: CoordinatorState, io: CoordinatorIO): void => {
  for (const id of s.backlog) {
    if (s.joining.size >= joiningMax) return;
    s.backlog.delete(id);
    s.joining.add(id);
    renew(s, io, id);
  }
};

/** Joins the queue of a lock, or reads the client's position if it has joined. Both are idempotent. */
export const contend = (s: CoordinatorState, io: CoordinatorIO, id: number): void => {
  const claim = s.claims.get(id)!;
  const { prefix, value } = claim.lock!;
  if (claim.token === 0) {
    const put: KeyValueOperation = { kind: "put", key: keyOf(claim), value, lease: claim.lease };
    const read: KeyValueOperation = { kind: "range", key: put.key, keysOnly: true };
    // A late retry must not overwrite a value that the holder has set since.
    const isNew: KeyValueCompare = { key: put.key, target: "create", relation: "=", value: 0 };
    return io.store.execute(newCall(s, id, "enqueue"), {
      kind: "transaction",
      compare: [isNew],
      success: [put, read],
      failure: [read],
    });
  }
  const sort = { by: "create", descending: true } as const;
  const request = { ...prefixKeys(prefix), createRevisionMax: claim.token, sort, limit: 2, keysOnly: true };
  io.store.query(newCall(s, id, "read queue"), request, "linearizable");
};

/** The client has joined the queue. The revision that created its key is its fencing token. */
export const onEnqueued = (s: CoordinatorState, io: CoordinatorIO, id: number, response: KeyValueResponse): void => {
  const read = response.kind === "transaction" ? response.responses.at(-1) : undefined;
  assert(read?.kind === "range", "the transaction ends with a read");
  s.claims.get(id)!.token = read.entries[0]!.createRevision;
  contend(s, io, id);
};

/** A waiter watches only its predecessor, so a release wakes one client. The holder watches its own key. */
const waitForDeletion = (s: CoordinatorState, io: CoordinatorIO, id: number, after: number): void => {
  const keys = { key: s.claims.get(id)!.awaited };
  io.store.follow!(newCall(s, id, "wait"), { kind: "changes", keys, after, only: "delete" });
};

/** Handles a read of the client's own key and its predecessor. Without a predecessor, the client holds the lock. */
export const onQueue = (s: CoordinatorState, io: CoordinatorIO, id: number, result: StoreResult): void => {
  if (result.kind === "refused") return endClaim(s, io, id, result);
  assert(result.kind === "done", "the queue that a client has joined can be read");
  const claim = s.claims.get(id)!;
  endJoining(s, io, id);
  const [own, predecessor] = result.response.entries;
  if (own?.key !== keyOf(claim)) return endClaim(s, io, id, { kind: "lost" });
  if (predecessor !== undefined && !claim.lock!.waits) return endClaim(s, io, id, { kind: "taken" });
  claim.awaited = (predecessor ?? own).key;
  waitForDeletion(s, io, id, result.revision);
  if (predecessor === undefined) reportAcquired(s, io, id);
};

/** The watch of the awaited key has ended: the key was deleted, still exists, or its history was compacted. */
export const onWaited = (
  s: CoordinatorState,
  io: CoordinatorIO,
  rules: CoordinatorRules,
  id: number,
  result: StoreResult,
): void => {
  if (result.kind === "changes" && result.events.length === 0) waitForDeletion(s, io, id, result.until);
  else if (rules.rereadsQueue()) contend(s, io, id);
  else reportAcquired(s, io, id);
};
