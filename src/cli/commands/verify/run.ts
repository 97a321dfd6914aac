import { randomUUID } from "node:crypto";
import type { SystemModel } from "../../../model/index.ts";
import { usage } from "../../../runners/cli-error.ts";
import { codeVersion } from "../../../runners/code-version.ts";
import { exitCodeOfSearch } from "../../../runners/exit-code.ts";
import { scenarioOf } from "../../../runners/tasks/load-scenario.ts";
import { watchLoadedCode } from "../../../runners/user-files/late-code.ts";
import { defaultWorkers } from "../../../runners/workers/default-workers.ts";
import type { RunTask, ScenarioReference } from "../../../runners/workers/search-task.ts";
import { bugNamed } from "../../../search/find-bug.ts";
import { outcomeOf } from "../../../search/outcome.ts";
import type { Settings } from "../../../search/reference-models.ts";
import type { RunReport } from "../../../search/reports.ts";
import { type Shard, seedsOf } from "../../../search/shards/shard.ts";
import { storyNamed } from "../../../search/story.ts";
import { runsToCover } from "../../../simulate/campaign/fault-coverage.ts";
import { checkOutputFile, writeOutputFile } from "../../options/output-file.ts";
import { scenarioArgument, stepSecondsFor, upgradedFrom } from "../../options/scenario-argument.ts";
import { describeReference } from "../../search/describe-reference.ts";
import { type FileArguments, fileArguments, runPresentation } from "../../search/run-presentation.ts";
import { search } from "../../search/search.ts";
import { shardJson } from "../../search/shard-file.ts";
import { type OutputFlags, present } from "../../terminal/presentation.ts";
import { complain, drawingOf } from "../../terminal/terminal.ts";
import { listBugs } from "./list-bugs.ts";

/** Options of `quorate run`. */
export interface RunFlags {
  readonly network?: string;
  readonly nodes?: string;
  readonly timing?: string;
  readonly seed: number;
  readonly runs?: number;
  readonly seconds?: number;
  readonly stepSeconds?: number;
  readonly set?: Settings;
  readonly exhaustive?: boolean;
  readonly trace?: string;
  readonly upgradeFrom?: string;
  readonly saveTest?: string;
  readonly json?: boolean;
  readonly workers?: number;
  readonly shard?: Shard;
  readonly junit?: string;
  /** Name of a known bug to inject; true: list them. */
  readonly bug?: string | true;
  /** Show the telling run of a scenario that holds, or the one with this name; absent: on a terminal. */
  readonly story?: boolean | string;
}

const runsDefault = 1_000;
const secondsDefault = 10;
const secondsExhaustiveDefault = 60;
/** A search for a known bug ends soon after the bug is found, and some take long. */
const runsForBug = 10_000;
const secondsForBug = 60;

/** Defaults to 1,000 runs or 10 s. If only one bound is given, the other does not apply. */
const boundsOf = ({ runs, seconds, exhaustive, bug }: RunFlags): Pick<RunTask, "runs" | "seconds"> => {
  if (runs !== undefined || seconds !== undefined) return { runs, seconds };
  if (bug !== undefined && exhaustive !== true) return { runs: runsForBug, seconds: secondsForBug };
  return exhaustive === true ? { seconds: secondsExhaustiveDefault } : { runs: runsDefault, seconds: secondsDefault };
};

const changeOf = ({ network, nodes, timing }: RunFlags): Partial<SystemModel> =>
  // Not checked here: `prepare` names the possible values.
  ({
    ...(network === undefined ? {} : { network }),
    ...(nodes === undefined ? {} : { nodes }),
    ...(timing === undefined ? {} : { timing }),
  }) as Partial<SystemModel>;

/** The part of the seeds that `--shard` names. */
const shardOf = ({ shard, seed, runs }: RunFlags): Partial<Pick<RunTask, "seed" | "runs">> => {
  if (shard === undefined) return {};
  // Fewer runs would not inject each fault.
  const runsMin = runsToCover * shard.count;
  if (runs === undefined || runs < runsMin)
    throw usage(`--shard needs the number of runs of all shards together: give --runs with at least ${runsMin}.`);
  return seedsOf(seed, runs, shard);
};

