import { type Command, Option } from "commander";
import { loadLabScenario } from "../../../../course/lab/load-topic.ts";
import type { SystemModel } from "../../../../model/index.ts";
import { networkModels, nodeModels, timingModels } from "../../../../model/index.ts";
import { grouped } from "../../../../model/text/numbers.ts";
import { type Outcome, worst } from "../../../../tools/checkers/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { exitCodeOfSearch } from "../../../../tools/errors/exit-code.ts";
import { codeVersion } from "../../../../tools/package/code-version.ts";
import type { DrawnViolation } from "../../../../tools/reports/draw-violation.ts";
import type { Settings } from "../../../../tools/reports/reference-models.ts";
import { isReferenceId, referenceOf } from "../../../../tools/reports/reference-models.ts";
import type { ExploreReport } from "../../../../tools/reports/reports.ts";
import { propertyTitle } from "../../../../tools/reports/text/property-title.ts";
import { phaseLoading, pulseGenerated, pulseOpen, pulsePhase, pulseRuns } from "../../../../tools/searches/pulse.ts";
import type { ExploreTask, ScenarioReference } from "../../../../tools/searches/search-task.ts";
import { lostExploration } from "../../../../tools/workers/lost-exploration.ts";
import {
  exerciseOption,
  exitCodes,
  type Finish,
  modelOption,
  setOption,
  stepOption,
  workersOption,
} from "../../../options/common-options.ts";
import { secondsOption, wholeNumber } from "../../../options/option-values.ts";
import { checkOutputFile, writeOutputFile } from "../../../options/output-file.ts";
import { scenarioArgument, stepSecondsFor, withExercise } from "../../../options/scenario-argument.ts";
import { expandWildcards } from "../../../options/wildcards.ts";
import { searchAll } from "../../../search/search-all.ts";
import { complain, drawingOf, print, printJson, terminalOf } from "../../../terminal/terminal.ts";
import { listBugs } from "../list-bugs.ts";
import { exploreJson, exploreText } from "./explore-report.ts";
import { strictly } from "./explore-warnings.ts";

/** Options of `quorate explore`. */
export interface ExploreFlags {
  readonly network?: string;
  readonly nodes?: string;
  readonly timing?: string;
  readonly set?: Settings;
  readonly workers?: number;
  readonly memoryMb: number;
  readonly seconds: number;
  readonly exercise?: string;
  readonly stepSeconds?: number;
  readonly depth?: number;
  readonly crashes?: number;
  readonly losses?: number;
  readonly duplicates?: number;
  readonly timeouts?: number;
  readonly partitions?: number;
  readonly traitors?: number;
  readonly lies?: number;
  readonly forgeries?: number;
  readonly sync?: "at-once" | "later";
  readonly goal?: string;
  readonly stages?: string;
  readonly mutant?: string;
  /** Name of a known bug to inject; true: list them. */
  readonly bug?: string | true;
  readonly carries?: "set" | "multiset" | "ordered";
  readonly depthFirst?: boolean;
  readonly fewInterruptions?: boolean;
  readonly keepGoing?: boolean;
  /** False with --no-symmetry. */
  readonly symmetry: boolean;
  /** False with --no-reduction. */
  readonly reduction: boolean;
  readonly trace?: string;
  readonly strict?: boolean;
  readonly verbose?: boolean;
  readonly json?: boolean;
}

const orderOf = ({ depthFirst, fewInterruptions }: ExploreFlags): ExploreTask["order"] => {
  if (depthFirst === true && fewInterruptions === true)
    throw usage("--depth-first and --few-interruptions exclude each other: give one of them.");
  if (fewInterruptions === true) return "few interruptions first";
  return depthFirst === true ? "depth-first" : "breadth-first";
};

const taskOf = (scenario: ScenarioReference, flags: ExploreFlags): ExploreTask => {
  const { network, nodes, timing, crashes, losses, duplicates, timeouts, partitions, traitors, lies, forgeries } =
    flags;
  return {
    kind: "explore",
    scenario,
    code: codeVersion(),
    change: {
      ...(network === undefined ? {} : { network }),
      ...(nodes === undefined ? {} : { nodes }),
      ...(timing === undefined ? {} : { timing }),
    } as Partial<SystemModel>,
    set: flags.set ?? {},
    budgets: { crashes, losses, duplicates, timeouts, partitions, traitors, lies, forgeries },
    sync: flags.sync === "at-once" ? "at once" : flags.sync,
    stages: flags.stages?.split(",").filter((id) => id !== "") ?? [],
    goal: flags.goal,
    mutant: flags.mutant,
    bug: flags.bug === true ? undefined : flags.bug,
    seconds: flags.seconds,
    megabytes: flags.memoryMb,
    depth: flags.depth,
    order: orderOf(flags),
    goesOn: flags.keepGoing ?? false,
    carries: flags.carries,
    symmetry: flags.symmetry,
    reduction: flags.reduction,
    drawing: drawingOf(),
    trace: flags.trace !== undefined,
  };
};

