import { abridged } from "../../../model/text/lists.ts";
import { counted } from "../../../model/text/numbers.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";

type Counted = "ok" | "failed" | "unknown";

/** How the calls of one function ended. A call is `ok` if it has an answer, even a refusal. */
export interface CallCounts {
  readonly function: string;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
}

/** The calls of one function that have the same error, and how they were counted. */
export interface ErrorCount {
  readonly function: string;
  readonly text: string;
  readonly outcome: Counted;
  readonly count: number;
}

const countedAs: { readonly [Outcome in RecordedOperation["outcome"]]: Counted } = {
  ok: "ok",
  refused: "ok",
  fail: "failed",
  info: "unknown",
  unseen: "unknown",
};

/** The outcomes of each function, in the order of first calls. */
export const callCountsOf = ({ operations }: RecordedHistory): readonly CallCounts[] => {
  const counts = new Map<string, { function: string } & Record<Counted, number>>();
  for (const { name = "txn", outcome } of operations) {
    const own = counts.get(name) ?? { function: name, ok: 0, failed: 0, unknown: 0 };
    own[countedAs[outcome]]++;
    counts.set(name, own);
  }
  return [...counts.values()];
};

const errorLengthMax = 120;

/** The errors of a history, the most frequent first. Errors that differ only in their numbers count as one. */
export const errorCountsOf = ({ operations }: RecordedHistory): readonly ErrorCount[] => {
  const counts = new Map<string, Omit<ErrorCount, "count"> & { count: number }>();
  for (const { name = "txn", outcome, error } of operations) {
    if (error === undefined) continue;
    const text = error.slice(0, errorLengthMax).replace(/\s+/g, " ");
    const group = `${name} ${outcome} ${/^\d+$/.test(text) ? text : text.replace(/\d+/g, "0")}`;
    const own = counts.getOrInsertComputed(group, () => ({
      function: name,
      text,
      outcome: countedAs[outcome],
      count: 0,
    }));
    own.count++;
  }
  return [...counts.values()].sort((a, b) => b.count - a.count);
};

const fieldsShownMax = 20;

/** A sentence that names unread fields, each with the number of records that have it. */
export const unreadText = (fields: NonNullable<RecordedHistory["unreadFields"]> = []): string => {
  const names = fields.map(({ name, count }) => `${name} (${counted(count, "record")})`);
  return `Fields not read: ${fields.length === 0 ? "none" : abridged(names, fieldsShownMax)}.`;
};
