import type { ClusterFile } from "../wire/cluster-file.ts";

/** Options of a client. */
export interface ConnectOptions {
  /** The cluster file, or its content. */
  readonly cluster: string | ClusterFile;
  /** Milliseconds after which a command or query without a response fails; 10 s by default. */
  readonly timeoutMs?: number;
  /** The user to log in as, if the store has access control. By default the certificate names the user. */
  readonly user?: string;
  /** The password of `user`. */
  readonly password?: string;
  /** Closes the client: pending calls fail, and the error says whether they may have happened. */
  readonly signal?: AbortSignal;
  /**
   * Called when a module of the client takes one of the rare paths that it declares, such as switching to another
   * replica.
   */
  readonly onMark?: (module: string, name: string) => void;
}

export type LoginOptions = Pick<ConnectOptions, "user" | "password">;

/** Options of a client for a state machine that returns long results in parts. */
export interface ConnectMachineOptions<Result> extends ConnectOptions {
  /** Joins the parts of a result: `parts.join` of the state machine, if it has one. */
  readonly join?: (parts: readonly Result[]) => Result;
}

/** Options of one call. */
export interface CallOptions {
  /**
   * Cancels the call when aborted. It then fails with `why` "cancelled". A command that was already sent may still take
   * effect, see `happened`.
   */
  readonly signal?: AbortSignal;
}

/** Options of `close`. */
export interface CloseOptions {
  /** Milliseconds for pending commands and queries to complete, while new ones are rejected; 0 by default. */
  readonly drainMs?: number;
}
