import { newMeter, sliceWork } from "../../replication/apply/work.ts";
import { coordinationFeature } from "../../replication/entry.ts";
import { plainBytes } from "../../replication/plain-bytes.ts";
import type { Part, StateMachine } from "../../replication/state-machine.ts";
import { emptyHistory, scanWork } from "../history/history.ts";
import {
  applyCoordination,
  enableCoordination,
  expireLeases,
  queryCoordination,
  restartAbove,
} from "../leases/coordination.ts";
import { addCoordination, type CoordinationChunk, nextSlice } from "../leases/coordination-slices.ts";
import {
  type ChangesRequest,
  type CoordinationLimits,
  coordinationLimits,
  type StoreAnswer,
  type StoreCommand,
  type StoreQuery,
  type StoreResult,
} from "../leases/coordination-types.ts";
import { nextExpiryMs } from "../leases/leases.ts";
import { watchPolling } from "../watch/watch-polling.ts";
import { keysRefusal } from "./command-refusal.ts";
import { isCoordinationCommand, isCoordinationQuery, isRangeRequest } from "./command-shape.ts";
import { emptyStore, type KeyValueState, storeHash, viewOf } from "./key-value-state.ts";
import {
  type KeyValueAnswer,
  type KeyValueLimits,
  type KeyValueOperation,
  type KeyValueResult,
  keyValueLimits,
  type RangeRequest,
} from "./key-value-types.ts";
import { type RangeCursor, range, rangePart, visitWork } from "./range.ts";
import { compactedBefore, refusal, revisionRefusal } from "./refusal.ts";
import { addSlice, addTextSlice, type StoreChunk, type TextChunk } from "./store-slices.ts";
import { applyOperation, applyPut } from "./transaction.ts";

type Limits = KeyValueLimits & CoordinationLimits;

/**
 * Answers lease and history queries, and refuses invalid ranges. Returns null for a valid range, which the caller
 * reads.
 */
const resultUnlessRange = (state: KeyValueState, query: StoreQuery, limits: Limits): StoreResult | null => {
  if (state.coordination !== null && isCoordinationQuery(query)) {
    const why = query.kind === "changes" ? keysRefusal(query.keys, limits) : null;
    return why === null ? queryCoordination(state, query, limits) : refusal(state, why);
  }
  // Watches are not enabled here, yet clients enable them before they watch. So this watch began on an earlier store,
  // whose history is lost.
  if (isCoordinationQuery(query) && query.kind === "changes" && state.history !== null)
    return compactedBefore(state, state.revision + 1);
  const why = isRangeRequest(query) ? keysRefusal(query as RangeRequest, limits) : "malformed";
  if (why !== null) return refusal(state, why);
  const { revision = 0 } = query as RangeRequest;
  if (revision === 0) return null;
  return state.history === null ? refusal(state, "malformed") : revisionRefusal(state, revision, state.history.oldest);
};

const partOf = (
  state: KeyValueState,
  query: StoreQuery,
  cursor: RangeCursor | null,
  limits: Limits,
): Part<StoreResult> => {
  // Validate the query only for its first part. Existing clients would mistake a refusal in a later part for the end of
  // the range.
  const result = cursor === null ? resultUnlessRange(state, query, limits) : null;
  if (result !== null) {
    const scanned = result.kind === "changes" ? scanWork(state.history!, (query as ChangesRequest).after) : 0;
    return { result, next: null, work: scanned + plainBytes(result) };
  }
  const meter = newMeter(sliceWork);
  const { response, next } = rangePart(state, query as RangeRequest, cursor, meter, limits.partEntriesMax);
  return { result: { kind: "done", revision: state.revision, response }, next, work: meter.spent };
};

const restore = (state: KeyValueState, chunk: unknown, version: number): KeyValueState => {
  if (Object.hasOwn(chunk as object, "coordination")) return addCoordination(state, chunk as CoordinationChunk);
  if (version === 1) addTextSlice(state, chunk as TextChunk);
  else addSlice(state, chunk as StoreChunk);
  state.history!.oldest = state.revision + 1;
  return state;
};

/** Joins the parts of a range result. */
const joinParts = (parts: readonly StoreResult[]): StoreResult => {
  const responses = parts.map((part) => (part.kind === "done" ? part.response : null));
  const [first] = parts;
  const [counted] = responses;
  if (first?.kind !== "done" || counted == null) return first!;
  const entries = responses.flatMap((response) => response?.entries ?? []);
  const more = responses.at(-1)?.more ?? false;
  return { kind: "done", revision: first.revision, response: { kind: "range", entries, count: counted.count, more } };
};

/** `keyValueMachine`, with types that include the commands and queries on leases and on the history. */
export const storeMachine = (
  limits: Partial<Limits> = {},
): StateMachine<KeyValueState, StoreCommand, StoreAnswer, StoreQuery, StoreResult> => {
  const bounds: Limits = { ...keyValueLimits, ...coordinationLimits, ...limits };
  return {
    name: "key-value store",
    version: 2,
    answersArePlain: true,
    keepsNoBytes: true,
    setting: bounds.storeBytesMax,
    init: () => emptyStore(emptyHistory(bounds)),
    enable(state, feature) {
      if (feature === coordinationFeature) enableCoordination(state);
    },
    isKeepAlive: (command) => command?.kind === "renew" || command?.kind === "grant",
    afterRestore: restartAbove,
    passTime: expireLeases,
    dueMs: ({ coordination }) => (coordination === null ? Number.MAX_SAFE_INTEGER : nextExpiryMs(coordination.leases)),
    apply(state, command, { setting: storeBytesMax = bounds.storeBytesMax, meter, idOffset = 0 }) {
      const context = { limits: bounds, storeBytesMax, meter: meter ?? newMeter(), isMetered: meter !== undefined };
      context.meter.spent += visitWork;
      if (command?.kind === "put") return applyPut(state, command, context);
      if (state.coordination !== null && isCoordinationCommand(command))
        return applyCoordination(state, command, bounds, idOffset);
      return applyOperation(state, command as KeyValueOperation, context);
    },
    query: (state, query) =>
      resultUnlessRange(state, query, bounds) ?? {
        kind: "done",
        revision: state.revision,
        response: range(state, query as RangeRequest, newMeter()),
      },
    parts: {
      part: (state, query, cursor) => partOf(state, query, cursor as RangeCursor | null, bounds),
      join: joinParts,
    },
    polling: watchPolling,
    slicing: { view: viewOf, slice: nextSlice, restore },
    size: ({ root, revision, history, coordination }) => ({
      entries: root.size,
      bytes: root.bytes,
      bytesMax: bounds.storeBytesMax,
      counts: {
        revision,
        oldestRevision: Math.max(1, Math.min(revision, history?.oldest ?? revision)),
        historyChanges: history?.changes ?? 0,
        historyBytes: history?.bytes ?? 0,
        leases: coordination?.leases.ttlMs.size ?? 0,
      },
    }),
    hash: storeHash,
  };
};

/**
 * A key-value store with revisions, as a state machine. It offers put, delete, ranges in byte order, and transactions
 * that choose a branch by comparisons. Commands and revisions follow etcd. Snapshots are taken in chunks, and every
 * write updates the hash and the size, so no step takes longer because the store is large.
 */
export const keyValueMachine = (
  limits: Partial<KeyValueLimits & CoordinationLimits> = {},
): StateMachine<KeyValueState, KeyValueOperation, KeyValueAnswer, RangeRequest, KeyValueResult> =>
  // Key-value operations and ranges never produce the other kinds of answers.
  storeMachine(limits) as ReturnType<typeof keyValueMachine>;
