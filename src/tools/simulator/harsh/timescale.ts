/** How fast a scenario's protocol acts. Harsh runs scale their faults to this speed. */
export interface Timescale {
  /** The durations of the protocol's timers, in ascending order. Empty if the protocol sets no timer. */
  readonly timeoutsMs: readonly number[];
  /** The longest fault window for which a run is expected to stay within its budget of events. */
  readonly windowMsMax: number;
}
