/** General 0 has decided to attack and must get general 1 to join. General 1 has no order at first. */
export type General = 0 | 1;

/**
 * A finite protocol for two generals, as a user writes it: pure functions over plain data that don't mutate their
 * arguments. In every round each general may send one messenger to the other. A messenger arrives in the same round or
 * never. After the last round, the agreed time, each general attacks or doesn't. Real protocols can't rely on this
 * much, so what is impossible here is impossible in general.
 *
 * Source: Akkoyunlu, Ekanadham, Huber 1975, Some Constraints and Tradeoffs in the Design of Network Communications;
 * Gray 1978, Notes on Data Base Operating Systems, section 5.8.3.3.1.
 */
export interface FiniteProtocol<S, M> {
  readonly name: string;
  /** Rounds until the agreed time. */
  readonly rounds: number;
  /** The initial state of a general, who knows his role and so whether he has the order. */
  init(general: General): S;
  /** The message for this round, or null to send no messenger. */
  send(state: S, round: number): M | null;
  /** The state after this round. The message is null if no messenger arrived. */
  receive(state: S, round: number, message: M | null): S;
  /** Whether the general attacks at the agreed time. */
  attacks(state: S): boolean;
}

/** A finite protocol with any state and message types. */
export interface AnyFiniteProtocol {
  readonly name: string;
  readonly rounds: number;
  /** The initial state of a general. */
  init(general: General): unknown;
  /** The message for this round, or null. */
  send(state: never, round: number): unknown;
  /** The state after this round. */
  receive(state: never, round: number, message: never): unknown;
  /** Whether the general attacks at the agreed time. */
  attacks(state: never): boolean;
}
