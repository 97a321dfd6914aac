/**
 * Whether a failed command took effect. `no`: it did not and never will. `yes`: it did. `maybe`: unknown, and it may
 * still take effect.
 */
export type Happened = "no" | "yes" | "maybe";

/** Why a command failed. */
export type CommandFailure =
  /** No answer arrived in time. */
  | "timeout"
  /** The command's session has expired, so the replicas no longer know which of its commands they applied. */
  | "session expired"
  /** The command was applied, but its answer is no longer cached. */
  | "answer forgotten"
  /** The replica has too many pending requests, or is throttling this client. */
  | "overloaded"
  /** No majority has disk space. Renewals, deletions and compactions still work, until the reserves are used up. */
  | "disk full"
  /** The service has reached its limit of sessions. */
  | "too many sessions"
  /** The session has reached its limit of pending commands. */
  | "too many commands"
  /** The replicas could not decode the command. The client of this package never sends such bytes. */
  | "malformed"
  /** The command exceeds the size limit, and was not sent. */
  | "too large"
  /** The caller cancelled the command. */
  | "cancelled"
  /**
   * `apply` threw, or its answer or its changes can't be stored. A transaction then has no effect. If replicas execute
   * the commands, the changes made so far remain.
   */
  | "machine failed";

/** Why a query failed. A query never changes the state. */
export type QueryFailure =
  | "timeout"
  | "overloaded"
  | "machine failed"
  /** The query or its result exceeds the size limit. */
  | "too large"
  | "cancelled";

/** The outcome of a command. */
export type CommandOutcome<Answer> =
  | { readonly kind: "answer"; readonly answer: Answer }
  /** `error` is the message of a transaction that has failed. */
  | { readonly kind: "failed"; readonly why: CommandFailure; readonly happened: Happened; readonly error?: string };

/** The outcome of a query. The result reflects the log up to `index`. */
export type QueryOutcome<Result> =
  | { readonly kind: "answer"; readonly result: Result; readonly index: number }
  | { readonly kind: "failed"; readonly why: QueryFailure };
