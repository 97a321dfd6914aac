import type { RecordDetails } from "./history-event.ts";

/** One operation of a recorded history: an invocation and its outcome. */
export interface RecordedOperation extends RecordDetails {
  readonly process: number;
  /** The function called; undefined if the history does not record it. */
  readonly name: string | undefined;
  readonly key: unknown;
  /** The value of the invocation. */
  readonly argument: unknown;
  /** How the operation ended; see `HistoryEvent`. It is `info` if no completion was recorded. */
  readonly outcome: "ok" | "fail" | "info" | "refused" | "unseen";
  /** The value of the completion; null if there is none. */
  readonly result: unknown;
  /** In milliseconds. If the history has no timestamps, event positions are used instead. */
  readonly invokedAt: number;
  readonly returnedAt: number | undefined;
  /** The positions of the invocation and the completion among all events. They determine the real-time order. */
  readonly invokeEvent: number;
  readonly returnEvent: number | undefined;
  /** The offsets of the invocation and the completion in the text. */
  readonly invokeOffset: number;
  readonly returnOffset: number | undefined;
  /** The original process number, if the client continued under a new one after a crash. */
  readonly thread?: number;
  /** Set if the history has no field for the argument. */
  readonly hasNoArgument?: boolean;
  /**
   * If an argument list was unpacked into a key and arguments, the key and the argument as they were originally
   * recorded.
   */
  readonly asRecorded?: { readonly key: unknown; readonly argument: unknown };
  /** Set if the function is an addition whose amount is 1 by default. It stays set if the function is renamed. */
  readonly isIncrement?: boolean;
  /** Set if the argument is a list that may be one value or several arguments. */
  readonly hasAmbiguousList?: boolean;
  /** Set if the history has no field for the result. */
  readonly hasNoResult?: boolean;
}
