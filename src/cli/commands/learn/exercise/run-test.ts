import { type ExerciseTest, runsOf } from "../../../../course/textbook/exercise.setup.ts";
import { hashWord } from "../../../../model/index.ts";
import { counted, grouped } from "../../../../model/text/numbers.ts";
import type { Verdict } from "../../../../tools/checkers/index.ts";
import { thrownId } from "../../../../tools/checkers/properties/thrown-id.ts";
import { CliError, failureOf } from "../../../../tools/errors/cli-error.ts";
import { exitInterrupted } from "../../../../tools/errors/exit-code.ts";
import { lostWithSenderText } from "../../../../tools/explorer/liveness/lassos.ts";
import { codeVersion } from "../../../../tools/package/code-version.ts";
import { type ExploreReport, hashUnknown, type RunReport } from "../../../../tools/reports/reports.ts";
import { propertyTitle } from "../../../../tools/reports/text/property-title.ts";
import { eventLimitText, stormText } from "../../../../tools/simulator/engine/liveness.ts";
import { eventsMaxDefault } from "../../../../tools/simulator/engine/run.ts";
import { parseReplay } from "../../../../tools/simulator/index.ts";
import { readTrace } from "../../../../tools/trace/index.ts";
import { lostExploration } from "../../../../tools/workers/lost-exploration.ts";
import type { ExploreTask, ReplayTask, RunTask } from "../../../../tools/workers/search-task.ts";
import type { WorkerPool } from "../../../../tools/workers/worker-pool.ts";
import { search } from "../../../search/search.ts";
import { searchAll } from "../../../search/search-all.ts";
import { type Grading, type Judged, leftOut, pageDrawing, seedDefault } from "./grading.ts";
import { budgetResult } from "./message-budget.ts";
import { commandFor, failureIn, pageDiagram } from "./test-failure.ts";

/** One test of one hand-in. */
interface Trial {
  readonly grading: Grading;
  readonly test: ExerciseTest;
  /** Whether a violation is shrunk and drawn. */
  readonly explains: boolean;
  /** Whether the test needs no other, and so must not let an idle hand-in pass. */
  readonly isStrict: boolean;
  /** The worker of all random tests, which keeps its compiled code. */
  readonly pool: WorkerPool;
}

/** The time limit of the exhaustive search. It is so long that the search always reaches its limit on states first. */
const exploreSeconds = 86_400;
const exploreMegabytes = 1_024;
/** A state may grow with each duplicate of a message. So the limit on states bounds the work only together with this. */
const exploreDepth = 50;
/** If the runs of a test have more events on average, as with a fast tick, the test makes fewer runs. */
const eventsPerRunMax = 8_000;
const shrinkSteps = 500_000;

/** Consecutive first seeds would share all runs but one, so `--seed` is scattered beyond the seeds of the default. */
const firstSeedOf = (seed: number): number => (seed === seedDefault ? seed : 2 ** 24 + (hashWord(0, seed) >>> 2));

const commonTask = ({ grading: { file, exercise, drawing, drawsImages }, test, explains }: Trial) =>
  ({
    scenario: { kind: "file", path: file, exercise },
    code: codeVersion(),
    change: {},
    set: { test: test.name, stage: test.stage },
    drawing,
    trace: drawsImages && explains,
  }) as const;

const runTask = (trial: Trial): RunTask => ({
  ...commonTask(trial),
  kind: "run",
  seed: firstSeedOf(trial.grading.seed),
  runs: runsOf(trial.test),
  shrinkSteps,
  grading: { explains: trial.explains, eventsMax: eventsPerRunMax * Math.max(runsOf(trial.test), 100) },
  exhaustive: false,
});

/** A search that a signal has ended must not pass. */
const interruption = (): CliError => new CliError(exitInterrupted, "interrupted");

const searchSeeds = async ({ grading }: Trial, task: RunTask, pool?: WorkerPool): Promise<RunReport> => {
  const { report, interrupted } = await search(task, grading.stepSeconds, grading.file, pool);
  if (interrupted) throw interruption();
  return report;
};

