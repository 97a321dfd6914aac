/** The server's record of one client, which prevents duplicate execution. Plain data. */
export interface Remembered {
  /** The client's incarnation. Calls of earlier incarnations are over. */
  incarnation: number;
  /** Calls below this number are done, and the client has their answers. They are neither stored nor executed again. */
  doneBelow: number;
  /** Answers by call number. Undefined while the call is being executed. */
  answers: Map<number, { readonly answer: unknown } | undefined>;
}

/** The rules of deduplication. */
export interface DeduplicationRules {
  /**
   * Whether to reject a request that is no longer in the table. Without this check, collecting old answers would allow
   * duplicate execution.
   */
  isOver(remembered: Remembered, incarnation: number, call: number): boolean;
  /** Whether a request comes from a later incarnation of the client, which numbers its calls from the start again. */
  isRestarted(remembered: Remembered, incarnation: number): boolean;
}

/** A call is over if the client has confirmed the answer, or has restarted since. */
export const deduplicationRules: DeduplicationRules = {
  isOver: (remembered, incarnation, call) => incarnation < remembered.incarnation || call < remembered.doneBelow,
  isRestarted: (remembered, incarnation) => remembered.incarnation < incarnation,
};

/** The record of a client, created at its first request and replaced when the client restarts. */
export const rememberedOf = (
  table: Map<number, Remembered>,
  client: number,
  incarnation: number,
  { isRestarted }: Pick<DeduplicationRules, "isRestarted"> = deduplicationRules,
): Remembered => {
  let remembered = table.get(client);
  if (remembered === undefined || isRestarted(remembered, incarnation)) {
    remembered = { incarnation, doneBelow: 0, answers: new Map() };
    table.set(client, remembered);
  }
  return remembered;
};

/**
 * Collects old answers: the client has received those to all calls below `doneBelow`. The number itself is kept,
 * because otherwise a late duplicate of a forgotten request would be executed again.
 */
export const forgetBelow = (remembered: Remembered, doneBelow: number): void => {
  if (doneBelow <= remembered.doneBelow) return;
  remembered.doneBelow = doneBelow;
  for (const call of remembered.answers.keys()) if (call < doneBelow) remembered.answers.delete(call);
};
