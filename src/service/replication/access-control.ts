/**
 * The sender of a request, as the replica that accepted it has identified it. Clients cannot choose it. Only the state
 * machine's access control interprets the text.
 */
export type Principal = string;

/**
 * Why access control refuses a request. `no user`: the sender has neither a certificate nor a password. `authentication
 * failed`: its password was wrong, or has changed since.
 */
export type AccessRefusal = "permission denied" | "no user" | "authentication failed" | "certificate revoked";

const refusals: Record<AccessRefusal, true> = {
  "permission denied": true,
  "no user": true,
  "authentication failed": true,
  "certificate revoked": true,
};

export const isAccessRefusal = (why: unknown): why is AccessRefusal =>
  typeof why === "string" && Object.hasOwn(refusals, why);

/**
 * Guards a state machine. A replica calls it before `apply` and `query`, with the sender of the request. The principal is
 * undefined if the request was logged without one. Like `apply`, every method must be deterministic.
 */
export interface AccessControl<State, Command, Answer, Query, Result> {
  /**
   * Refuses a command, or applies one that manages access and adds its work to the meter. Returns null to pass the
   * command to `apply`.
   */
  command(
    state: State,
    command: Command,
    principal: Principal | undefined,
    turn?: { readonly meter?: { spent: number } | undefined },
  ): Answer | null;
  /**
   * Like `command`, but for a query: returns null to pass it to `query`. It is called again for each result of a held
   * or followed query.
   */
  query(state: State, query: Query, principal: Principal | undefined): Result | null;
  /** Why a principal may not save a backup, or null. */
  backupRefusal(state: State, principal: Principal | undefined): AccessRefusal | null;
  /** The owner of the sessions that a principal opens. */
  ownerOf(state: State, principal: Principal | undefined): string;
  /** Whether only its owner may use a session. */
  isEnabled(state: State): boolean;
  /** A number that changes whenever a principal may have lost a right. */
  version(state: State): number;
}
