import { assert } from "../../model/index.ts";
import type { StoreResult } from "../index.ts";
import type { Ending } from "./coordinator-port.ts";
import {
  type CoordinatorIO,
  type CoordinatorRules,
  type CoordinatorState,
  forget,
  newCall,
} from "./coordinator-state.ts";

/** Asks for the next events. The query is linearizable, so a watch never stays with a replica that is cut off. */
export const poll = (s: CoordinatorState, io: CoordinatorIO, id: number): void => {
  const request = s.watches.get(id);
  if (request !== undefined) io.store.query(newCall(s, id, "watch"), request, "linearizable");
};

/** Ends a watch. */
export const endWatch = (s: CoordinatorState, io: CoordinatorIO, id: number, ending: Ending): void => {
  forget(s, io, id);
  io.up.ended(id, ending);
};

/** The result of a poll. Only the client knows how far a watch has come, so any replica can take it over. */
export const onChanges = (
  s: CoordinatorState,
  io: CoordinatorIO,
  rules: CoordinatorRules,
  id: number,
  result: StoreResult,
): void => {
  const request = s.watches.get(id)!;
  if (result.kind === "refused") {
    if (result.oldest === undefined || !rules.skipsCompacted()) return endWatch(s, io, id, result);
    s.watches.set(id, { ...request, after: result.oldest - 1 });
    return poll(s, io, id);
  }
  assert(result.kind === "changes", "a watch gets changes");
  if (result.until === request.after) return poll(s, io, id);
  s.watches.set(id, { ...request, after: rules.resumesAfter(result.until) });
  io.up.changed(id, result.events, result.until);
};
