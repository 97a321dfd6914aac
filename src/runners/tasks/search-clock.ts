import type { CampaignOptions } from "../../simulate/index.ts";
import { phaseRunning, phaseShrinking, pulsePhase, pulseRuns, pulseViolated } from "../workers/search-task.ts";
import { pulseBeat, pulseStop } from "../workers/worker-pool.ts";

// Saved before a user's file is loaded: from then on the global clock throws.
const now: () => number = performance.now.bind(performance);

/** Default time for shrinking if the search has used up its own, in seconds. */
const shrinkSecondsDefault = 5;

/** The time limit of a search, and its progress reports. */
export class SearchClock {
  readonly #pulse: Int32Array;
  readonly #startedAt = now();
  readonly #deadline: number;
  readonly #shrinkMsMin: number;
  #runsEndedAt = 0;
  /** Whether any run or state was searched. */
  hasBegun = false;

  constructor(pulse: Int32Array, seconds: number | undefined, shrinkSeconds: number = shrinkSecondsDefault) {
    this.#pulse = pulse;
    this.#shrinkMsMin = shrinkSeconds * 1_000;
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

  /** Reports progress: a step has ended. */
  beat(): void {
    Atomics.add(this.#pulse, pulseBeat, 1);
  }

  /** The options of a campaign that concern time. */
  options(): Pick<CampaignOptions, "expired" | "shrinkExpired" | "progress"> {
    return {
      expired: () => {
        this.beat();
        return this.stopped || now() > this.#deadline;
      },
      shrinkExpired: () => this.shrinkExpired(),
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

  /** Whether the time for shrinking is over. It is the rest of the total time, but at least the promised minimum. */
  shrinkExpired(): boolean {
    this.beat();
    if (this.#runsEndedAt === 0) {
      this.#runsEndedAt = now();
      Atomics.store(this.#pulse, pulsePhase, phaseShrinking);
    }
    return this.stopped || now() > Math.max(this.#deadline, this.#runsEndedAt + this.#shrinkMsMin);
  }
}
