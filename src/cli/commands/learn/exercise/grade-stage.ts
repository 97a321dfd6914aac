import type { Verdict } from "../../../../check/index.ts";
import { thrownId } from "../../../../check/properties/thrown-id.ts";
import { lostWithSenderText } from "../../../../explore/liveness/lassos.ts";
import { shellWord } from "../../../../host/shell-word.ts";
import { counted, grouped } from "../../../../model/text/numbers.ts";
import { codeVersion } from "../../../../runners/code-version.ts";
import { handInText } from "../../../../runners/hand-ins/hand-in-text.ts";
import { lostExploration } from "../../../../runners/workers/lost-exploration.ts";
import type { ExploreTask, RunTask } from "../../../../runners/workers/search-task.ts";
import type { Drawing } from "../../../../search/draw-violation.ts";
import type { ExploreReport, RunReport } from "../../../../search/reports.ts";
import { propertyTitle } from "../../../../search/text/property-title.ts";
import { violationText } from "../../../../search/text/report-text.ts";
import { painter, wrapText } from "../../../../search/text/terminal-text.ts";
import { eventsMaxDefault } from "../../../../simulate/engine/run.ts";
import type { Exercise, Stage } from "../../../../textbook/exercise.setup.ts";
import { readTrace } from "../../../../trace/index.ts";
import { search } from "../../../search/search.ts";
import { searchAll } from "../../../search/search-all.ts";
import type { StageGrade } from "./grade.ts";
import { budgetGrade } from "./message-budget.ts";

/** A hand-in, and how to grade it. Plain data, for the grader's process. */
export interface Grading {
  readonly file: string;
  readonly stepSeconds: number;
  readonly drawing: Drawing;
}

type Judged = Omit<StageGrade, "stage">;
type Report = Pick<RunReport, "verdicts" | "violations">;

/** The time limit for shrinking. It affects the length of a counterexample, but never the grade. */
const shrinkSeconds = 5;
/** The time limit of the exhaustive search. It is so long that the search always reaches its limit on states first. */
const exploreSeconds = 86_400;
const exploreMegabytes = 1_024;
const processRuns = 2;

const commonTask = ({ file, drawing }: Grading, stage: Stage) =>
  ({ scenario: { kind: "file", path: file }, code: codeVersion(), change: {}, set: { stage }, drawing }) as const;

const runTask = (grading: Grading, stage: Stage, runs: number): RunTask => ({
  ...commonTask(grading, stage),
  kind: "run",
  seed: 1,
  runs,
  shrinkSeconds,
  endsAtViolation: true,
  exhaustive: false,
  trace: false,
});

const searchRuns = async (grading: Grading, task: RunTask): Promise<RunReport> =>
  (await search(task, grading.stepSeconds, grading.file)).report;

const searchStates = async (grading: Grading, timeouts: number): Promise<ExploreReport> => {
  const task: ExploreTask = {
    ...commonTask(grading, "exhaustive"),
    kind: "explore",
    budgets: { timeouts },
    seconds: exploreSeconds,
    megabytes: exploreMegabytes,
    order: "breadth-first",
    goesOn: false,
    symmetry: true,
    reduction: true,
    stages: [],
    trace: false,
  };
  const reports: ExploreReport[] = [];
  await searchAll<Grading, ExploreReport>({
    jobs: [grading],
    noun: "searches",
    taskOf: () => task,
    onReport: (_, report) => reports.push(report),
    silenceMsMaxOf: () => grading.stepSeconds * 1_000,
    onLost: (_, _task, lost, pulse, note) => lostExploration(task, lost, pulse, note, grading.stepSeconds),
  });
  return reports[0]!;
};

/** Matches a top-level declaration of a variable or of an empty container. */
const variable = /^(?:(?:let|var) |const \w+(?:: [^=]+)? = (?:new (?:Map|Set)(?:<.*>)?\(\)|\[\]|\{\}))/;

/** A hint that top-level variables are reset before each event, which no diagram shows. Empty if the file has none. */
const variableHint = (file: string, width: number): string => {
  const line =
    handInText(file)
      .split("\n")
      .findIndex((text) => variable.test(text)) + 1;
  const hint = `Line ${line} declares a variable outside the state. It is reset before each event: keep data in \`s\`.`;
  return line === 0 ? "" : wrapText(hint, width);
};

/** Reports the first violation, if any. `again` is the command that repeats a search which yields no replay string. */
const failure = ({ verdicts, violations }: Report, { file, drawing }: Grading, again = ""): Judged | undefined => {
  const violated = verdicts.filter(({ verdict }) => verdict === "violated");
  const [violation] = violations;
  const verdict = violated.find(({ property }) => property === violation?.property) ?? violated[0];
  if (verdict === undefined) return undefined;
  const { property, clause = "", replay } = verdict;
  const terminal = { ...drawing, paint: painter(drawing.colour) };
  const drawn = violation && violationText(violation, terminal, [shellWord(file)]);
  const parts = [drawn ?? "", again && `Search again:\nnpx quorate ${again}`, variableHint(file, drawing.width)];
  const counterexample = parts.filter((part) => part !== "").join("\n\n");
  const summary = property === thrownId ? clause : `${propertyTitle(verdict)}: ${clause}`;
  return { outcome: "violated", summary, property, replay, counterexample };
};

