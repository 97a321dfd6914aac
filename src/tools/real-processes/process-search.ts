import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { KnownBug } from "../reports/known-bug.ts";
import type { RunReport } from "../reports/reports.ts";
import { type Loaded, statedProperties } from "../searches/loaded.ts";
import { prepareTask } from "../searches/prepare-task.ts";
import { SearchClock } from "../searches/search-clock.ts";
import type { ProcessSite, RunTask } from "../searches/search-task.ts";
import { CampaignTotals } from "../simulator/campaign/campaign-totals.ts";
import { coveringEdits, uneditedRuns } from "../simulator/campaign/fault-coverage.ts";
import type { RunSource } from "../simulator/engine/run-input.ts";
import { crashesRecover, faultPlanOf } from "../simulator/faults/fault-plan.ts";
import { type Prepared, runOnce } from "../simulator/index.ts";
import { ProcessPool } from "./process-pool.ts";
import { type Findings, processReport } from "./process-report.ts";
import { type ProcessRunResult, runOnProcesses } from "./process-run.ts";
import { forRealProcesses, inputOf } from "./real-setup.ts";
import type { TaskJob } from "./relay-protocol.ts";

/**
 * If the model bounds delays, the time scale is chosen so that this much real lag stays within the bound. An idle
 * machine lags less than this.
 */
const lagMsUsual = 50;
/** A run in which the machine was too slow is repeated more slowly, up to this many times. */
const repetitionsMax = 2;
const slowdownFactor = 3;
const screenedSeedsMax = 2_000;
/**
 * If a run is stopped after it has taken this many times as long as the longest complete run, it may have been hanging.
 * The verdicts are then unknown.
 */
const hangingFactor = 3;
const beatMs = 100;

const roomyScaleOf = ({ dials }: Prepared): number => Math.ceil(lagMsUsual / Math.max(1, dials.delayMsMax));

/** Runs one seed after the other on real processes, until one violates a property or cannot be judged. */
class ProcessSearch {
  readonly findings: Findings;
  readonly #prepared: Prepared;
  readonly #site: ProcessSite;
  readonly #pool: ProcessPool;
  readonly #isCancelled: () => boolean;
  #longestMs = 0;

  constructor(prepared: Prepared, site: ProcessSite, pool: ProcessPool, isCancelled: () => boolean) {
    this.#prepared = prepared;
    this.#site = site;
    this.#pool = pool;
    this.#isCancelled = isCancelled;
    const liveness = prepared.setup.properties.flatMap(({ id, kind }) => (kind === "liveness" ? id : []));
    const timeScale = site.timeScale ?? (prepared.model.timing === "synchronous" ? roomyScaleOf(prepared) : 1);
    this.findings = {
      totals: new CampaignTotals(liveness),
      runs: [],
      timeScale,
      repetitions: 0,
      doubts: new Map(),
      undecided: undefined,
      cutSeed: undefined,
    };
  }

  /** Returns whether the search can go on. */
  async add(source: RunSource): Promise<boolean> {
    const { findings } = this;
    const run = await this.#runInTime(source);
    if (run === undefined) return false;
    const isViolated = run.result.violations.length > 0;
    if (!isViolated && run.lostProcess !== undefined) findings.undecided = run.lostProcess;
    else if (run.tooSlow !== undefined)
      findings.undecided = `the machine broke a timing assumption: ${run.tooSlow}. Try a --time-scale above ${findings.timeScale}, or a machine that is less busy`;
    else if (isViolated || !run.wasCancelled) {
      findings.totals.add(source, run.result);
      // Only the traces of the first run and of a violating one are shown.
      const isShown = isViolated || findings.runs.length === 0;
      findings.runs.push({ ...run, source, result: isShown ? run.result : { ...run.result, trace: null } });
      this.#longestMs = Math.max(this.#longestMs, run.elapsedMs);
      return !isViolated;
    } else if (findings.runs.length > 0) this.#noteCut(run, source);
    return false;
  }

  /**
   * Records that a run was stopped. That is normal for a search with a time limit, but a run that may hang makes the
   * search undecided.
   */
  #noteCut({ result, elapsedMs }: ProcessRunResult, source: RunSource): void {
    const { findings } = this;
    const seed = source.kind === "seed" ? source.seed : 0;
    findings.cutSeed = seed;
    if (result.overdue.length > 0 || elapsedMs > hangingFactor * this.#longestMs)
      findings.undecided = `the run with seed ${seed} may hang: it was stopped after ${(elapsedMs / 1_000).toFixed(1)} s. Repeat the search with --runs ${findings.runs.length + 1} in place of --seconds`;
  }

