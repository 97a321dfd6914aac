import type { Bytes, Keys, KeyValueOperation } from "../../store/index.ts";
import { CommandError } from "../service-errors.ts";
import type { RawCalls } from "./store-calls.ts";
import { failCommand } from "./store-calls.ts";
import { replyOf } from "./store-errors.ts";

/**
 * After this many conflicts, each further attempt takes half as many keys. That ends the conflicts, since no new key
 * can appear within a range of one key.
 */
const fullAttemptsMax = 3;
const attemptsMax = 100;

/**
 * A transaction that deletes from `first` to `last` inclusive, unless a key between them was created after `revision`.
 */
const deletionOf = (first: Bytes, last: Bytes, revision: number): KeyValueOperation => {
  // The last key is handled separately: a range that includes it would end at its successor, which may exceed the
  // maximum length of a key.
  const before: Keys[] = first === last ? [] : [{ key: first, end: last }];
  return {
    kind: "transaction",
    compare: before.map((keys) => ({ ...keys, target: "create", relation: "<", value: revision + 1 })),
    success: [...before, { key: last }].map((keys) => ({ kind: "delete", ...keys })),
    failure: [],
  };
};

/**
 * Deletes the first keys of a range, all at one revision. It deletes at most `limit` keys, and at least one unless the
 * range is empty. It reads the keys and then deletes them in a transaction.
 */
export const deleteFirst = async (
  { query, execute }: Pick<RawCalls, "query" | "execute">,
  keys: Keys,
  limit: number,
  signal: AbortSignal | undefined,
): Promise<{ readonly deleted: number; readonly revision: number }> => {
  for (let attempt = 1, wanted = limit; attempt <= attemptsMax; attempt++) {
    const result = await query({ ...keys, limit: wanted, keysOnly: true }, "linearizable", signal).catch(failCommand);
    const read = replyOf("done", result);
    const { entries } = read.response;
    if (entries.length === 0) return { deleted: 0, revision: read.revision };
    const deletion = deletionOf(entries[0]!.key, entries.at(-1)!.key, read.revision);
    const { response, revision } = replyOf("done", await execute(deletion, signal));
    const responses = response.kind === "transaction" ? response.responses : [];
    const deleted = responses.reduce((sum, one) => sum + (one.kind === "delete" ? one.deleted : 0), 0);
    if (deleted > 0) return { deleted, revision };
    // No responses means that the condition failed: a key was created in the range. With responses but no deletions,
    // another client has deleted the same keys.
    if (responses.length === 0 && attempt >= fullAttemptsMax) wanted = Math.ceil(entries.length / 2);
  }
  throw new CommandError(
    "overloaded",
    "no",
    ` Other clients changed the same keys in each of ${attemptsMax} attempts.`,
  );
};
