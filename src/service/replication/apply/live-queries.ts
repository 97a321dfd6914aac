/*
 * A client may follow any query of a state machine without `polling`. The query runs again after each entry that may
 * have changed the state, and its result is pushed if that differs from the last one.
 */
import { clone, hashPlain53 } from "../../../model/index.ts";
import type { Answered, Host, HostIO } from "./host-options.ts";

/** Runs a followed query, and keeps it unless it fails. */
export const answerLive = (
  s: Host,
  id: number,
  query: unknown,
  answer: (query: unknown) => Answered<unknown>,
): Answered<unknown> => {
  const last = s.live?.get(id);
  s.live?.delete(id);
  // The state machine may change its argument.
  const one = answer(clone(query));
  if (one.kind !== "answer") return one;
  const resultHash = hashPlain53(one.result);
  s.live ??= new Map();
  s.live.set(id, { query, resultHash, isWoken: false });
  return resultHash === last?.resultHash
    ? { kind: "unchanged" }
    : { kind: "followed", result: one.result, isCurrent: true };
};

export const wakeLiveQueries = ({ live }: Host, io: HostIO): void => {
  const ids: number[] = [];
  for (const [id, query] of live ?? []) {
    if (!query.isWoken) ids.push(id);
    query.isWoken = true;
  }
  if (ids.length > 0) io.up.woken(ids);
};
