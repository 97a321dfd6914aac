import type { Verdict } from "../checkers/index.ts";
import { thrownId } from "../checkers/properties/thrown-id.ts";
import type { InternalExploreOptions } from "../explorer/explore-options.ts";
import {
  type ExploredRun,
  type ExploreOptions,
  type ExploreResult,
  explore,
  type ReachResult,
  reach,
} from "../explorer/index.ts";
import type { InternalExploreResult } from "../explorer/results/explore-result.ts";
import { afterThrowing } from "../reports/after-throwing.ts";
import { audited } from "../reports/audit/audit.ts";
import { findChangedMessage } from "../reports/changed-messages.ts";
import type { DrawnViolation } from "../reports/draw-violation.ts";
import { drawViolation } from "../reports/draw-violation.ts";
import { observeExplored } from "../reports/explain/observe-run.ts";
import { writeStudentsTrace } from "../reports/explain/students-trace.ts";
import { bugReportOf } from "../reports/known-bug.ts";
import { missesBug } from "../reports/outcome.ts";
import { ownHandlersOf } from "../reports/own-handlers.ts";
import type { ExploreReport } from "../reports/reports.ts";
import { type Prepared, UsageError } from "../simulator/index.ts";
import { withViolation, writeTrace } from "../trace/index.ts";
import { bugSearches } from "./bug-searches.ts";
import type { Loaded } from "./loaded.ts";
import { makingWorkloads, WorkloadsError } from "./making-workloads.ts";
import { prepareTask } from "./prepare-task.ts";
import { pulseGenerated, pulseOpen } from "./pulse.ts";
import { noteOf } from "./run-search.ts";
import { SearchClock } from "./search-clock.ts";
import type { SearchSite } from "./search-site.ts";
import type { ExploreTask } from "./search-task.ts";

const bytesAMegabyte = 1 << 20;
/** The share of the time that the analysis for partial-order reduction may take before the search. */
const timeAhead = 0.25;

/** The options that concern time and memory. */
const boundsOf = (
  { megabytes }: ExploreTask,
  clock: SearchClock,
  pulse: Int32Array,
): Required<Pick<ExploreOptions, "expired" | "hurries" | "isPast" | "progress" | "bytesMax">> => ({
  bytesMax: megabytes * bytesAMegabyte,
  expired: clock.options().expired!,
  hurries: () => clock.isPast(timeAhead),
  isPast: (part) => clock.isPast(part),
  progress: (distinct, generated, open) => {
    clock.progress(distinct, 0);
    Atomics.store(pulse, pulseGenerated, Math.floor(generated / 1_000));
    Atomics.store(pulse, pulseOpen, Math.floor(open / 1_000));
  },
});

const whatIsSet = <T extends object>(values: T): { [K in keyof T]?: Exclude<T[K], undefined> } =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as never;

/** The bounds that the command line names. */
const chosenOptions = ({ budgets, depth, carries, sync }: ExploreTask): Partial<ExploreOptions> =>
  whatIsSet({
    crashesMax: budgets.crashes,
    lossesMax: budgets.losses,
    duplicatesMax: budgets.duplicates,
    timeoutsMax: budgets.timeouts,
    partitionsMax: budgets.partitions,
    traitors: budgets.traitors,
    liesMax: budgets.lies,
    forgeriesMax: budgets.forgeries,
    sync,
    depthMax: depth,
    network: carries,
  });

const optionsOf = (
  task: ExploreTask,
  clock: SearchClock,
  pulse: Int32Array,
  recommended: Partial<ExploreOptions>,
): InternalExploreOptions => {
  const { order, symmetry, reduction, goesOn, code } = task;
  return {
    ...boundsOf(task, clock, pulse),
    isInterrupted: () => clock.stopped,
    goesOn,
    order,
    symmetry: symmetry ? "where possible" : false,
    reduction,
    liveness: true,
    code,
    ...recommended,
    ...chosenOptions(task),
  };
};

const drawn = (prepared: Prepared, runs: readonly ExploredRun[], { drawing }: ExploreTask): readonly DrawnViolation[] =>
  runs.map((run) => ({
    property: run.property,
    clause: run.clause,
    diagram: drawViolation(observeExplored(prepared, run), drawing),
  }));

