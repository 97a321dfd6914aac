/** Thrown inside a check when its time limit passes. The check catches it and returns `unknown`. */
const outOfTime = new Error("time limit exceeded");

export const isOutOfTime = (thrown: unknown): boolean => thrown === outOfTime;

/** The result of `compute`, or undefined if it reaches the time limit. */
export const unlessOutOfTime = <Result>(compute: () => Result): Result | undefined => {
  try {
    return compute();
  } catch (thrown) {
    if (isOutOfTime(thrown)) return undefined;
    throw thrown;
  }
};

/** Thrown inside a check that would exceed its memory limit. The check catches it and returns `unknown`. */
const outOfMemory = new Error("memory limit exceeded");

export const isOutOfMemory = (thrown: unknown): boolean => thrown === outOfMemory;

/** Reading the clock is slow, so `Deadline` does it only once per this many units of work (ticks). */
const ticksPerCheck = 4_096;

/**
 * The time and memory limits of a check. The checkers have no clock, so the caller supplies `expired`. A method that
 * finds a limit exceeded throws an error that `isOutOfTime` or `isOutOfMemory` recognizes.
 */
export class Deadline {
  readonly #expired: () => boolean;
  readonly #bytesMax: number;
  #ticks = 0;

  constructor(expired: () => boolean = () => false, bytesMax: number = Number.POSITIVE_INFINITY) {
    this.#expired = expired;
    this.#bytesMax = bytesMax;
  }

  /** Throws if `bytes` exceeds the memory limit. Call it before allocating tables, with their total size. */
  needs(bytes: number): void {
    if (bytes > this.#bytesMax) throw outOfMemory;
  }

  /** Counts one unit of work. */
  tick(): void {
    this.spend(1);
  }

  /** Counts `ticks` units of work. */
  spend(ticks: number): void {
    this.#ticks += ticks;
    if (this.#ticks >= ticksPerCheck) this.check();
  }

  /** Checks the time limit immediately. Use it before a long computation that does not call `tick`. */
  check(): void {
    this.#ticks = 0;
    if (this.#expired()) throw outOfTime;
  }
}

/** The `reason` of an `unknown` verdict at the memory limit. */
export const memoryReason = (what: string): string => `${outOfMemory.message} while checking ${what}`;

/** The `reason` of an `unknown` verdict at the time limit. */
export const timeReason = (what: string): string => `${outOfTime.message} while checking ${what}`;