const nameOf = (scenario: ScenarioReference): string => (scenario.kind === "id" ? scenario.id : scenario.path);

const findingText = (
  scenario: ScenarioReference,
  violation: Pick<DrawnViolation, "property" | "name" | "clause">,
): string => `${nameOf(scenario)}: ${propertyTitle({ ...violation, text: "" })} is violated: ${violation.clause}`;

const progressText = (scenario: ScenarioReference, pulse: Int32Array, seconds: number): string => {
  const name = nameOf(scenario);
  if (Atomics.load(pulse, pulsePhase) === phaseLoading) return `${name}: loading`;
  const generated = Atomics.load(pulse, pulseGenerated) * 1_000;
  const open = Atomics.load(pulse, pulseOpen) * 1_000;
  const rate = grouped(Math.round(generated / Math.max(seconds, 0.001)));
  return `${name}: ${grouped(Atomics.load(pulse, pulseRuns))} states · ${rate} generated/s · about ${grouped(open)} open · ${Math.round(seconds)} s`;
};

/** Looks up ids before workers start, so that a wrong id fails at once. */
const argumentOf = async (text: string): Promise<ScenarioReference> => {
  const scenario = scenarioArgument(text);
  if (scenario.kind === "file") return scenario;
  if (isReferenceId(scenario.id)) referenceOf(scenario.id);
  else await loadLabScenario(scenario.id);
  return scenario;
};

/** An unreachable goal counts as violated. */
const reachOutcomes = { reached: "holds", violated: "violated", no: "violated", unknown: "unknown" } as const;

const outcomeOf = ({ verdicts, reach, wasBugMissed }: ExploreReport): Outcome => {
  if (wasBugMissed === true) return "unknown";
  return reach === undefined ? worst(verdicts.map(({ verdict }) => verdict)) : reachOutcomes[reach.outcome];
};

/** A report, and the user's file that it is about. */
interface Explored {
  readonly report: ExploreReport;
  readonly file: string | undefined;
}

const tell = (
  explored: readonly Explored[],
  { json, trace, verbose = false }: ExploreFlags,
  several: boolean,
): void => {
  const first = explored[0]?.report;
  if (json === true)
    printJson(several ? { explorations: explored.map(({ report }) => exploreJson(report)) } : exploreJson(first!));
  else
    print(
      explored.map(({ report, file }) => exploreText(report, terminalOf(), { file, isVerbose: verbose })).join("\n"),
    );
  if (trace === undefined || first === undefined) return;
  if (first.trace !== undefined) return writeOutputFile(trace, first.trace);
  complain(`quorate: ${trace} was not written: there is no run to save.`);
};

/** Refuses `--bug` where it has no meaning. The worker checks the name. */
const checkBug = (scenario: ScenarioReference, { mutant }: ExploreFlags): void => {
  if (mutant !== undefined) throw usage("--bug and --mutant exclude each other: give one of them.");
  if (scenario.kind === "id" && isReferenceId(scenario.id))
    throw usage(`the reference model ${scenario.id} has no known bug.`);
};

const explore = async (patterns: readonly string[], flags: ExploreFlags): Promise<number> => {
  const texts = expandWildcards(patterns);
  checkOutputFile(flags.trace);
  if (texts.length > 1)
    for (const name of ["trace", "goal", "stages", "mutant", "bug"] as const)
      if (flags[name] !== undefined) throw usage(`--${name} needs a single scenario: name one.`);
  if (flags.mutant !== undefined) (await import("../../../options/mutant-argument.ts")).mutantOf(flags.mutant);
  const jobs: ScenarioReference[] = [];
  for (const text of texts) jobs.push(withExercise(await argumentOf(text), flags.exercise));
  if (flags.bug !== undefined) checkBug(jobs[0]!, flags);
  if (flags.bug === true) return listBugs("explore", jobs[0]!, flags.json);
  const reports = new Map<ScenarioReference, ExploreReport>();
  const interrupted = await searchAll<ScenarioReference, ExploreReport>({
    jobs,
    noun: "searches",
    workers: flags.workers,
    taskOf: (scenario) => taskOf(scenario, flags),
    onReport: (scenario, report) => reports.set(scenario, flags.strict === true ? strictly(report) : report),
    silenceMsMaxOf: (scenario) => stepSecondsFor(scenario, flags.stepSeconds) * 1_000,
    onLost: (scenario, task, lost, pulse, note) =>
      lostExploration(task as ExploreTask, lost, pulse, note, stepSecondsFor(scenario, flags.stepSeconds)),
    progressOf: progressText,
    findingOf: (scenario, { violations: [first] }) => first && findingText(scenario, first),
    findingsIn: (scenario, { violated = [] }) => violated.map((violation) => findingText(scenario, violation)),
  });
  const found = jobs.flatMap((job, at): readonly Explored[] => {
    const report = reports.get(job);
    return report === undefined ? [] : [{ report, file: job.kind === "file" ? texts[at] : undefined }];
  });
  if (found.length > 0) tell(found, flags, jobs.length > 1);
  if (interrupted) complain("quorate: interrupted: these results are incomplete.");
  return exitCodeOfSearch(worst(found.map(({ report }) => outcomeOf(report))), interrupted);
};

