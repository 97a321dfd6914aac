import type { Doubt, Rival } from "./doubts.ts";

/** What a history may say about an operation besides its values. */
export interface RecordDetails {
  /** Whether the history marks it as a final read, taken after the replicas converged. */
  readonly isFinal?: boolean;
  /** Whether it moves a consumer to the beginning of its logs: Jepsen's `seek-to-beginning?`. */
  readonly rewinds?: boolean;
  /** The text of its error. */
  readonly error?: string;
  /** Whether the answer was that the key does not exist, or that the queue is empty. */
  readonly isAbsent?: boolean;
  /** Whether the answer says that the key exists, even if its value is empty. */
  readonly isPresent?: boolean;
  /** Whether the answer is in a field for answers, such as `output`, and not in one that may repeat the argument. */
  readonly isOutput?: boolean;
  /** Set if the record may also mean that the outcome is unknown. */
  readonly doubt?: Doubt;
  /** Set if the record may also mean another answer. */
  readonly rival?: Rival;
  /** The name of the field that holds the argument, if that is a list and the field is `args` or a synonym. */
  readonly listField?: string;
  /** The fields that were not read, and that might hold its answer. */
  readonly unread?: readonly string[];
  /** The values of the unread fields of its invocation, except for metadata. */
  readonly callExtras?: { readonly [name: string]: unknown };
  /** The same for the fields that its completion adds or changes. A record of a whole operation has all in both. */
  readonly answerExtras?: { readonly [name: string]: unknown };
}

/**
 * One event of a recorded history: an invocation or a completion. A completion is `ok` (succeeded with this value),
 * `fail` (had no effect), `info` (indeterminate), `refused` (executed and returned false, like a failed
 * compare-and-set) or `unseen` (executed, but the result was lost).
 */
export interface HistoryEvent extends RecordDetails {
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
  /** Set if the record has no field for a value. `value` is then null, or repeats the argument. */
  readonly hasNoValue?: boolean;
  /** The argument, if a completion repeats it beside its answer. */
  readonly echo?: unknown;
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