const searchStates = async (trial: Trial, timeouts: number, reduction = true): Promise<ExploreReport> => {
  const { stepSeconds } = trial.grading;
  const task: ExploreTask = {
    ...commonTask(trial),
    kind: "explore",
    budgets: { timeouts },
    seconds: exploreSeconds,
    megabytes: exploreMegabytes,
    depth: exploreDepth,
    order: "breadth-first",
    goesOn: false,
    symmetry: true,
    reduction,
    stages: [],
  };
  const reports: ExploreReport[] = [];
  const interrupted = await searchAll<Trial, ExploreReport>({
    jobs: [trial],
    noun: "searches",
    taskOf: () => task,
    onReport: (_, report) => reports.push(report),
    silenceMsMaxOf: () => stepSeconds * 1_000,
    onLost: (_, _task, lost, pulse, note) => lostExploration(task, lost, pulse, note, stepSeconds),
  });
  const [report] = reports;
  if (interrupted || report === undefined) throw interruption();
  // With many different states of one process, the analysis for the reduction may outlast the time limit of a step.
  return report.cut === "time" && reduction ? searchStates(trial, timeouts, false) : report;
};

const verdictText = (verdict: Verdict): string =>
  `${propertyTitle(verdict)}: ${verdict.clause ?? "no case was checked"}`;

const passed = (summary: string, notes: readonly string[]): Judged => ({
  outcome: "holds",
  summary,
  notTried: [...new Set(notes)].join("; ") || undefined,
});

/** Faults that the runs lacked are the same for all properties, so their note names none. */
const lacksOnlyFaults = ({ strength, exercised }: Verdict): boolean => strength.by === "seeds" && exercised > 0;

const noteOf = (verdict: Verdict): string | undefined => {
  if (verdict.verdict !== "unknown") return verdict.notTried;
  return lacksOnlyFaults(verdict) ? verdict.clause : verdictText(verdict);
};

const notesOf = (verdicts: readonly Verdict[]): readonly string[] => verdicts.flatMap((one) => noteOf(one) ?? []);

/** A drawn workload may ask for nothing, so one run without an indication proves little. */
const idleRunsMax = 10;

const indicatesAnything = async (trial: Trial): Promise<boolean> => {
  const task = { ...runTask({ ...trial, explains: true }), runs: 1, trace: true };
  for (let run = 0; run < Math.min(idleRunsMax, runsOf(trial.test)); run++) {
    const { trace } = await searchSeeds(trial, { ...task, seed: task.seed + run }, trial.pool);
    if (trace && readTrace(trace).events.some(({ kind }) => kind === "answer")) return true;
  }
  return false;
};

/**
 * The result of simulated runs that did not pass. A hand-in that meets an obligation late passes: that is a matter of
 * its timeouts.
 */
const notPassed = async (report: RunReport, trial: Trial): Promise<Judged | undefined> => {
  const { verdicts, hash } = report;
  const failed = failureIn(report, trial.grading);
  if (failed !== undefined) return failed;
  if (hash === hashUnknown) return { outcome: "unknown", summary: verdicts[0]?.clause ?? "the search was lost" };
  const mentions = (text: string): boolean => verdicts.some(({ clause }) => clause?.includes(text) === true);
  const tooLong = `a run has more than ${grouped(eventsMaxDefault)} events`;
  if (mentions(stormText))
    return {
      outcome: "violated",
      summary: `${stormText}: ${tooLong}. Does each message cause others, even a duplicate?`,
    };
  // A correct hand-in reaches the limit too, if it has one very fast and one very slow timer.
  if (mentions(eventLimitText))
    return { outcome: "unknown", summary: `${tooLong}, because timers fire so often. Lengthen the shortest timeout.` };
  const unchecked = trial.isStrict ? verdicts.find(({ exercised }) => exercised === 0) : undefined;
  // An unchecked property alone is not the hand-in's fault: its premise may be a fault that this test lacks.
  if (unchecked === undefined || (await indicatesAnything(trial))) return undefined;
  return { outcome: "unknown", summary: `the hand-in indicates nothing. ${verdictText(unchecked)}` };
};

const randomResult = async (trial: Trial): Promise<Judged> => {
  const report = await searchSeeds(trial, runTask(trial), trial.pool);
  const { runs, verdicts } = report;
  const summary = `no violation in ${counted(runs, "random run")}`;
  const cases = verdicts.map((verdict) => [propertyTitle(verdict), verdict.exercised] as const);
  return (await notPassed(report, trial)) ?? { ...passed(summary, notesOf(verdicts)), runs, cases };
};

/** Extra timeouts for a solution that does nothing until a timer fires: one for each of two competing processes. */
const startingTimeouts = 2;

const isIdle = ({ verdicts, violations, cut }: ExploreReport): boolean =>
  violations.length === 0 &&
  cut === null &&
  verdicts.some(({ kind, exercised }) => kind === "safety" && exercised === 0);

