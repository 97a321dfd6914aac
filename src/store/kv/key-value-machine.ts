import { type Meter, newMeter, sliceWork } from "../../replication/apply/work.ts";
import { coordinationFeature } from "../../replication/entry.ts";
import type { Volume } from "../../replication/files/volume.ts";
import { withFiles } from "../../replication/files/with-files.ts";
import { plainBytes } from "../../replication/plain-bytes.ts";
import type { MachineOnVolume, Part, StateMachine, StateSize } from "../../replication/state-machine.ts";
import { type Disk, defaultLayout, type Layout } from "../backend/stream.ts";
import { checkRetention } from "../check-retention.ts";
import { changesAfter } from "../history/changes.ts";
import { emptyHistory, type Policy } from "../history/history.ts";
import { policyOf } from "../history/retention.ts";
import {
  adoptPolicy,
  applyCoordination,
  enableCoordination,
  passTime,
  queryLeases,
  restartAbove,
} from "../leases/coordination.ts";
import {
  type CoordinationLimits,
  coordinationLimits,
  type StoreAnswer,
  type StoreCommand,
  type StoreQuery,
  type StoreResult,
} from "../leases/coordination-types.ts";
import { nextExpiryMs } from "../leases/leases.ts";
import { checkpointing } from "../snapshots/checkpoint.ts";
import { portableSlicing } from "../snapshots/portable.ts";
import { watchPolling } from "../watch/watch-polling.ts";
import { clean } from "./cleaning.ts";
import { keysRefusal } from "./command-refusal.ts";
import { isCoordinationCommand, isCoordinationQuery, isRangeRequest } from "./command-shape.ts";
import { chargedBytes, emptyStore, indexBytes, type KeyValueState, storeHash } from "./key-value-state.ts";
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
import { applyOperation, applyPut } from "./transaction.ts";
import { proceed } from "./unfinished.ts";

type Limits = KeyValueLimits & CoordinationLimits;

/**
 * Answers lease and history queries, and refuses invalid ranges. Returns null for a valid range, which the caller
 * reads.
 */
const resultUnlessRange = (
  state: KeyValueState,
  disk: Disk,
  query: StoreQuery,
  limits: Limits,
  meter: Meter,
): StoreResult | null => {
  if (state.coordination !== null && isCoordinationQuery(query)) {
    if (query.kind !== "changes") return queryLeases(state, query, limits);
    const why = keysRefusal(query.keys, limits);
    return why === null ? changesAfter(state, disk, query, limits.eventsMax, meter) : refusal(state, why);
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
  disk: Disk,
  query: StoreQuery,
  cursor: RangeCursor | null,
  limits: Limits,
): Part<StoreResult> => {
  // Validate the query only for its first part. Existing clients would mistake a refusal in a later part for the end of
  // the range.
  const meter = newMeter(sliceWork);
  const result = cursor === null ? resultUnlessRange(state, disk, query, limits, meter) : null;
  if (result !== null) return { result, next: null, work: meter.spent + plainBytes(result) };
  const { response, next, localWork } = rangePart(
    state,
    disk,
    query as RangeRequest,
    cursor,
    meter,
    limits.partEntriesMax,
  );
  return { result: { kind: "done", revision: state.revision, response }, next, work: meter.spent + localWork };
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

const sizeOf = (state: KeyValueState, bytesMax: number): StateSize => {
  const { root, revision, history, coordination, values } = state;
  return {
    entries: root.size,
    bytes: chargedBytes(state),
    bytesMax,
    counts: {
      revision,
      oldestRevision: Math.max(1, Math.min(revision, history?.oldest ?? revision)),
      historyChanges: history?.changes ?? 0,
      historyBytes: history?.bytes ?? 0,
      leases: coordination?.leases.ttlMs.size ?? 0,
      tombstones: history?.tombstones.size ?? 0,
      valueFileBytes: values.bytes,
      indexBytes: indexBytes(state),
    },
  };
};

type StoreOnVolume = MachineOnVolume<KeyValueState, StoreCommand, StoreAnswer, StoreQuery, StoreResult>;

/** The store on the files of one replica. */
export const storeOnVolume = (
  volume: Volume,
  limits: Partial<Limits>,
  layout: Layout = defaultLayout,
): StoreOnVolume => {
  checkRetention(limits);
  const bounds: Limits = { ...keyValueLimits, ...coordinationLimits, ...limits };
  // Beside older releases, their longest lease applies.
  const released: Limits = { ...bounds, ttlMsMax: limits.ttlMsMax ?? 86_400_000 };
  const disk: Disk = { ...layout, volume };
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
    policy: {
      propose: ({ hasFiles, memoryBytes }) => ({
        ...policyOf(bounds.retention, hasFiles),
        ...(memoryBytes && { indexBytesMax: memoryBytes }),
      }),
      adopt: (state, policy, timeMs) => adoptPolicy(state, policy as Policy, timeMs),
    },
    isKeepAlive: (command) => command?.kind === "renew" || command?.kind === "grant",
    afterRestore: restartAbove,
    passTime,
    dueMs: ({ coordination }) => (coordination === null ? Number.MAX_SAFE_INTEGER : nextExpiryMs(coordination.leases)),
    apply(state, command, { setting: storeBytesMax = bounds.storeBytesMax, meter, idOffset = 0 }) {
      const isMetered = meter !== undefined;
      const context = { disk, limits: bounds, storeBytesMax, meter: meter ?? newMeter(), isMetered };
      context.meter.spent += visitWork;
      if (command?.kind === "put") return applyPut(state, command, context);
      if (state.coordination !== null && isCoordinationCommand(command))
        return applyCoordination(state, command, isMetered ? bounds : released, idOffset);
      return applyOperation(state, command as KeyValueOperation, context);
    },
    proceed: (state, meter) => proceed(state, disk, meter),
    query: (state, query) =>
      resultUnlessRange(state, disk, query, bounds, newMeter()) ?? {
        kind: "done",
        revision: state.revision,
        response: range(state, disk, query as RangeRequest, newMeter()),
      },
    parts: {
      part: (state, query, cursor) => partOf(state, disk, query, cursor as RangeCursor | null, bounds),
      join: joinParts,
    },
    polling: watchPolling(disk),
    slicing: portableSlicing(disk),
    checkpointing,
    maintain: (state) => clean(state, disk),
    size: (state) => sizeOf(state, bounds.storeBytesMax),
    hash: storeHash,
  };
};

/** `keyValueMachine`, with types that include the commands and queries on leases and on the history. */
export const storeMachine = (
  limits: Partial<Limits> = {},
): StateMachine<KeyValueState, StoreCommand, StoreAnswer, StoreQuery, StoreResult> =>
  withFiles((volume) => storeOnVolume(volume, limits));

/**
 * A key-value store with revisions, as a state machine. It offers put, delete, ranges in byte order, and transactions
 * that choose a branch by comparisons. Commands and revisions follow etcd. On a Raft replica, its values and history are
 * in files and only its keys are in memory. A copy with other members, as in `{ ...keyValueMachine(), apply }`, keeps
 * everything in memory.
 */
export const keyValueMachine = (
  limits: Partial<KeyValueLimits & CoordinationLimits> = {},
): StateMachine<KeyValueState, KeyValueOperation, KeyValueAnswer, RangeRequest, KeyValueResult> =>
  // Key-value operations and ranges never produce the other kinds of answers.
  storeMachine(limits) as ReturnType<typeof keyValueMachine>;
