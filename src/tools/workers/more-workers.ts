import { phaseShrinking, pulseBeat, pulsePhase, pulseRuns } from "../searches/pulse.ts";
import type { AheadTask, RunTask, Team } from "../searches/search-task.ts";
import { searchPool } from "./search-pool.ts";
import type { WorkerPool } from "./worker-pool.ts";

const lookEveryMs = 100;
/**
 * A campaign gets more workers only after this time, since a worker needs about as long to load and compile the
 * protocol.
 */
const aloneMsMax = 1_000;

type Pool = Pick<WorkerPool, "run" | "close">;

/**
 * Starts the workers that compute runs ahead of a campaign, once the campaign has run for a while. The workers end
 * during a slow step of the campaign, because their CPU time would otherwise count against that step's time limit, and
 * during long shrinking. New workers start once the campaign goes on. Returns a function that ends them for good.
 */
export const addWorkers = (
  run: RunTask,
  team: Team,
  campaign: Int32Array,
  stepSeconds: number,
  newPool: (size: number) => Pool = searchPool,
): (() => Promise<void>) => {
  const tickets = new BigInt64Array(new SharedArrayBuffer(8));
  let pool: Pool | undefined;
  let ended: Promise<unknown> = Promise.resolve();
  let seenBeat = 0;
  let busyMs = 0;
  let stalledMs = 0;
  let startAtMs = aloneMsMax;
  const start = (): void => {
    pool = newPool(team.workers - 1);
    for (let worker = 0; worker < team.workers - 1; worker++) {
      const task: AheadTask = { kind: "ahead", scenario: run.scenario, run, team, worker, tickets, campaign };
      // Ignore a worker's failure: the campaign computes that run itself, and reports the failure.
      pool.run(task, { silenceMsMax: Number.POSITIVE_INFINITY }).catch(() => {});
    }
  };
  const stop = (): void => {
    if (pool === undefined) return;
    ended = Promise.all([ended, pool.close()]);
    pool = undefined;
    busyMs = 0;
    // Back off: if slow steps are frequent, new workers would end before they have loaded.
    startAtMs *= 2;
  };
  const timer = setInterval(() => {
    if (Atomics.load(campaign, pulseRuns) === 0) return;
    const beat = Atomics.load(campaign, pulseBeat);
    const isSearching = beat !== seenBeat && Atomics.load(campaign, pulsePhase) !== phaseShrinking;
    seenBeat = beat;
    stalledMs = isSearching ? 0 : stalledMs + lookEveryMs;
    if (stalledMs > (stepSeconds * 1_000) / 4) stop();
    if (!isSearching || pool !== undefined) return;
    busyMs += lookEveryMs;
    if (busyMs >= startAtMs) start();
  }, lookEveryMs);
  return async () => {
    clearInterval(timer);
    stop();
    await ended;
  };
};
