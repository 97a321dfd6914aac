import { keyValueAt, modRevisionAt } from "../backend/leaf-values.ts";
import { treeFind } from "../backend/tree.ts";
import type { Bytes } from "../kv/bytes.ts";
import { type KeyValueState, withLease } from "../kv/key-value-state.ts";
import type { KeyValue } from "../kv/key-value-types.ts";
import { compactedBefore, refusal } from "../kv/refusal.ts";
import { liesIn, spanOf } from "../kv/span.ts";
import type { ChangesRequest, StoreEvent, StoreResult } from "../leases/coordination-types.ts";
import { isDeletionAt, replacedAt, revisionAt, visitChanges } from "./history.ts";

/** Bytes of one result, about. A revision is never split. */
const resultBytesMax = 1_048_576;

type Draft = { -readonly [K in keyof StoreEvent]: StoreEvent[K] };

/** What a put wrote, if the key has not changed since. */
const stillCurrent = (state: KeyValueState, key: Bytes, revision: number): KeyValue | null => {
  const found = treeFind(state.root, key);
  if (found === null || modRevisionAt(found.values, found.at) !== revision) return null;
  return withLease(state, keyValueAt(key, found.values, found.at, "array"));
};

const sizeOf = (entry: KeyValue | null | undefined): number => entry?.value.length ?? 0;

/** The changes of some keys after a revision. What a put wrote is in the tree, or with the next change of its key. */
export const changesAfter = (state: KeyValueState, request: ChangesRequest, eventsMax: number): StoreResult => {
  const { keys, after, previous = false, only } = request;
  const history = state.history!;
  if (after > state.revision) return refusal(state, "future revision");
  if (after + 1 < history.oldest) return compactedBefore(state, history.oldest);
  const span = spanOf(keys);
  const events: Draft[] = [];
  const overwritten = new Map<Bytes, Draft>();
  let until = state.revision;
  let bytes = 0;
  visitChanges(history, after, (key, segment, at) => {
    if (!liesIn(key, span)) return true;
    const earlier = overwritten.get(key);
    if (earlier !== undefined) {
      earlier.entry = replacedAt(segment, at);
      bytes += sizeOf(earlier.entry);
      overwritten.delete(key);
    }
    const revision = revisionAt(segment, at);
    if (events.length >= eventsMax || bytes >= resultBytesMax) until = events.at(-1)!.revision;
    if (revision > until) return overwritten.size > 0;
    const kind = isDeletionAt(segment, at) ? "delete" : "put";
    if (kind !== (only ?? kind)) return true;
    const event: Draft = { revision, key, entry: kind === "put" ? stillCurrent(state, key, revision) : null };
    if (previous) event.previous = replacedAt(segment, at);
    if (kind === "put" && event.entry === null) overwritten.set(key, event);
    bytes += key.length + sizeOf(event.entry) + sizeOf(event.previous);
    events.push(event);
    return true;
  });
  return { kind: "changes", events, until };
};
