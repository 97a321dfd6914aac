import type { Meter } from "../../replication/apply/work.ts";
import type { Disk } from "../backend/stream.ts";
import { treeFind } from "../backend/tree-reads.ts";
import { keyValueOf } from "../backend/value-files.ts";
import type { Bytes } from "../kv/bytes.ts";
import { type KeyValueState, leaseOfKey, oldestNeeded } from "../kv/key-value-state.ts";
import { compactedBefore, refusal } from "../kv/refusal.ts";
import { liesIn, spanOf } from "../kv/span.ts";
import type { ChangesRequest, StoreEvent, StoreResult } from "../leases/coordination-types.ts";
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

/** A result ends at the first opportunity after reaching one of these limits. */
const resultBytesMax = 1_048_576;
const scannedMax = 16_384;
/** The most that a result may hold for a reader that doesn't accept split revisions. Release 0.2.0 kept no more. */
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

const eventOf = (state: KeyValueState, disk: Disk, key: Bytes, change: Change, previous: boolean): StoreEvent => {
  const { revision, isDeletion, replaced } = change;
  const shown = ({ cell, lease }: Version) => keyValueOf({ values: state.values, disk }, key, cell, lease, "array");
  const entry = isDeletion ? null : shown(writtenAt(state, disk, key, revision));
  // A compaction frees what its own revision replaced.
  if (!previous || revision <= oldestNeeded(state)) return { revision, key, entry };
  return { revision, key, entry, previous: replaced && shown({ cell: replaced, lease: change.lease }) };
};

/** A result that is being collected. */
interface Collected {
  readonly events: StoreEvent[];
  bytes: number;
  scanned: number;
  /** The revision of the last change that was looked at. */
  revision: number;
  /** The first change that was left for the next result. */
  next: Header | null;
}

const resultOf = (
  state: KeyValueState,
  request: ChangesRequest,
  { events, revision, next }: Collected,
): StoreResult => {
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
  request: ChangesRequest,
  eventsMax: number,
  meter: Meter,
): StoreResult => {
  const { keys, after, skip, previous = false, only } = request;
  const history = state.history!;
  if (after > state.revision) return refusal(state, "future revision");
  if (after + 1 < history.oldest) return compactedBefore(state, history.oldest);
  const span = spanOf(keys);
  const all: Collected = { events: [], bytes: 0, scanned: 0, revision: after, next: null };
  const isOver = (header: Header): boolean =>
    skip !== undefined || revisionOf(header) > all.revision
      ? all.events.length >= eventsMax || all.bytes >= resultBytesMax || all.scanned >= scannedMax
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
    const event = eventOf(state, disk, key, change, previous);
    all.bytes += key.length + (event.entry?.value.length ?? 0) + (event.previous?.value.length ?? 0);
    return all.events.push(event) > 0;
  };
  const sparse = skip ? null : sparseChanges(state, disk, span, after);
  if (sparse === null) visitChanges(history, disk, { after, skip: skip ?? 0, span }, visit);
  else sparse.every(([key, header]) => visit(key, header));
  meter.spent += all.scanned * changeWork;
  return resultOf(state, request, all);
};
