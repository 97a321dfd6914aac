import { newMeter, sliceWork } from "../../replication/apply/work.ts";
import { coordinationFeature } from "../../replication/entry.ts";
import { plainBytes } from "../../replication/plain-bytes.ts";
import type { Part, StateMachine } from "../../replication/state-machine.ts";
import { watchPolling } from "../history/changes.ts";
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

/** The result of any query but a range that can be read; null for such a range. */
const unlessRange = (state: KeyValueState, query: StoreQuery, limits: Limits): StoreResult | null => {
  if (state.coordination !== null && isCoordinationQuery(query)) {
    const why = query.kind === "changes" ? keysRefusal(query.keys, limits) : null;
    return why === null ? queryCoordination(state, query, limits) : refusal(state, why);
  }
  // Clients enable the feature before they watch, so this position is one of a store that was lost.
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
  // Only the first part may be a refusal: released clients would take a later one for the end of the range.
  const result = cursor === null ? unlessRange(state, query, limits) : null;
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

/** The parts of one range, one after the other. */
const joined = (parts: readonly StoreResult[]): StoreResult => {
  const responses = parts.map((part) => (part.kind === "done" ? part.response : null));
  const [first] = parts;
  const [counted] = responses;
  if (first?.kind !== "done" || counted == null) return first!;
  const entries = responses.flatMap((response) => response?.entries ?? []);
  const more = responses.at(-1)?.more ?? false;
  return { kind: "done", revision: first.revision, response: { kind: "range", entries, count: counted.count, more } };
};

/** The key-value store, typed with its commands and queries on leases and on the history. */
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
      const terms = { limits: bounds, storeBytesMax, meter: meter ?? newMeter(), isMetered: meter !== undefined };
      terms.meter.spent += visitWork;
      if (command?.kind === "put") return applyPut(state, command, terms);
      if (state.coordination !== null && isCoordinationCommand(command))
        return applyCoordination(state, command, bounds, idOffset);
      return applyOperation(state, command as KeyValueOperation, terms);
    },
    query: (state, query) =>
      unlessRange(state, query, bounds) ?? {
        kind: "done",
        revision: state.revision,
        response: range(state, query as RangeRequest, newMeter()),
      },
    parts: { part: (state, query, cursor) => partOf(state, query, cursor as RangeCursor | null, bounds), join: joined },
    polling: watchPolling,
    slicing: { view: viewOf, slice: nextSlice, restore },
    size: ({ root }) => ({ entries: root.size, bytes: root.bytes, bytesMax: bounds.storeBytesMax }),
    hash: storeHash,
  };
};

/**
 * A key-value store with revisions, as a state machine: put, delete, ranges in the order of the bytes, and transactions
 * that compare and then do one thing or the other. Commands and their order of revisions are those of etcd. Snapshots go
 * in slices, and hash and size are kept up to date by every write, so no step takes long because the store is large.
 */
export const keyValueMachine = (
  limits: Partial<KeyValueLimits & CoordinationLimits> = {},
): StateMachine<KeyValueState, KeyValueOperation, KeyValueAnswer, RangeRequest, KeyValueResult> =>
  // Operations and ranges have only these answers and results.
  storeMachine(limits) as ReturnType<typeof keyValueMachine>;