/** Adds the names that the scenario gives its properties. */
const withNames = <T extends { readonly property: string }>(items: readonly T[], { setup }: Prepared): readonly T[] =>
  items.map((item) => {
    const name = setup.properties.find(({ id }) => id === item.property)?.name;
    return name === undefined ? item : { ...item, name };
  });

const countsOf = ({
  distinct,
  generated,
  standsFor,
}: ExploreResult): Pick<ExploreReport, "distinct" | "generated" | "orbits"> =>
  standsFor === undefined ? { distinct, generated } : { ...standsFor, orbits: { distinct, generated } };

const traceOf = (
  { counterexamples }: ExploreResult,
  { setup }: Prepared,
  { isGraded }: ExploreTask,
): string | undefined => {
  const [first] = counterexamples.values();
  if (first === undefined) return undefined;
  const { property, clause, faulty, loop, trace } = first;
  const kind = loop === undefined ? "safety" : "liveness";
  const violating = withViolation(trace, { property, kind, clause, events: faulty, loop });
  return isGraded === true ? writeStudentsTrace(violating, setup) : writeTrace(violating);
};

/** A signal ends a search as the time limit does. A higher limit would not have helped, so the report gives no advice. */
const withInterruption = (report: ExploreReport, { stopped }: SearchClock): ExploreReport => {
  const wasCut = report.cut === "time" || report.unfinished?.limit === "time";
  return stopped && wasCut ? { ...report, wasInterrupted: true, unfinished: undefined } : report;
};

/** The time was used up before all workloads were listed, so no state was searched. */
const withoutWorkloads = (
  { scenario }: Loaded,
  { model, parameters, setup }: Prepared,
  { seconds }: SearchClock,
  { message }: WorkloadsError,
): ExploreReport => ({
  scenario: scenario.id,
  title: scenario.title,
  model,
  parameters,
  distinct: 0,
  generated: 0,
  depth: 0,
  complete: false,
  cut: "time",
  open: 0,
  bounds: [],
  verdicts: setup.properties.map(({ id, kind, text }) => ({
    property: id,
    kind,
    text,
    verdict: "unknown",
    strength: { by: "budget", states: 0 },
    exercised: 0,
    clause: message,
  })),
  violations: [],
  bytes: 0,
  seconds,
});

/** Runs the searches for a bug until one finds it. If none does, reports the one with the most states. */
const searchBug = (loaded: Loaded, task: ExploreTask, clock: SearchClock, site: SearchSite) => {
  const bug = loaded.bug!;
  let report: ExploreReport | undefined;
  for (const { prepared, stages, options } of bugSearches(loaded, bug, task)) {
    const next = searchPrepared(loaded, prepared, { ...task, stages }, options, clock, site);
    if (report === undefined || next.violations.length > 0 || next.distinct > report.distinct) report = next;
    if (next.violations.length > 0 || clock.isOver) break;
  }
  if (report === undefined)
    throw new UsageError(
      `no exhaustive search can find ${bug.name}: try \`quorate run ${loaded.scenario.id} --bug ${bug.name}\``,
    );
  return report;
};

/** Searches every state of a scenario within the bounds. */
export const searchStates = (loaded: Loaded, task: ExploreTask, site: SearchSite): ExploreReport => {
  const { pulse, note } = site;
  const prepared = prepareTask(loaded, { ...task, set: { ...loaded.exploration?.set, ...task.set } });
  const before = noteOf(loaded, prepared);
  note(before);
  const violated = new Map<string, { readonly property: string; readonly clause: string }>();
  const onViolation = (property: string, clause: string): void => {
    if (violated.has(property)) return;
    violated.set(property, { property, clause });
    note({ ...before, violated: [...violated.values()] });
  };
  const clock = new SearchClock(pulse, task.seconds);
  const bounds = loaded.exploration?.boundsOf(prepared.parameters);
  const found =
    task.bug === undefined
      ? searchPrepared(loaded, prepared, task, { ...bounds, onViolation }, clock, site)
      : searchBug(loaded, task, clock, site);
  const report = withInterruption(found, clock);
  const { bug } = loaded;
  if (bug === undefined) return report;
  const withBug = { ...report, bug: bugReportOf(bug) };
  // A search for a goal asks whether the goal is reachable, not whether a property holds.
  const isMissed = task.goal === undefined && report.reach?.outcome !== "violated" && missesBug(withBug);
  return isMissed ? { ...withBug, wasBugMissed: true } : withBug;
};