const budgetOption = (name: string, text: string): Option =>
  new Option(`--${name} <N>`, text).argParser(wholeNumber(0, 1_000_000));

const megabytesMax = 16_384;

const moreHelp = `A complete search holds within its bounds on faults, such as --crashes 0. A
search that reaches a limit of time, memory or depth is undecided.

A goal holds if a run reaches it, and is violated if no run does. If the search
could not inject a fault of the model, a missed goal is undecided.

Examples: quorate explore reference/paxos --set clients=2
          quorate explore consensus/paxos-safety --goal chosen --timeouts 2
          quorate explore registers/abd --bug no-query-phase`;

export const declareExplore = (command: Command, finish: Finish): void => {
  command
    .description(
      "Explores every order of events, every random choice and every fault within the bounds, on the protocol's own code. Each distinct state is visited once. Reference models with published counts: reference/paxos, reference/abd, reference/single-copy.",
    )
    .argument("<ID|FILE.ts...>", "ids of scenarios or of reference models, or files that export a scenario")
    .addOption(modelOption("network", "the network model", networkModels))
    .addOption(modelOption("nodes", "the failure model of the nodes", nodeModels))
    .addOption(modelOption("timing", "the timing model", timingModels))
    .addOption(setOption())
    .addOption(budgetOption("crashes", "maximum crashes in one run (default: the scenario's)"))
    .addOption(budgetOption("losses", "maximum messages lost in one run, each as a separate step"))
    .addOption(budgetOption("duplicates", "maximum duplicated messages in one run"))
    .addOption(budgetOption("timeouts", "maximum timeouts in one run (default: unlimited)"))
    .addOption(budgetOption("partitions", "maximum partitions in one run, one at a time (default: 0)"))
    .addOption(budgetOption("traitors", "number of Byzantine nodes (default: the scenario's, if nodes are byzantine)"))
    .addOption(budgetOption("lies", "maximum messages from Byzantine nodes in one run (default: unlimited)"))
    .addOption(budgetOption("forgeries", "maximum messages forged by the network (default: 1 if it is arbitrary)"))
    .addOption(
      new Option(
        "--sync <WHEN>",
        "when writes become durable; later: a crash may lose them (default if processes recover)",
      ).choices(["at-once", "later"]),
    )
    .addOption(new Option("--goal <ID>", "a goal of the scenario: print a run that reaches it"))
    .addOption(
      new Option("--stages <ID,ID>", "waypoints: goals to reach one after the other before the search continues"),
    )
    .option(
      "--bug [NAME]",
      "inject a known bug with the parameters and bounds that expose it, and show the changed line; without a name: list them",
    )
    .addOption(
      new Option(
        "--mutant <ID>",
        "like --bug, but by its id in `quorate mutants`, and with your own parameters and bounds",
      ),
    )
    .addOption(
      new Option(
        "--carries <KIND>",
        "a message arrives at most once (multiset), any number of times (set; default on a lossy network), or in order",
      ).choices(["multiset", "set", "ordered"]),
    )
    .addOption(new Option("--depth <N>", "maximum steps of one run").argParser(wholeNumber(0, 1_000_000_000)))
    .option("--depth-first", "search depth-first: smaller frontier, but counterexamples are not minimal")
    .option("--few-interruptions", "explore runs with few context switches first: finds deep violations sooner")
    .addOption(new Option("--seconds <N>", "time limit of each search").argParser(secondsOption).default(60))
    .addOption(
      new Option("--memory-mb <N>", "memory limit of each search, in megabytes")
        .argParser(wholeNumber(1, megabytesMax))
        .default(1_024),
    )
    .addOption(workersOption())
    .option("--keep-going", "continue after a violation, to count all states within the bounds")
    .option("--no-symmetry", "visit every state, not one per orbit of interchangeable processes")
    .option("--no-reduction", "disable partial-order reduction: take every step")
    .option("--trace <FILE>", "write the first violation to a trace file")
    .addOption(exerciseOption())
    .addOption(stepOption())
    .option("--strict", "if there is a warning, the verdict is undecided")
    .option("--verbose", "also print the counts of states, the reductions and the effort")
    .option("--json", "print JSON")
    .addHelpText("after", `${exitCodes}\n\n${moreHelp}`)
    .action(async (texts, flags) => finish(await explore(texts, flags)));
};
