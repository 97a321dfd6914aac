/** The local states and incoming messages that are predicted for one process. */
export interface ReachOfNode {
  /** Local states, in the order of discovery. */
  readonly states: number[];
  /** Messages that may be sent to it. */
  readonly messages: number[];
}

/**
 * A prediction is the set of local steps that are expected to occur in a search. The reduction analyses only these
 * steps, so it is sound if the prediction includes every step of every run.
 */
export interface Prediction {
  /** By process. */
  readonly reach: readonly ReachOfNode[];
  /** The messages that may arrive in a local state. */
  readonly messagesIn: (state: number) => readonly number[];
  /** The local events of a local state that the fault budgets of a run allow. */
  readonly ownOf: (state: number) => readonly number[];
  /**
   * Whether an event is predicted in a local state. The transition table may also hold unpredicted steps, which were
   * computed only for comparison.
   */
  readonly has: (state: number, event: number) => boolean;
}
