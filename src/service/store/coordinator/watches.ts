import { assert } from "../../../model/index.ts";
import type { StoreEvent, StoreResult } from "../index.ts";
import type { Ending } from "./coordinator-port.ts";
import {
  type CoordinatorIO,
  type CoordinatorRules,
  type CoordinatorState,
  cancelCalls,
  forget,
  newCall,
  type Watcher,
} from "./coordinator-state.ts";

/**
 * Follows the changes after the last complete revision. Only the client knows how far a watch has come, so any replica
 * can take the watch over. A partly received revision is requested again from its start.
 */
export const subscribe = (s: CoordinatorState, io: CoordinatorIO, id: number): void => {
  const watcher = s.watches.get(id);
  if (watcher === undefined || watcher.isPaused || s.callsOf.has(id)) return;
  watcher.partial = [];
  io.store.follow!(newCall(s, id, "watch"), { ...watcher.request, after: watcher.after });
};

/** Back-pressure. The changes that a paused watch misses stay in the replicas' history. */
export const setPaused = (s: CoordinatorState, io: CoordinatorIO, id: number, isPaused: boolean): void => {
  const watcher = s.watches.get(id);
  if (watcher === undefined) return;
  watcher.isPaused = isPaused;
  if (isPaused) cancelCalls(s, io, id);
  else subscribe(s, io, id);
};

/** Ends a watch. */
export const endWatch = (s: CoordinatorState, io: CoordinatorIO, id: number, ending: Ending): void => {
  forget(s, io, id);
  io.up.ended(id, ending);
};

/** Reports a change of a watch's connection. */
export const setConnected = (s: CoordinatorState, io: CoordinatorIO, id: number, isConnected: boolean): void => {
  const watcher = s.watches.get(id)!;
  if (watcher.isConnected !== isConnected) io.up.connected(id, isConnected);
  watcher.isConnected = isConnected;
};

/** Returns the events of the revisions up to `until`, and keeps the others until their revision is complete. */
const wholeRevisions = (watcher: Watcher, events: readonly StoreEvent[], until: number): readonly StoreEvent[] => {
  const { partial } = watcher;
  const count = events.findLastIndex(({ revision }) => revision <= until) + 1;
  if (partial.length === 0 && count === events.length) return events;
  const whole = until > watcher.after ? partial.splice(0).concat(events.slice(0, count)) : [];
  for (const event of events.slice(count)) partial.push(event);
  return whole;
};

/** The next result of a watch. If the replica pushes no further ones, the watch asks again. */
export const onChanges = (
  s: CoordinatorState,
  io: CoordinatorIO,
  rules: CoordinatorRules,
  id: number,
  result: StoreResult,
): void => {
  const watcher = s.watches.get(id)!;
  if (result.kind === "refused") {
    if (result.oldest === undefined || !rules.skipsCompacted()) return endWatch(s, io, id, result);
    watcher.after = result.oldest - 1;
    return subscribe(s, io, id);
  }
  assert(result.kind === "changes", "a watch gets changes");
  setConnected(s, io, id, true);
  const events = wholeRevisions(watcher, result.events, result.until);
  if (events.length > 0 || result.until > watcher.after) {
    watcher.after = rules.resumesAfter(result.until);
    io.up.changed(id, events, result.until);
  }
  subscribe(s, io, id);
};

/** Advances the watches among these calls, with one indication for all. */
export const onProgressed = (s: CoordinatorState, io: CoordinatorIO, calls: readonly number[], until: number): void => {
  const ids: number[] = [];
  for (const call of calls) {
    const id = s.calls.get(call)?.id;
    const watcher = id === undefined ? undefined : s.watches.get(id);
    if (watcher === undefined || watcher.after >= until) continue;
    watcher.after = until;
    ids.push(id!);
  }
  if (ids.length > 0) io.up.progressed(ids, until);
};
