/**
 * One event of a recorded history: an invocation or a completion. A completion is `ok` (succeeded with this value),
 * `fail` (had no effect), `info` (indeterminate), `refused` (executed and returned false, like a failed
 * compare-and-set) or `unseen` (executed, but the result was lost).
 */
export interface HistoryEvent {
  /** The client as the history identifies it: a number, a name, or undefined. */
  readonly client: unknown;
  readonly type: "invoke" | "ok" | "fail" | "info" | "refused" | "unseen";
  /** The function called. Some transaction histories omit it. */
  readonly name: string | undefined;
  /** The key, if it is recorded separately from the value. */
  readonly key: unknown;
  readonly value: unknown;
  /** Undefined if the history has no timestamps. */
  readonly atMs: number | undefined;
  /** The event's offset in the text. */
  readonly offset: number;
  /** Whether the history marks this event as a final read, taken after the replicas converged. */
  readonly isFinal?: boolean;
  /** Set on an invocation if the history recorded it together with its completion, in a single record. */
  readonly isWhole?: boolean;
  /**
   * Set on a completion if the history recorded it together with its invocation, in a single record. Points to that
   * invocation.
   */
  readonly call?: HistoryEvent;
}

/** A supported history format. */
export type HistoryFormat =
  | "porcupine-etcd"
  | "porcupine-kv"
  | "jepsen"
  | "jepsen-log"
  | "elle-json"
  | "jsonl"
  | "operations";

/** All supported history formats. */
export const historyFormats: readonly HistoryFormat[] = [
  "porcupine-etcd",
  "porcupine-kv",
  "jepsen",
  "jepsen-log",
  "elle-json",
  "jsonl",
  "operations",
];
