import type { CampaignOptions } from "../simulator/index.ts";
import {
  phaseRunning,
  phaseShrinking,
  pulseBeat,
  pulsePhase,
  pulseRuns,
  pulseShrinkEvents,
  pulseShrinking,
  pulseShrinkRuns,
  pulseStop,
  pulseViolated,
} from "./pulse.ts";
import type { Overtime } from "./search-task.ts";

declare const performance: { now(): number };

// Saved before a user's file is loaded: from then on the global clock throws.
const now: () => number = performance.now.bind(performance);

/** Shrinking gets the time that the search has left, within these limits. */
export interface ShrinkTime {
  readonly secondsMin: number;
  readonly secondsMax: number;
}

/** The work for shrinking the violations of one search, in steps of processes. */
export const shrinkStepsDefault = 500_000;
/** Several times what those steps take, so that it doesn't strike on a machine that is merely busy. */
export const shrinkSecondsDefault = 120;

export const shrinkTimeOf = (seconds: number = shrinkSecondsDefault): ShrinkTime => ({
  secondsMin: seconds,
  secondsMax: seconds,
});

/** The time limit of a search, and its progress reports. */
export class SearchClock {
  readonly #pulse: Int32Array;
  readonly #startedAt = now();
  readonly #deadline: number;
  readonly #shrinkTime: ShrinkTime;
  readonly #overtime: Overtime | undefined;
  readonly #shrunk = new Set<string>();
  #runsEndedAt = 0;
  /** Whether any run or state was searched. */
  hasBegun = false;
  /** Whether the time limit or a signal ended the shrinking of some violation. */
  wasShrinkingCut = false;

  constructor(
    pulse: Int32Array,
    seconds: number | undefined,
    shrinkTime: ShrinkTime = shrinkTimeOf(),
    overtime?: Overtime,
  ) {
    this.#overtime = overtime;
    this.#pulse = pulse;
    this.#shrinkTime = shrinkTime;
    this.#deadline = seconds === undefined ? Number.POSITIVE_INFINITY : this.#startedAt + seconds * 1_000;
    Atomics.store(pulse, pulsePhase, phaseRunning);
    this.beat();
  }

  /** Seconds since the start. */
  get seconds(): number {
    return (now() - this.#startedAt) / 1_000;
  }

  /** Whether this part of the time has passed, from 0 to 1. */
  isPast(part: number): boolean {
    this.beat();
    return now() > this.#startedAt + part * (this.#deadline - this.#startedAt);
  }

  /** Whether the search was asked to end. */
  get stopped(): boolean {
    return Atomics.load(this.#pulse, pulseStop) !== 0;
  }

  /** Whether the search was asked to end, or its time is up. */
  get isOver(): boolean {
    this.beat();
    return this.stopped || (now() > this.#deadline && !this.#isInOvertime);
  }

  get #isInOvertime(): boolean {
    const { runs = 0, seconds = 0 } = this.#overtime ?? {};
    return Atomics.load(this.#pulse, pulseRuns) < runs && this.seconds <= seconds;
  }

  /** Reports progress: a step has ended. */
  beat(): void {
    Atomics.add(this.#pulse, pulseBeat, 1);
  }

  /** The options of a campaign that concern time. */
  options(): Pick<CampaignOptions, "expired" | "shrinkExpired" | "progress" | "shrinkProgress"> {
    return {
      expired: () => this.isOver,
      shrinkExpired: (share) => this.shrinkExpired(share),
      shrinkProgress: (property, events) => {
        Atomics.store(this.#pulse, pulseShrinking, this.#shrunk.add(property).size);
        Atomics.add(this.#pulse, pulseShrinkRuns, 1);
        Atomics.store(this.#pulse, pulseShrinkEvents, events);
      },
      progress: (runs, violated) => this.progress(runs, violated),
    };
  }

  /** Counts a run. */
  progress(runs: number, violated: number): void {
    this.beat();
    this.hasBegun = true;
    Atomics.store(this.#pulse, pulseRuns, runs);
    Atomics.store(this.#pulse, pulseViolated, violated);
  }

  /** Whether this part of the time for shrinking has passed, from 0 to 1. */
  shrinkExpired(share = 1): boolean {
    this.beat();
    if (this.#runsEndedAt === 0) {
      this.#runsEndedAt = now();
      Atomics.store(this.#pulse, pulsePhase, phaseShrinking);
    }
    const { secondsMin, secondsMax } = this.#shrinkTime;
    const budgetMs = Math.min(secondsMax * 1_000, Math.max(secondsMin * 1_000, this.#deadline - this.#runsEndedAt));
    const isPast = this.stopped || now() > this.#runsEndedAt + share * budgetMs;
    this.wasShrinkingCut ||= isPast;
    return isPast;
  }
}
