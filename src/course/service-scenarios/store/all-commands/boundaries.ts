// Requests around the oldest revision of the history. Random requests rarely hit that revision with the right keys and
// the right kind of event.
import { prefixKeys } from "../../../../service/store/kv/prefix-keys.ts";
import type { Asked, Followed } from "./journal.ts";

/** The oldest available revision, if the store's reply to `asked` reveals it. Otherwise 0. */
export const oldestIn = (asked: Asked, record: Followed): number => {
  if (record.kind === "ended") return record.ending.kind === "refused" ? (record.ending.oldest ?? 0) : 0;
  if ((record.kind !== "outcome" && record.kind !== "result") || record.outcome.kind !== "answer") return 0;
  const reply = "answer" in record.outcome ? record.outcome.answer : record.outcome.result;
  if (reply.kind === "refused") return reply.oldest ?? 0;
  return asked.kind === "execute" && asked.command.kind === "compact" ? asked.command.revision : 0;
};

/**
 * Reads and watches all keys at three revisions: the last compacted one, the oldest available one, and the one after
 * it.
 */
export const requestsAround = (oldest: number): readonly Asked[] =>
  [oldest - 1, oldest, oldest + 1].flatMap((revision): readonly Asked[] => [
    { kind: "query", query: { ...prefixKeys(""), revision }, consistency: "linearizable" },
    { kind: "watch", request: { kind: "changes", keys: prefixKeys(""), after: revision - 1, previous: true } },
  ]);