/** What a search without a violation has covered. Its limits are not the hand-in's fault. */
const coverageText = (report: ExploreReport, timeouts: number): string => {
  const states = counted(report.distinct, "state");
  const within = `with at most ${counted(timeouts, "timeout")}`;
  if (report.cut === "refusal") return `left out, since ${report.verdicts[0]?.clause}`;
  if (report.cut !== null) return `no violation in the first ${states}; the others were left out`;
  if (!isIdle(report)) return `no violation in all ${states}, ${within}`;
  return `no violation in all ${states}, but little happens ${within}; longer runs were left out`;
};

const exhaustiveResult = async (trial: Trial): Promise<Judged> => {
  let timeouts = trial.test.bounds!.timeoutsMax;
  let report = await searchStates(trial, timeouts);
  if (isIdle(report)) {
    timeouts += startingTimeouts;
    report = await searchStates(trial, timeouts);
  }
  const failed = failureIn(report, trial.grading, `${commandFor("explore", trial)} --timeouts ${timeouts}`);
  if (failed !== undefined) return failed;
  if (report.cut === "time") return { outcome: "unknown", summary: report.verdicts[0]?.clause ?? "out of time" };
  const safety = report.verdicts.filter(({ kind }) => kind === "safety");
  const unsent = report.model?.network === "reliable" ? [lostWithSenderText] : [];
  const notes = [...notesOf(safety), "liveness in runs that never end", ...unsent];
  return passed(coverageText(report, timeouts), notes);
};

const messageResult = async (trial: Trial): Promise<Judged> => {
  const task = { ...runTask({ ...trial, explains: true }), trace: true };
  const report = await searchSeeds(trial, task, trial.pool);
  const again = `${commandFor("run", trial)} --seed ${task.seed} --runs 1 --trace budget.jsonl`;
  return (await notPassed(report, trial)) ?? budgetResult(readTrace(report.trace!), trial.test, trial.grading, again);
};

/**
 * Only a violated safety property is certainly the hand-in's fault. A late answer, a failed write or a stopped step
 * may be the machine's.
 */
const demonstrate = async (trial: Trial): Promise<Judged> => {
  const report = await searchSeeds(trial, { ...runTask(trial), processes: {} });
  const isStated = ({ kind, property }: Verdict): boolean => kind === "safety" && property !== thrownId;
  const verdicts = report.verdicts.filter(isStated);
  const again = `${commandFor("run", trial)} --processes --runs ${runsOf(trial.test)}`;
  const failed = failureIn({ ...report, verdicts }, trial.grading, again);
  if (failed !== undefined) return failed;
  const trouble = report.verdicts.find(({ verdict }) => verdict === "violated");
  if (trouble !== undefined || report.processes === undefined)
    return leftOut((trouble ?? report.verdicts[0])?.clause ?? "the runs were lost");
  const { count, notInjected } = report.processes;
  const summary = `no violation in ${counted(report.runs, "run")} of ${count} processes`;
  return passed(summary, [...notesOf(report.verdicts), ...notInjected]);
};

const processResult = async (trial: Trial): Promise<Judged> => {
  // A simulated run throws if the hand-in does not load. On real processes, that would look like the machine's fault.
  await searchSeeds(trial, { ...runTask({ ...trial, explains: false }), runs: 1 }, trial.pool);
  return demonstrate(trial).catch((thrown: unknown) => {
    const { exitCode, message } = failureOf(thrown);
    if (exitCode === exitInterrupted) throw thrown;
    return leftOut(message);
  });
};

const resultOf = (trial: Trial): Promise<Judged> =>
  ({
    "no-faults": randomResult,
    faults: randomResult,
    exhaustive: exhaustiveResult,
    budget: messageResult,
    processes: processResult,
  })[trial.test.stage](trial);

/** Replays a counterexample to draw it for a feedback page, which has more room than a terminal. */
const redrawn = async (result: Judged, trial: Trial): Promise<Judged> => {
  const { replay: text, diagram, property } = result;
  if (text === undefined || diagram === undefined) return result;
  const { file, stepSeconds } = trial.grading;
  const replay = parseReplay(text);
  const task: ReplayTask = { ...commonTask(trial), kind: "replay", text, replay, drawing: pageDrawing, trace: false };
  // The grade is settled. If the replay fails, the page keeps the terminal's diagram.
  const again = await search(task, stepSeconds, file, trial.pool).catch(() => undefined);
  const violation = again?.report.violations.find((one) => one.property === property);
  return { ...result, diagram: pageDiagram(violation, file) ?? diagram };
};

/** Runs one test. Throws CliError if the hand-in does not load, or makes the search end abnormally. */
export const runTest = async (trial: Trial): Promise<Judged> => redrawn(await resultOf(trial), trial);