/** Workers of one campaign poll a BroadcastChannel, which Deno does not support. */
const canShareRuns = !("deno" in process.versions);

const teamOf = ({ workers = defaultWorkers(), exhaustive }: RunFlags): RunTask["team"] =>
  workers === 1 || !canShareRuns || exhaustive === true ? undefined : { name: randomUUID(), workers };

const taskOf = (scenario: ScenarioReference, flags: RunFlags): RunTask => ({
  kind: "run",
  scenario,
  code: codeVersion(),
  change: changeOf(flags),
  set: flags.set ?? {},
  seed: flags.seed,
  ...boundsOf(flags),
  ...shardOf(flags),
  team: teamOf(flags),
  exhaustive: flags.exhaustive ?? false,
  drawing: drawingOf(),
  trace: flags.trace !== undefined,
  savesTest: flags.saveTest !== undefined,
  tellsStory: flags.story ?? (flags.json !== true && process.stdout.isTTY === true),
  mutant: flags.bug === true ? undefined : flags.bug,
});

/** Prints a report, writes the trace and returns the exit code. */
export const finishReport = (
  report: RunReport,
  interrupted: boolean,
  { trace, ...output }: OutputFlags & { readonly trace?: string | undefined },
  file?: FileArguments,
  moreJson: object = {},
): number => {
  present(runPresentation(report, file), output, moreJson);
  if (trace !== undefined && report.trace !== undefined) writeOutputFile(trace, report.trace);
  if (interrupted) complain("quorate: interrupted: the report covers the runs until then.");
  return exitCodeOfSearch(outcomeOf(report), interrupted);
};

const saveTest = ({ savedRun, verdicts }: RunReport, path: string): void => {
  if (savedRun !== undefined) return writeOutputFile(path, savedRun);
  const isViolated = verdicts.some(({ kind, verdict }) => kind === "safety" && verdict === "violated");
  const why = isViolated
    ? "the run could not be saved as steps, so keep its replay string"
    : "no safety property is violated";
  complain(`quorate: ${why}: ${path} was not written.`);
};

/** What all shards of a campaign have in common. A user's file counts by its content. */
const campaignOf = (replayId: string, report: RunReport, flags: RunFlags): unknown => {
  const parameters = Object.entries(report.parameters).sort();
  return [replayId, report.scenario, report.model, parameters, flags.bug, flags.seed, flags.runs];
};

/** `quorate run`. */
export const run = async (text: string, flags: RunFlags): Promise<number> => {
  for (const path of [flags.trace, flags.saveTest, flags.junit]) checkOutputFile(path);
  const scenario = upgradedFrom(scenarioArgument(text), flags.upgradeFrom);
  if (flags.bug === true) return listBugs("run", scenario, flags.json);
  // A misspelt name fails at once, without a search. The bugs of a file are known once it is loaded.
  if (flags.bug !== undefined && scenario.kind === "id") bugNamed(scenarioOf(scenario.id), flags.bug);
  if (typeof flags.story === "string" && scenario.kind === "id") storyNamed(scenarioOf(scenario.id), flags.story);
  // Before the search, since the file may be edited while it runs.
  const described = flags.shard && (await describeReference(scenario, {}, flags.stepSeconds));
  const { report, interrupted, loaded } = await watchLoadedCode(() =>
    search(taskOf(scenario, flags), stepSecondsFor(scenario, flags.stepSeconds)),
  );
  if (flags.saveTest !== undefined) saveTest(report, flags.saveTest);
  const file = scenario.kind === "file" ? fileArguments(text, flags.upgradeFrom) : undefined;
  const campaign = described && campaignOf(described.replayId, report, flags);
  const result = { kind: "run", report: { ...report, trace: undefined, savedRun: undefined }, file } as const;
  return finishReport(report, interrupted, flags, file, shardJson(flags.shard, campaign, interrupted, result, loaded));
};
