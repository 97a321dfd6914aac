// Validates and answers the queries of the store, in one piece or in parts.
import { commandWorkMax, type Meter, newMeter, sliceWork } from "../../replication/apply/work.ts";
import type { Part } from "../../replication/state-machine.ts";
import type { Disk } from "../backend/stream.ts";
import { type AnyQuery, type AnyResult, hasEpoch, isEtcd } from "../etcd/dialect.ts";
import type { EtcdQuery, EtcdRange } from "../etcd/etcd-types.ts";
import { type HashCursor, hashPart } from "../history/hash-at.ts";
import { resultBytes, type sharedChanges } from "../history/shared-changes.ts";
import { compactedRevision, queryLeases } from "../leases/coordination.ts";
import type { CoordinationLimits, CoordinationQuery } from "../leases/coordination-types.ts";
import { keysRefusal } from "./command-refusal.ts";
import { isCoordinationQuery, isEtcdCoordinationQuery, isEtcdRange, isRangeRequest } from "./command-shape.ts";
import type { KeyValueState } from "./key-value-state.ts";
import type { KeyValueLimits } from "./key-value-types.ts";
import { type RangeCursor, rangePart } from "./range.ts";
import { compactedBefore, refusal, revisionRefusal } from "./refusal.ts";
import { readTransaction } from "./transaction.ts";

/** What a query needs beside the state. */
export interface QueryContext {
  readonly disk: Disk;
  readonly limits: KeyValueLimits & CoordinationLimits;
  readonly changesAfter: ReturnType<typeof sharedChanges>;
}

type HashQuery = Extract<EtcdQuery, { readonly kind: "hash" }>;

const pastRefusal = (state: KeyValueState, { revision = 0 }: { readonly revision?: number }): AnyResult | null => {
  if (revision <= 0) return null;
  return state.history === null ? refusal(state, "malformed") : revisionRefusal(state, revision, state.history.oldest);
};

const coordinationResult = (
  state: KeyValueState,
  query: CoordinationQuery | Extract<EtcdQuery, { readonly kind: CoordinationQuery["kind"] | "hash" }>,
  { limits, changesAfter }: QueryContext,
  meter: Meter,
): AnyResult | null => {
  if (query.kind === "hash") return pastRefusal(state, query);
  if (query.kind !== "changes") return queryLeases(state, query, limits);
  const why = keysRefusal(query.keys, limits);
  return why === null ? changesAfter(state, query, meter) : refusal(state, why);
};

const rangeRefusal = (state: KeyValueState, query: EtcdRange, { limits }: QueryContext): AnyResult | null => {
  const why = keysRefusal(query, limits);
  return why === null ? pastRefusal(state, query) : refusal(state, why);
};

const etcdResult = (state: KeyValueState, query: EtcdQuery, context: QueryContext, meter: Meter): AnyResult | null => {
  if (!hasEpoch(state)) return refusal(state, "not upgraded");
  if (!("kind" in query)) return isEtcdRange(query) ? rangeRefusal(state, query, context) : refusal(state, "malformed");
  if (query.kind === "transaction") {
    const budget = newMeter(commandWorkMax);
    const result = readTransaction(state, query, { ...context, meter: budget });
    meter.spent += budget.spent;
    return result;
  }
  if (!isEtcdCoordinationQuery(query)) return refusal(state, "malformed");
  const result = coordinationResult(state, query, context, meter);
  return result && { ...result, revision: state.revision };
};

/** Answers or refuses a query. Returns null for a valid range or hash, which may take several parts. */
const shortResult = (state: KeyValueState, query: AnyQuery, context: QueryContext, meter: Meter): AnyResult | null => {
  if (isEtcd(query)) return etcdResult(state, query, context, meter);
  if (isRangeRequest(query)) return rangeRefusal(state, query as EtcdRange, context);
  if (!isCoordinationQuery(query)) return refusal(state, "malformed");
  if (state.coordination !== null) return coordinationResult(state, query, context, meter);
  // Watches are not enabled here, but a client enables them before it starts a watch. So a watch that arrives here
  // began on an earlier cluster, whose history is lost.
  const isLost = query.kind === "changes" && state.history !== null;
  return isLost ? compactedBefore(state, state.revision + 1) : refusal(state, "malformed");
};

const hashResult = (
  state: KeyValueState,
  disk: Disk,
  query: HashQuery,
  cursor: HashCursor | null,
  meter: Meter,
): Part<AnyResult> => {
  const { revision } = state;
  const hashedRevision = query.revision || revision;
  const next = hashPart(state, disk, hashedRevision, cursor, meter);
  return {
    result: { kind: "hash", revision, hash: next.hash, hashedRevision, compacted: compactedRevision(state) },
    next: next.from === null ? null : next,
    work: meter.spent,
  };
};

const resultWithin = (
  state: KeyValueState,
  query: AnyQuery,
  cursor: unknown,
  context: QueryContext,
  meter: Meter,
  entriesMax: number,
): Part<AnyResult> => {
  // Validate the query only for its first part. Existing clients would mistake a refusal in a later part for the end of
  // the range.
  const result = cursor === null ? shortResult(state, query, context, meter) : null;
  if (result !== null) return { result, next: null, work: meter.spent + resultBytes(result) };
  const { disk } = context;
  if ("kind" in query) return hashResult(state, disk, query as HashQuery, cursor as HashCursor | null, meter);
  const { response, next, localWork } = rangePart(state, disk, query, cursor as RangeCursor | null, meter, entriesMax);
  return { result: { kind: "done", revision: state.revision, response }, next, work: meter.spent + localWork };
};

/** The part of a result that starts at a cursor. */
export const partOf = (
  state: KeyValueState,
  query: AnyQuery,
  cursor: unknown,
  context: QueryContext,
): Part<AnyResult> => resultWithin(state, query, cursor, context, newMeter(sliceWork), context.limits.partEntriesMax);

/** A result in one piece. */
export const resultOf = (state: KeyValueState, query: AnyQuery, context: QueryContext): AnyResult =>
  resultWithin(state, query, null, context, newMeter(), Number.MAX_SAFE_INTEGER).result;
