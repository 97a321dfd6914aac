import { type Meter, newMeter } from "../../replication/apply/work.ts";
import type { Disk } from "../backend/stream.ts";
import { treeFind } from "../backend/tree-reads.ts";
import { keyValueOf } from "../backend/value-files.ts";
import { type AnyResult, isEtcd } from "../etcd/dialect.ts";
import type { EtcdEvent, EtcdQuery } from "../etcd/etcd-types.ts";
import type { Bytes } from "../kv/bytes.ts";
import { visitKeys } from "../kv/key-source.ts";
import { type KeyValueState, leaseOfKey, oldestNeeded } from "../kv/key-value-state.ts";
import { compactedBefore, refusal } from "../kv/refusal.ts";
import { liesIn, spanOf } from "../kv/span.ts";
import type { ChangesRequest } from "../leases/coordination-types.ts";
import { shownLease } from "../leases/lease-id.ts";
import {
  type Change,
  changeOf,
  type Header,
  keyBytesPerScan,
  placeOf,
  revisionOf,
  scanCostOf,
  visitChanges,
} from "./change-log.ts";
import { sparseChanges } from "./sparse-changes.ts";
import { tombstoneFor, type Version, versionAt } from "./versions.ts";

/** The limits of a result for a request without `skip`, which needs whole revisions. */
const wholeEventsMax = 110_000;
const wholeBytesMax = 41_943_040;
const wholeScannedMax = wholeEventsMax + wholeBytesMax / keyBytesPerScan;
/** The work of looking at one change. */
const changeWork = 16;

/** The version that a put wrote. */
const writtenAt = (state: KeyValueState, disk: Disk, key: Bytes, revision: number): Version => {
  const history = state.history!;
  const cell = treeFind(state.root, key);
  if (cell?.modRevision === revision) return { cell, lease: leaseOfKey(state, key) };
  const { link } = cell !== null && cell.createRevision <= revision ? cell : tombstoneFor(history, key, revision);
  return versionAt(history, disk, link, revision);
};

/** A request for changes, native or in etcd's dialect. */
export type AnyChangesRequest = ChangesRequest | Extract<EtcdQuery, { readonly kind: "changes" }>;

/** The version that a key had before a revision that changed it. */
const versionBefore = (state: KeyValueState, disk: Disk, key: Bytes, changedAt: number): Version | null => {
  const revision = changedAt - 1;
  let version: Version | null = null;
  visitKeys(state, spanOf({ key }), { revision, scanned: newMeter() }, false, (_key, { link }) => {
    version = versionAt(state.history!, disk, link, revision);
    return false;
  });
  return version;
};

const eventOf = (
  state: KeyValueState,
  disk: Disk,
  key: Bytes,
  change: Change,
  request: AnyChangesRequest,
): EtcdEvent => {
  const { revision, isDeletion, replaced } = change;
  const shown = ({ cell, lease }: Version) =>
    keyValueOf({ values: state.values, disk }, key, cell, shownLease(lease, isEtcd(request)), "array");
  const entry = isDeletion ? null : shown(writtenAt(state, disk, key, revision));
  // A compaction at this revision has freed the versions that the revision replaced, so there is no previous entry to
  // show.
  if (request.previous !== true || revision <= oldestNeeded(state)) return { revision, key, entry };
  // etcd never shows a version that was written and deleted by the same revision.
  const previous =
    replaced?.modRevision === revision && isEtcd(request)
      ? versionBefore(state, disk, key, revision)
      : replaced && { cell: replaced, lease: change.lease };
  return { revision, key, entry, previous: previous && shown(previous) };
};

/** A result that is being collected. */
interface Collected {
  readonly events: EtcdEvent[];
  bytes: number;
  scanned: number;
  /** The revision of the last change that was looked at. */
  revision: number;
  /** The first change that was left for the next result. */
  next: Header | null;
}

const resultOf = (
  state: KeyValueState,
  request: AnyChangesRequest,
  { events, revision, next }: Collected,
): AnyResult => {
  if (next === null) return { kind: "changes", events, until: state.revision };
  if (revisionOf(next) > revision) return { kind: "changes", events, until: revision, more: true };
  const until = revision - 1;
  if (request.skip !== undefined) return { kind: "changes", events, until, more: true, skip: placeOf(next) };
  if (until === request.after) return compactedBefore(state, revision + 1);
  return { kind: "changes", events: events.filter((event) => event.revision <= until), until, more: true };
};

/** The next changes of some keys after a revision. */
export const changesAfter = (
  state: KeyValueState,
  disk: Disk,
  request: AnyChangesRequest,
  eventsMax: number,
  meter: Meter,
): AnyResult => {
  const { keys, after, skip, only } = request;
  const history = state.history!;
  if (after === "now" || after > state.revision)
    return isEtcd(request) ? { kind: "changes", events: [], until: state.revision } : refusal(state, "future revision");
  if (after + 1 < history.oldest) return compactedBefore(state, history.oldest);
  const span = spanOf(keys);
  const all: Collected = { events: [], bytes: 0, scanned: 0, revision: after, next: null };
  const isOver = (header: Header): boolean =>
    skip !== undefined || revisionOf(header) > all.revision
      ? all.events.length >= eventsMax || all.bytes >= disk.resultBytes || all.scanned >= disk.resultScans
      : all.events.length >= wholeEventsMax || all.bytes >= wholeBytesMax || all.scanned >= wholeScannedMax;
  const visit = (key: Bytes, header: Header): boolean => {
    if (isOver(header)) {
      all.next = header;
      return false;
    }
    all.scanned += scanCostOf(key);
    all.revision = revisionOf(header);
    const change = liesIn(key, span) ? changeOf(header) : null;
    if (change === null || only === (change.isDeletion ? "put" : "delete")) return true;
    const event = eventOf(state, disk, key, change, request);
    all.bytes += key.length + (event.entry?.value.length ?? 0) + (event.previous?.value.length ?? 0);
    all.events.push(event);
    return true;
  };
  const sparse = skip ? null : sparseChanges(state, disk, span, after);
  if (sparse === null) visitChanges(history, disk, { after, skip: skip ?? 0, span }, visit);
  else sparse.every(([key, header]) => visit(key, header));
  meter.spent += all.scanned * changeWork;
  return resultOf(state, request, all);
};