  async #runInTime(source: RunSource): Promise<ProcessRunResult | undefined> {
    const { findings } = this;
    for (;;) {
      const run = await this.#run(source);
      const mayRepeat = findings.repetitions < repetitionsMax && this.#site.timeScale === undefined;
      if (run?.tooSlow !== undefined && this.#prepared.model.timing !== "synchronous")
        for (const { property, clause } of run.result.violations)
          findings.doubts.set(property, `a run violated it (${clause}), but ${run.tooSlow}`);
      if (run === undefined || run.lostProcess !== undefined || run.wasCancelled) return run;
      if (!mayRepeat || run.tooSlow === undefined) return run;
      findings.repetitions++;
      findings.timeScale = Math.max(findings.timeScale * slowdownFactor, roomyScaleOf(this.#prepared));
    }
  }

  async #run(source: RunSource): Promise<ProcessRunResult | undefined> {
    const input = inputOf(this.#prepared, source);
    const { setup, model } = input;
    const plan = faultPlanOf(input);
    const restarts = crashesRecover(model, setup.faults) ? plan.filter(({ kind }) => kind === "crash").length : 0;
    await this.#pool.reserve(setup.processes.length + restarts, this.#isCancelled);
    if (this.#isCancelled()) return undefined;
    const directory = mkdtempSync(join(this.#site.directory, "run-"));
    const options = { input, source, plan, directory, pool: this.#pool, timeScale: this.findings.timeScale };
    try {
      return await runOnProcesses({ ...options, silenceMsMax: this.#site.silenceMsMax }, this.#isCancelled);
    } finally {
      // On Windows, a process that was just killed may still hold its log.
      rmSync(directory, { recursive: true, maxRetries: 5 });
    }
  }
}

/**
 * Finds the next seed whose faults and requests expose a known bug in the simulator. The simulator picks the seeds,
 * because a real run takes as long as a thousand simulated ones.
 */
const exposingSeed = (prepared: Prepared, from: number, isCancelled: () => boolean): number | undefined => {
  for (let seed = from; seed < from + screenedSeedsMax && !isCancelled(); seed++)
    if (runOnce(prepared, { kind: "seed", seed, edits: [] }, { cover: "outside" }).violations.length > 0) return seed;
  return undefined;
};

const runSeeds = async (
  search: ProcessSearch,
  prepared: Prepared,
  task: RunTask,
  bug: KnownBug | undefined,
  clock: SearchClock,
): Promise<void> => {
  const { totals } = search.findings;
  let isScreening = bug !== undefined;
  for (let seed = task.seed; totals.runs < (task.runs ?? Number.POSITIVE_INFINITY); seed++) {
    const exposing: number | undefined = isScreening ? exposingSeed(prepared, seed, () => clock.isOver) : undefined;
    isScreening = exposing !== undefined;
    seed = exposing ?? seed;
    // There is time for only a few runs, so from the second run on, the kinds of fault that have not occurred yet are
    // forced.
    const edits = isScreening ? [] : coveringEdits(totals.runs + uneditedRuns - 1, totals, prepared);
    const goesOn = await search.add({ kind: "seed", seed, edits });
    if (!goesOn) return;
    clock.progress(totals.runs, 0);
    if (clock.seconds > (task.processes?.newRunsSeconds ?? Number.POSITIVE_INFINITY)) return;
  }
};

/** Runs a scenario on real processes as often as requested, and reports the results. */
export const searchProcesses = async (
  loaded: Loaded,
  task: RunTask,
  site: ProcessSite,
  pulse: Int32Array,
): Promise<RunReport> => {
  const whole = prepareTask(loaded, task);
  statedProperties(loaded.scenario, whole.setup);
  const prepared = forRealProcesses(whole, loaded.scenario.id);
  const { bug } = loaded;
  const clock = new SearchClock(pulse, task.seconds);
  const { scenario, set, change, mutant } = task;
  const job: TaskJob = { kind: "task", scenario, set, change, mutant, replayId: loaded.replayId };
  const pool = await ProcessPool.open(site.marker, job);
  const beating = setInterval(() => clock.beat(), beatMs);
  try {
    const search = new ProcessSearch(prepared, site, pool, () => clock.isOver);
    await runSeeds(search, prepared, task, bug, clock);
    return processReport({ loaded, whole, prepared, task, bug, clock }, search.findings);
  } finally {
    clearInterval(beating);
    await pool.close();
  }
};
