import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import {
  aBoolean,
  aFunction,
  anObject,
  aPath,
  aText,
  checkFields,
  optional,
  wholeNumber,
} from "../../model/arguments/check-argument.ts";
import { type KnownOptions, warnOfUnknownOptions } from "../../model/arguments/unknown-options.ts";
import type { SystemModel } from "../../model/index.ts";
import { isSystem } from "../../programs/system.ts";
import { shellWord } from "../../service/host/shell-word.ts";
import type { Parameters, Verdict } from "../../tools/checkers/index.ts";
import { CliError } from "../../tools/errors/cli-error.ts";
import { exitUsage } from "../../tools/errors/exit-code.ts";
import { codeVersion } from "../../tools/package/code-version.ts";
import { audited } from "../../tools/reports/audit/audit.ts";
import { searchAndReport } from "../../tools/reports/campaign-report.ts";
import { outcomeOf } from "../../tools/reports/outcome.ts";
import type { RunReport } from "../../tools/reports/reports.ts";
import { reportText } from "../../tools/reports/text/report-text.ts";
import { remarkTexts } from "../../tools/reports/text/summary-text.ts";
import { painter } from "../../tools/reports/text/terminal-text.ts";
import { strictly, warningsOf } from "../../tools/reports/warnings.ts";
import type { RunTask } from "../../tools/searches/search-task.ts";
import { type AnyScenario, prepare, UsageError } from "../../tools/simulator/index.ts";
import { searchInWorker } from "../../tools/workers/search-in-worker.ts";
import { lendGlobals } from "../../tools/workers/tasks/lend-globals.ts";

/** Options of `assertHolds`. None depends on time, so the result is the same on every machine. */
export interface AssertHoldsOptions {
  /** Random runs; 100 by default. */
  readonly runs?: number;
  /** The seed of the first run; 1 by default. */
  readonly seed?: number;
  /** Parameters of the scenario, as with `quorate run --set`. */
  readonly parameters?: Parameters;
  /** Changes of the scenario's system model. */
  readonly model?: Partial<SystemModel>;
  /** The file that exports the scenario, for the replay command in the message. */
  readonly file?: string;
  /** If true, a warning leaves the properties undecided, so the assertion fails. */
  readonly strict?: boolean;
}

/** A property is violated or undecided. The message is the report of `quorate run`, with the diagram. */
export class VerdictError extends Error {
  override readonly name: string = "VerdictError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "VERDICT" = "VERDICT";
  readonly #verdicts: readonly Verdict[];

  constructor(message: string, verdicts: readonly Verdict[]) {
    super(message);
    this.#verdicts = verdicts;
  }

  /** The verdict on each property. It is a getter, since test runners would print a field below the diagram. */
  get verdicts(): readonly Verdict[] {
    return this.#verdicts;
  }

  /** The string for `quorate replay` of the first violation; undefined if properties are only undecided. */
  get replay(): string | undefined {
    return this.#verdicts.find(({ verdict }) => verdict === "violated")?.replay;
  }
}

const fields = {
  runs: optional(wholeNumber(1)),
  seed: optional(wholeNumber(0)),
  parameters: optional(anObject),
  model: optional(anObject),
  file: optional(aPath),
  strict: optional(aBoolean),
};
const known: KnownOptions<AssertHoldsOptions> = {
  runs: true,
  seed: true,
  parameters: true,
  file: true,
  strict: true,
  model: { network: true, nodes: true, timing: true },
};
const drawing = { width: 80, colour: false, ascii: false };
/**
 * The runs for shrinking each violation. They are few, so that a failing test ends within seconds; `quorate run`
 * shrinks further.
 */
const shrinkRunsMax = 300;

/** The time after which a step counts as endless. It is long, because other tests may share the machine. */
const stepSeconds = 60;

