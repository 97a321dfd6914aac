/** The local states and incoming messages that are predicted for one process. */
export interface ReachOfNode {
  /** Local states, in the order of discovery. */
  readonly states: number[];
  /** Messages that may be sent to it. */
  readonly messages: number[];
}

/** The local steps that may occur. A reduction is sound if its prediction includes every step of every run. */
export interface Prediction {
  /** By process. */
  readonly reach: readonly ReachOfNode[];
  /** The messages that may arrive in a local state. */
  readonly messagesIn: (state: number) => readonly number[];
  /** The local events of a local state that the fault budgets of a run allow. */
  readonly ownOf: (state: number) => readonly number[];
  /** Whether an event is predicted in a local state. Other steps may be in the table only for comparison. */
  readonly has: (state: number, event: number) => boolean;
}
