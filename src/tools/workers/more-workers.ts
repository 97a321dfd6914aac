import { searchPool } from "./search-pool.ts";
import { type AheadTask, pulseRuns, type RunTask, type Team } from "./search-task.ts";

const lookEveryMs = 100;
/**
 * A campaign gets more workers only after this time, since a worker needs about as long to load and compile the
 * protocol.
 */
const aloneMsMax = 1_000;

/**
 * Starts the workers that compute runs ahead of a campaign, once the campaign has run for a while. The workers end when
 * the campaign stops making progress, because their CPU time would otherwise count against the time limit of the
 * campaign's slow step. Returns a function that ends them.
 */
export const addWorkers = (
  run: RunTask,
  team: Team,
  campaign: Int32Array,
  stepSeconds: number,
): (() => Promise<void>) => {
  const pool = searchPool(team.workers - 1);
  const tickets = new BigInt64Array(new SharedArrayBuffer(8));
  const start = (): void => {
    for (let worker = 0; worker < team.workers - 1; worker++) {
      const task: AheadTask = { kind: "ahead", scenario: run.scenario, run, team, worker, tickets, campaign };
      // Ignore a worker's failure: the campaign computes that run itself, and reports the failure.
      pool.run(task, { silenceMsMax: Number.POSITIVE_INFINITY }).catch(() => {});
    }
  };
  let ended: Promise<void> | undefined;
  const end = (): Promise<void> => {
    clearInterval(timer);
    ended ??= pool.close();
    return ended;
  };
  let seen = 0;
  let busyMs = 0;
  let stalledMs = 0;
  const timer = setInterval(() => {
    const runs = Atomics.load(campaign, pulseRuns);
    if (runs === 0) return;
    stalledMs = runs === seen ? stalledMs + lookEveryMs : 0;
    seen = runs;
    if (stalledMs > (stepSeconds * 1_000) / 4) return void end();
    if (stalledMs > 0) return;
    busyMs += lookEveryMs;
    if (busyMs === aloneMsMax) start();
  }, lookEveryMs);
  return end;
};