const searchPrepared = (
  loaded: Loaded,
  prepared: Prepared,
  task: ExploreTask,
  recommended: Partial<ExploreOptions>,
  clock: SearchClock,
  { pulse, withinTime }: SearchSite,
): ExploreReport => {
  const options = optionsOf(task, clock, pulse, recommended);
  if (task.goal !== undefined || task.stages.length > 0) return searchPictures(loaded, prepared, task, options, clock);
  let result: InternalExploreResult;
  try {
    result = explore(makingWorkloads(prepared, clock), options);
  } catch (thrown) {
    if (thrown instanceof WorkloadsError) return withoutWorkloads(loaded, prepared, clock, thrown);
    throw thrown;
  }
  const { model, parameters, depth, complete, cut, open, bounds, asymmetry, verdicts, calls, bytes } = result;
  const { lastLevel } = result;
  const isBroken = verdicts.some(({ property }) => property === thrownId);
  const changed =
    loaded.file === undefined || isBroken ? undefined : findChangedMessage(prepared, task.code, task.drawing);
  const report: ExploreReport = {
    scenario: loaded.scenario.id,
    title: loaded.scenario.title,
    model,
    parameters,
    ...countsOf(result),
    depth,
    complete,
    cut,
    open,
    ...(lastLevel === undefined ? {} : { lastLevel }),
    unfinished: result.unfinished,
    bounds,
    asymmetry,
    verdicts: withNames(afterThrowing(changed === undefined ? verdicts : [...verdicts, changed.verdict]), prepared),
    violations: [
      ...withNames(drawn(prepared, [...result.counterexamples.values()], task), prepared),
      ...(changed === undefined ? [] : [changed.violation]),
    ],
    reduction: reductionText(result),
    calls,
    bytes,
    seconds: clock.seconds,
    trace: task.trace ? traceOf(result, prepared, task) : undefined,
    occurrences: result.occurrences,
    ownHandlers: ownHandlersOf(prepared.setup),
  };
  return loaded.file === undefined || withinTime === undefined
    ? report
    : audited(report, prepared, { beat: () => clock.beat(), withinTime, isExplored: true });
};

const reductionText = ({ reduction, irreducible }: ExploreResult): string | undefined => {
  if (reduction === undefined)
    return irreducible === undefined ? undefined : `without partial-order reduction: ${irreducible}`;
  const { localStates, localStatesLeft, single, vanished } = reduction;
  return `reduction: of ${localStates} local states ${localStatesLeft} are distinguishable, in ${single} states one step represented all others (ample set), ${vanished} messages had no effect; --no-reduction takes every step`;
};

const verdictOfReach = ({ outcome, run }: ReachResult, { setup }: Prepared): readonly Verdict[] => {
  if (outcome !== "violated" || run === null) return [];
  const { text = "No handler throws.", kind = "safety" } = setup.properties.find(({ id }) => id === run.property) ?? {};
  const strength = { by: "counterexample", events: run.events } as const;
  return [{ property: run.property, kind, text, verdict: "violated", strength, exercised: 1, clause: run.clause }];
};

/** Searches for a run that reaches the goals one after the other. */
const searchPictures = (
  { scenario }: Loaded,
  prepared: Prepared,
  task: ExploreTask,
  { symmetry: _symmetry, reduction: _reduction, liveness: _liveness, ...options }: ExploreOptions,
  clock: SearchClock,
): ExploreReport => {
  const { stages, goal } = task;
  const result = reach(prepared, {
    ...options,
    stages: goal === undefined ? stages : [...stages, goal],
    beyond: goal === undefined ? "violation" : "stop",
  });
  const { run, outcome, model, parameters, distinct, generated, bounds } = result;
  const last = result.stages.at(-1);
  return {
    scenario: scenario.id,
    title: scenario.title,
    model,
    parameters,
    distinct,
    generated,
    depth: result.stages.reduce((sum, { depth }) => sum + depth, 0),
    complete: outcome === "no" || (result.clause !== undefined && result.stages.length === 1 && last?.cut === null),
    cut: outcome === "no" ? null : (last?.cut ?? null),
    open: last?.open ?? 0,
    bounds,
    verdicts: verdictOfReach(result, prepared),
    violations: run === null ? [] : drawn(prepared, [run], task),
    reach: result,
    bytes: 0,
    seconds: clock.seconds,
    trace: task.trace && run !== null ? writeTrace(run.trace) : undefined,
  };
};
