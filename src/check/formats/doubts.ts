/** Why the outcome of a call may be unknown although it is read as answered, and how to record it more clearly. */
export interface Doubt {
  readonly cause: string;
  readonly remedy: string;
}

/** Another answer that a record may stand for. Neither answer is the more lenient one, so both are checked. */
export interface Rival extends Doubt {
  readonly result: unknown;
}

export const doubtOf = (cause: string, remedy = "record an answer without an error, or a timeout"): Doubt => ({
  cause,
  remedy,
});

export const answerAndError: Doubt = doubtOf("it has both an answer and an error");
