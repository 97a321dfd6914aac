/**
 * What one line of a recorded history says. A completion is `ok` (it happened, with this value), `fail` (it did not
 * happen), `info` (unknown), `refused` (it happened and answered no, as a compare-and-set does) or `unseen` (it happened,
 * the answer was lost).
 */
export interface HistoryEvent {
  /** The client as the history names it: a number, a name, or undefined where it has none. */
  readonly client: unknown;
  readonly type: "invoke" | "ok" | "fail" | "info" | "refused" | "unseen";
  /** What was called; undefined where the history does not name it, as some with transactions only. */
  readonly name: string | undefined;
  /** The key, where it stands apart from the value. */
  readonly key: unknown;
  readonly value: unknown;
  /** In milliseconds; undefined where the history has no times. */
  readonly atMs: number | undefined;
  /** Where it stands in the text. */
  readonly offset: number;
  /** Whether the recorder marked it as one of the reads at the end, when all replicas have settled. */
  readonly isFinal?: boolean;
  /** Whether it is the call of a record that tells the whole operation. */
  readonly isWhole?: boolean;
  /** Of the completion in such a record: its call. */
  readonly call?: HistoryEvent;
}

/** The formats that are read. */
export type HistoryFormat =
  | "porcupine-etcd"
  | "porcupine-kv"
  | "jepsen"
  | "jepsen-log"
  | "elle-json"
  | "jsonl"
  | "operations";

/** The names of the formats. */
export const historyFormats: readonly HistoryFormat[] = [
  "porcupine-etcd",
  "porcupine-kv",
  "jepsen",
  "jepsen-log",
  "elle-json",
  "jsonl",
  "operations",
];
