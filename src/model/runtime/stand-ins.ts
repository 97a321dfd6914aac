/*
 * Lends user code other clocks and random values than those of its thread, for the time of one call. Pure code can't
 * replace a thread's functions, so whatever runs the simulation provides that.
 */

/** What replaces the clocks and the sources of randomness. */
export interface StandIns {
  /** For `Date`. */
  readonly nowMs: () => number;
  /** For `performance`. */
  readonly elapsedMs: () => number;
  readonly random: () => number;
  readonly uuid: () => string;
  readonly fill: <View extends ArrayBufferView>(view: View) => View;
}

/** The result of a call, and the number of promises that it has made. */
export interface Lent<T> {
  readonly value: T;
  readonly promises: number;
}

export type Lender = <T>(standIns: StandIns, run: () => T) => Lent<T>;

let lender: Lender = (_standIns, run) => ({ value: run(), promises: 0 });

export const setLender = (next: Lender): void => {
  lender = next;
};

/** Without a lender, the call gets the thread's own functions. */
export const withStandIns: Lender = (standIns, run) => lender(standIns, run);