const undecided = (verdicts: readonly Verdict[]): Judged | undefined => {
  const open = verdicts.find(({ verdict }) => verdict === "unknown");
  return open && { outcome: "unknown", summary: `${propertyTitle(open)}: ${open.clause ?? "no case was checked"}` };
};

const passed = (summary: string, notes: readonly string[]): Judged => ({
  outcome: "holds",
  summary,
  notTried: notes.length === 0 ? undefined : [...new Set(notes)].join("; "),
});

const notesOf = ({ verdicts }: Report): readonly string[] => verdicts.flatMap(({ notTried = [] }) => notTried);

const randomGrade = async (grading: Grading, stage: Stage, runs: number): Promise<Judged> => {
  const report = await searchRuns(grading, runTask(grading, stage, runs));
  const summary = `no violation in ${counted(report.runs, "random run")}`;
  return failure(report, grading) ?? undecided(report.verdicts) ?? passed(summary, notesOf(report));
};

/**
 * Uses a single run to detect messages that multiply without bound. Otherwise every run of the search would last until
 * the event limit.
 */
const stormGrade = async (grading: Grading): Promise<Judged | undefined> => {
  const { events = 0, violations } = await searchRuns(grading, runTask(grading, "no-faults", 1));
  if (events <= eventsMaxDefault || violations.length > 0) return undefined;
  const summary = `the messages never stop: a run without faults has more than ${grouped(eventsMaxDefault)} events. Does each message cause others, even a duplicate?`;
  return { outcome: "violated", summary };
};

/** Extra timeouts for a solution that does nothing until a timer fires: one for each of two competing processes. */
const startingTimeouts = 2;

const isIdle = ({ verdicts, violations, cut }: ExploreReport): boolean =>
  violations.length === 0 &&
  cut !== "states" &&
  verdicts.some(({ kind, exercised }) => kind === "safety" && exercised === 0);

/**
 * Grades the exhaustive stage. The search limits the number of timeouts, so it can't prove liveness for a solution that
 * retries. The stage therefore passes if safety is proved and no liveness violation is found.
 */
const exhaustiveGrade = async (grading: Grading, { exhaustive, model }: Exercise): Promise<Judged> => {
  let timeouts = exhaustive.bounds.timeoutsMax;
  let report = await searchStates(grading, timeouts);
  if (isIdle(report)) {
    timeouts += startingTimeouts;
    report = await searchStates(grading, timeouts);
  }
  const failed = failure(report, grading, `explore ${shellWord(grading.file)} --timeouts ${timeouts}`);
  if (failed !== undefined) return failed;
  const { verdicts, distinct, cut } = report;
  if (cut === "states")
    return {
      outcome: "unknown",
      summary: `no violation, but there are more than ${grouped(exhaustive.bounds.statesMax)} states. Keep less in the state, and send fewer messages`,
    };
  const open = verdicts.filter(({ kind, verdict }) => kind === "liveness" && verdict === "unknown");
  const notes = [
    ...(open.length === 0 ? [] : ["liveness in runs that never end"]),
    ...(model.network === "reliable" ? [lostWithSenderText] : []),
  ];
  const more =
    timeouts === exhaustive.bounds.timeoutsMax ? "" : `, with ${timeouts} timeouts, since it waits for a timer`;
  return (
    undecided(verdicts.filter((verdict) => !open.includes(verdict))) ??
    passed(`no violation in all ${counted(distinct, "state")} of ${exhaustive.text}${more}`, [
      ...notesOf(report),
      ...notes,
    ])
  );
};

/**
 * Counts the messages of one run. The run need not check every safety property, but it must satisfy the liveness
 * properties: otherwise an idle protocol would meet the budget.
 */
const messageGrade = async (grading: Grading, { budget }: Exercise): Promise<Judged> => {
  const report = await searchRuns(grading, { ...runTask(grading, "budget", 1), trace: true });
  const isComplete = ({ kind }: Verdict): boolean => kind === "liveness" || report.trace === undefined;
  return (
    failure(report, grading) ??
    undecided(report.verdicts.filter(isComplete)) ??
    budgetGrade(readTrace(report.trace!), budget, grading.file, grading.drawing)
  );
};

const processGrade = async (grading: Grading): Promise<Judged> => {
  const report = await searchRuns(grading, { ...runTask(grading, "processes", processRuns), processes: {} });
  const again = `run ${shellWord(grading.file)} --set stage=processes --processes --runs ${processRuns}`;
  const { count = 0, notInjected = [] } = report.processes ?? {};
  const summary = `no violation in ${counted(report.runs, "run")} of ${count} processes`;
  return (
    failure(report, grading, again) ??
    undecided(report.verdicts) ??
    passed(summary, [...notesOf(report), ...notInjected])
  );
};

/** Runs one stage. Throws CliError if the hand-in does not load, or makes the search end abnormally. */
export const gradeStage = async (grading: Grading, exercise: Exercise, stage: Stage): Promise<Judged> => {
  if (stage === "exhaustive") return exhaustiveGrade(grading, exercise);
  if (stage === "budget") return messageGrade(grading, exercise);
  if (stage === "processes") return processGrade(grading);
  const storm = stage === "no-faults" ? await stormGrade(grading) : undefined;
  return storm ?? randomGrade(grading, stage, exercise.runs[stage]);
};