/** The verdicts of a report, if every property holds. */
const verdictsIfHeld = (searched: RunReport, file: string, { strict }: AssertHoldsOptions): readonly Verdict[] => {
  const report = strict === true ? strictly(searched) : searched;
  const { verdicts, scenario } = report;
  const outcome = outcomeOf(report);
  if (outcome === "holds") {
    // A test that passes prints no report.
    const remarks = report.summary === undefined ? [] : remarkTexts(report.summary);
    for (const remark of [...warningsOf(report), ...remarks])
      process.emitWarning(`${scenario}: ${remark}`, { code: "QUORATE_REMARK" });
    return verdicts;
  }
  const failed = verdicts.filter(({ verdict }) => verdict === outcome).map(({ property }) => property);
  const text = reportText(report, { ...drawing, paint: painter(false) }, [shellWord(file)]);
  const what = outcome === "violated" ? "violates" : "leaves undecided";
  throw new VerdictError(`${scenario} ${what}: ${failed.join(", ")}\n\n${text}`, verdicts);
};

const checkOptions = (options: AssertHoldsOptions, example: string): void => {
  checkFields("assertHolds", options, fields, example);
  warnOfUnknownOptions("assertHolds", options, known);
};

const assertScenario = (scenario: AnyScenario, options: AssertHoldsOptions): readonly Verdict[] => {
  const example = "assertHolds(scenario, { runs: 100 })";
  checkFields("assertHolds: the scenario", scenario, { id: aText, setup: aFunction }, example);
  checkOptions(options, example);
  const { runs = 100, seed = 1, parameters, model, file = "FILE.ts" } = options;
  lendGlobals();
  const prepared = prepare(scenario, parameters, model);
  const { id, title } = prepared.scenario;
  if (prepared.setup.properties.length === 0)
    throw new UsageError(`the scenario ${id} states no property: add one to the \`properties\` of its setup`);
  const startMs = performance.now();
  const task = { drawing, code: codeVersion(), exhaustive: false };
  const { report } = searchAndReport(prepared, { runs, seed, shrinkRunsMax, code: task.code }, task);
  const found = audited(report, prepared, { seed, runs });
  return verdictsIfHeld(
    { ...found, scenario: id, title, seconds: (performance.now() - startMs) / 1_000 },
    file,
    options,
  );
};

/** Under Jest, a URL may come from another realm. */
const isUrl = (value: unknown): value is URL => Object.prototype.toString.call(value) === "[object URL]";

const fileExample = 'await assertHolds(new URL("./shop.system.ts", import.meta.url))';

const assertFile = async ({ href, hash }: URL, options: AssertHoldsOptions): Promise<readonly Verdict[]> => {
  if (!href.startsWith("file:"))
    throw new UsageError(`assertHolds needs the URL of a file, not ${href}: ${fileExample}`);
  checkOptions(options, fileExample);
  const path = relative(process.cwd(), fileURLToPath(href));
  const name = decodeURIComponent(hash.slice(1)) || undefined;
  const {
    runs = 100,
    seed = 1,
    parameters = {},
    model = {},
    file = name === undefined ? path : `${path}#${name}`,
  } = options;
  const task: RunTask = {
    kind: "run",
    scenario: { kind: "file", path, name },
    code: codeVersion(),
    change: model,
    set: Object.fromEntries(Object.entries(parameters).map(([key, value]) => [key, String(value)])),
    seed,
    runs,
    exhaustive: false,
    drawing,
    trace: false,
  };
  const { report } = await searchInWorker(task, { stepSeconds }).catch((thrown: unknown) => {
    throw thrown instanceof CliError && thrown.exitCode === exitUsage ? new UsageError(thrown.message) : thrown;
  });
  return verdictsIfHeld(report, file, options);
};

/**
 * Runs a scenario in the simulator, and returns the verdicts if every property holds.
 *
 * @throws VerdictError if a property is violated or undecided; ArgumentError, UsageError.
 */
export function assertHolds(scenario: AnyScenario, options?: AssertHoldsOptions): readonly Verdict[];
/**
 * Runs the system of programs that a file exports, in a worker thread. A fragment, as in `shop.system.ts#repaired`,
 * selects an export. The promise rejects with the errors that a scenario would throw.
 */
export function assertHolds(file: URL, options?: AssertHoldsOptions): Promise<readonly Verdict[]>;
export function assertHolds(
  given: AnyScenario | URL,
  options: AssertHoldsOptions = {},
): readonly Verdict[] | Promise<readonly Verdict[]> {
  if (isUrl(given)) return assertFile(given, options);
  if (isSystem(given))
    throw new UsageError(`each run evaluates a system's file anew, so pass the file's URL: ${fileExample}`);
  return assertScenario(given, options);
}
