import type { KnownOptions } from "../../../model/arguments/unknown-options.ts";
import type { RunOptions } from "../engine/run.ts";
import type { RunResult } from "../engine/run-input.ts";
import type { ViolatingRun } from "./campaign-totals.ts";

/** Options of a campaign. The inherited options apply to each of its runs. */
export interface CampaignOptions extends RunOptions {
  readonly seed?: number;
  readonly runs?: number;
  /** Enumerate every choice instead of drawing seeds. */
  readonly exhaustive?: boolean;
  readonly crashesMax?: number;
  readonly lossesMax?: number;
  /** Returns true when the time budget is used up. The simulator has no access to a real clock. */
  readonly expired?: () => boolean;
  /**
   * Like `expired`, but for the shrinking that follows the runs. It returns true once the fraction `share` (0 to 1) of
   * the shrinking time has passed, which lets several violations divide that time. Default: `expired`.
   */
  readonly shrinkExpired?: (share: number) => boolean;
  /**
   * Called after each run that the shrinker tries, with the length of the property's shortest counterexample so far.
   */
  readonly shrinkProgress?: (property: string, events: number) => void;
  /**
   * Called after each run with the number of runs, the number of violated properties, and the violating runs by
   * property.
   */
  readonly progress?: (runs: number, violated: number, broken: ReadonlyMap<string, readonly ViolatingRun[]>) => void;
  /** Maximum number of runs for shrinking one counterexample; 0 disables shrinking. */
  readonly shrinkRunsMax?: number;
  /**
   * Maximum number of steps that processes take in all runs for shrinking. The violations divide them. Unlike a time
   * limit, it gives the same counterexamples on every machine. Default: no limit.
   */
  readonly shrinkStepsMax?: number;
  /**
   * Id of a property to search for. The campaign ends soon after it is violated. By default, it ends early only when
   * every property is violated.
   */
  readonly first?: string;
  /** Returns the result of run number `at` (counted from 0), if another thread has computed it already. */
  readonly computed?: (at: number) => RunResult | undefined;
}

export const knownOptions: KnownOptions<CampaignOptions> = {
  seed: true,
  runs: true,
  exhaustive: true,
  crashesMax: true,
  lossesMax: true,
  expired: true,
  shrinkExpired: true,
  shrinkProgress: true,
  progress: true,
  shrinkRunsMax: true,
  shrinkStepsMax: true,
  first: true,
  computed: true,
  trace: true,
  details: true,
  cover: true,
  laws: true,
  stopAtViolation: true,
  eventsMax: true,
  agenda: true,
  code: true,
  whenOwed: true,
  atPatience: true,
  afterStep: true,
};
