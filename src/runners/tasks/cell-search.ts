import { type Outcome, type Strength, type Verdict, worst } from "../../check/index.ts";
import { keepUndecided } from "../../explore/index.ts";
import type { CellReport } from "../../search/reports.ts";
import { type CampaignOptions, type Prepared, prepare, runCampaign } from "../../simulate/index.ts";
import type { CellTask, SearchNote } from "../workers/search-task.ts";
import { asReplayable, type Loaded, lawsFor } from "./load-scenario.ts";
import { notingViolations } from "./note-violations.ts";
import { noteOf } from "./run-search.ts";
import { SearchClock } from "./search-clock.ts";

/** Seeds for one cell, as many as the conformance suite uses for a claim. */
const runsMax = 1_000;
/** Runs of a cell that is searched exhaustively. */
const exhaustiveRunsMax = 10_000;
/** Runs after the first violation: a shorter one is a better start for shrinking. */
const runsAfterFirst = 50;
const shrinkRunsMax = 600;
const shrinkSecondsMin = 0.5;

/** The property that a throwing handler violates. */
const thrown = "protocol";

/**
 * Options that end a campaign soon after a stated property is violated: one counterexample decides a cell. A throwing
 * handler does not end the campaign, because a violated property in a later run tells more.
 */
const untilBroken = (clock: SearchClock): Partial<CampaignOptions> => {
  const { expired, progress } = clock.options();
  let brokenAt = 0;
  let runs = 0;
  return {
    expired: () => (expired?.() ?? false) || (brokenAt > 0 && runs >= brokenAt + runsAfterFirst),
    shrinkExpired: () => clock.shrinkExpired(),
    progress: (count, violated, broken) => {
      runs = count;
      if (brokenAt === 0 && violated > (broken.has(thrown) ? 1 : 0)) brokenAt = count;
      progress?.(count, violated, broken);
    },
  };
};

/** The shortest violation of a stated property decides, else a throwing handler, else the weakest verdict. */
export const deciding = (verdicts: readonly Verdict[], outcome: Outcome): Verdict | undefined => {
  const rank = ({ property, strength }: Verdict): number =>
    property === thrown ? Number.POSITIVE_INFINITY : (strength.events ?? 0);
  return verdicts.filter(({ verdict }) => verdict === outcome).sort((a, b) => rank(a) - rank(b))[0];
};

/** The violation, if the scenario's adversary finds a fair run in which no process decides. */
const brokenByAdversary = (prepared: Prepared, clock: SearchClock): CellReport | undefined => {
  const { scenario, setup, model } = prepared;
  if (setup.adversary === undefined || model.timing !== "asynchronous") return undefined;
  if (keepUndecided(prepared, { beat: () => clock.beat() }).fairness === null) return undefined;
  return {
    scenario: scenario.id,
    model,
    verdict: "violated",
    strength: { by: "counterexample", schedule: "adversary" },
    property: setup.adversary.violates,
    clause: "no process ever decides",
  };
};

/** Searches one cell of the matrix of protocols and system models. */
export const searchCell = (
  loaded: Loaded,
  task: CellTask,
  pulse: Int32Array,
  note: (note: SearchNote) => void,
): CellReport => {
  const clock = new SearchClock(pulse, task.seconds, Math.max(shrinkSecondsMin, task.seconds / 2));
  const prepared = prepare(asReplayable(loaded), task.set, task.model);
  const known = noteOf(loaded, prepared);
  note(known);
  const broken = task.adversary === true ? brokenByAdversary(prepared, clock) : undefined;
  if (broken !== undefined) return broken;
  const options: CampaignOptions = {
    ...untilBroken(clock),
    ...lawsFor(loaded),
    ...(task.exhaustive === true ? { exhaustive: true, runs: exhaustiveRunsMax } : { runs: runsMax }),
    shrinkRunsMax,
    code: task.code,
  };
  const result = runCampaign(prepared, { ...options, ...notingViolations(options, prepared, known, note) });
  const { verdicts } = result;
  const verdict = worst(verdicts.map(({ verdict: outcome }) => outcome));
  const decides = deciding(verdicts, verdict);
  const strength: Strength = decides?.strength ?? { by: "budget", runs: result.runs };
  return {
    scenario: loaded.scenario.id,
    model: result.model,
    verdict,
    strength,
    property: verdict === "holds" ? undefined : decides?.property,
    clause: decides?.clause,
    replay: decides?.replay,
    adversaryIn: verdicts.find(({ adversaryIn }) => adversaryIn !== undefined)?.adversaryIn,
  };
};
