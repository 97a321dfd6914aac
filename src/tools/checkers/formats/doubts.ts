/**
 * Attached to a call that was read as answered, although its outcome may really be unknown. `cause` explains the
 * ambiguity, and `remedy` tells the user how to record the call more clearly.
 */
export interface Doubt {
  readonly cause: string;
  readonly remedy: string;
}

/**
 * An alternative answer (`result`) for a record that can be read in two ways. Either answer could cause a violation, so
 * the history is checked with both.
 */
export interface Rival extends Doubt {
  readonly result: unknown;
}

export const doubtOf = (cause: string, remedy = "record an answer without an error, or a timeout"): Doubt => ({
  cause,
  remedy,
});

export const answerAndError: Doubt = doubtOf("it has both an answer and an error");
