import type { Prepared } from "../simulator/index.ts";

/** Relates a scenario's time to the machine's monotonic clock, which all its processes share. */
export interface TimeBase {
  /** The reading of the machine's clock at the scenario's time 0. */
  readonly originUs: number;
  /** Real milliseconds per millisecond of the scenario. */
  readonly scale: number;
}

export const machineUs = (): number => Number(process.hrtime.bigint() / 1_000n);

/** The scenario's time. */
export const nowUs = ({ originUs, scale }: TimeBase): number => Math.floor((machineUs() - originUs) / scale);

/** Real milliseconds until a time of the scenario; negative if it has passed. */
export const msUntil = (timeUs: number, time: TimeBase): number => ((timeUs - nowUs(time)) * time.scale) / 1_000;

/**
 * The longest lag that a step may have. Models with a bound on delays assume that steps take no time. So a step that
 * begins at most this late sees the time at which it was due, instead of the real time, and the machine's lag does not
 * accumulate. A step that begins later violates the model.
 */
export const lagUsMaxOf = ({ model, dials }: Pick<Prepared, "model" | "dials">): number =>
  model.timing === "asynchronous" ? 0 : Math.max(1, dials.delayMsMax) * 1_000;
