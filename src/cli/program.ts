import { Argument, Command, Option } from "commander";
import { networkModels, nodeModels, timingModels } from "../model/index.ts";
import { grouped } from "../model/text/numbers.ts";
import { wrapText } from "../search/text/terminal-text.ts";
import { dialDefinitions, dialNames } from "../simulate/scenario/dials.ts";
import { exportFormats } from "../trace/index.ts";
import { packageVersion } from "../wire/package-version.ts";
import { addClusterCommands } from "./cluster-program.ts";
import { studioPort } from "./commands/learn/studio/studio-port.ts";
import { addSwim } from "./commands/learn/swim/swim.ts";
import { addExplore } from "./explore-program.ts";
import { addHappenedBefore } from "./happened-before-program.ts";
import {
  exitCodes,
  type Finish,
  junitOption,
  modelOption,
  setOption,
  shardOption,
  stepOption,
  workersOption,
} from "./options/common-options.ts";
import { secondsOption, setting, wholeNumber } from "./options/option-values.ts";
import { terminalOf } from "./terminal/terminal.ts";

const codeText = `
The string contains the scenario, its model and parameters, the seed with the
changes from shrinking, and the version of the code: a hash of the built files
that determine the course of a run (protocols, scenarios, simulator, checks).
With other code the run may differ, so it is refused without --anyway. For your
own file the string contains a hash of the file and of its relative imports;
packages that it imports are not included.
`;

/** The parameters of the simulator, for --help. */
const dialsText = (): string =>
  dialNames
    .map((name) => {
      const definition = dialDefinitions[name];
      const range =
        "options" in definition
          ? definition.options.join(", ")
          : `${grouped(definition.min)}…${grouped(definition.max)}`;
      return wrapText(`${definition.text}: ${definition.default} (${range})`, 80, " ".repeat(25)).replace(
        /^ {25}/,
        `  ${name.padEnd(23)}`,
      );
    })
    .join("\n");

/** Formats a usage error like all other errors. */
const formatUsageError = (text: string): string => {
  const own = text.replace(/^error: /, "quorate: ");
  if (!process.stderr.isTTY) return own;
  const { width } = terminalOf(process.stderr);
  return own
    .split("\n")
    .map((line) => wrapText(line, width))
    .join("\n");
};

const seedMax = 2 ** 31 - 1;
const runsMax = 1_000_000_000;

const addRun = (program: Command, finish: Finish): void => {
  program
    .command("run")
    .summary("run a scenario, or your own file, and give a verdict on each property")
    .description(
      "Runs a scenario of the lab, or one that your own file exports, under many seeds, and gives a verdict on each property. Violations are minimized, drawn, and replayable.",
    )
    .argument("<ID|FILE.ts>", "id of a scenario (see `quorate lab`), or a file that exports one")
    .addOption(modelOption("network", "the network model", networkModels))
    .addOption(modelOption("nodes", "the failure model of the nodes", nodeModels))
    .addOption(modelOption("timing", "the timing model", timingModels))
    .addOption(new Option("--seed <N>", "the first seed").argParser(wholeNumber(0, seedMax)).default(1))
    .addOption(new Option("--runs <N>", "number of runs (default: 1000)").argParser(wholeNumber(1, runsMax)))
    .addOption(new Option("--seconds <N>", "time limit (default: 10; exhaustive: 60)").argParser(secondsOption))
    .addOption(setOption())
    .option(
      "--upgrade-from <OLD.ts>",
      "upgrade replicas one by one from the state machine in this file, and replay its logs and snapshots with the new one",
    )
    .option("--bug [NAME]", "inject a known bug, and show the changed line; without a name: list them")
    .option("--story [NAME]", "if all properties hold, show how the protocol works in one run (default: on a terminal)")
    .option("--no-story", "leave that run out")
    .option(
      "--exhaustive",
      "every order of events instead of seeds, with an increasing number of faults; for small scenarios",
    )
    .option("--trace <FILE>", "write the minimal counterexample, else the first run, to a trace file")
    .option("--save-test <FILE>", "save the violation as named steps, for a test that calls runSaved")
    .addOption(workersOption())
    .addOption(shardOption().conflicts("exhaustive"))
    .addOption(junitOption())
    .addOption(stepOption())
    .option("--json", "print JSON")
    .addHelpText(
      "after",
      () => `\nParameters of the simulator, for --set (of a scenario: quorate lab ID):\n${dialsText()}`,
    )
    .addHelpText("after", `${exitCodes}\n\nExample: quorate run links/perfect --nodes crash-recovery --set loss=0.3`)
    .action(async (scenario, flags) => finish(await (await import("./commands/verify/run.ts")).run(scenario, flags)));
};

const addReplay = (program: Command, finish: Finish): void => {
  program
    .command("replay")
    .summary("replay one run")
    .description("Replays the run encoded in a replay string.")
    .argument("<STRING>", "a replay string from `quorate run`, starting with q1:")
    .argument("[FILE.ts]", "your own file, if the run was of one")
    .option("--upgrade-from <OLD.ts>", "the old file, if the run was of an upgrade")
    .option("--anyway", "replay it even if the code or your file has changed since")
    .option("--trace <FILE>", "write the run to a trace file")
    .addOption(stepOption())
    .option("--json", "print JSON")
    .addHelpText("after", `${codeText}${exitCodes}`)
    .action(async (text, file, flags) =>
      finish(await (await import("./commands/verify/replay.ts")).replay(text, file, flags)),
    );
};

const addLab = (program: Command, finish: Finish): void => {
  program
    .command("lab")
    .summary("list the scenarios, or describe one")
    .description(
      "Lists the scenarios of the lab in the order of a course. With an id or a few words, describes the scenario that is meant, or lists those that fit.",
    )
    .argument("[ID|WORDS|FILE.ts...]", 'id of a scenario, words such as "two generals", or a file that exports one')
    .addOption(stepOption())
    .option("--json", "print JSON")
    .action(async (words: string[], flags) =>
      finish(
        await (await import("./commands/learn/lab/lab.ts")).lab(
          words.length === 0 ? undefined : words.join(" "),
          flags,
        ),
      ),
    );
};

const addPlay = (program: Command, finish: Finish): void => {
  program
    .command("play")
    .summary("run a scripted Raft scenario step by step, or list them")
    .description("Runs a scripted Raft scenario and prints the effect of each step.")
    .argument("[NAME]", "name of a scripted scenario; without it, all are listed")
    .option("--diagram", "draw a space-time diagram instead")
    .option("--trace <FILE>", "write the run to a trace file")
    .option("--json", "print JSON")
    .action(async (name, flags) => finish((await import("./commands/learn/play.ts")).play(name, flags)));
};

const cacheOption = (): Option => new Option("--no-cache", "ignore cached results of earlier searches");

const addMatrix = (program: Command, finish: Finish): void => {
  program
    .command("matrix")
    .summary("compute a table of scenarios and system models by search")
    .description(
      "Searches each scenario in the models that it claims and in models one step weaker. Each cell is a verdict with its evidence, or the shortest counterexample found.",
    )
    .argument("[ID|FILE.ts...]", "only these scenarios, or those that your own files export")
    .addOption(new Option("--seconds <N>", "time limit for the whole table").argParser(secondsOption).default(120))
    .addOption(setOption())
    .option("--all", "every model, not only those one step weaker than the claim")
    .addOption(workersOption())
    .addOption(shardOption())
    .addOption(junitOption())
    .addOption(cacheOption())
    .addOption(stepOption())
    .addOption(new Option("--markdown", "print a Markdown table").conflicts("json"))
    .option("--json", "print JSON")
    .addHelpText(
      "after",
      "\nThe exit code covers only the claimed models: 0 all hold, 1 a property is\nviolated, 2 a verdict is unknown. Violations outside the claims are expected.",
    )
    .action(async (texts, flags) =>
      finish(await (await import("./commands/verify/matrix/matrix.ts")).matrix(texts, flags)),
    );
};

const addModels = (program: Command, finish: Finish): void => {
  program
    .command("models")
    .summary("compute the weakest system model for each problem")
    .description(
      "Weakens the system model of commit, consensus, broadcast, registers and eventual consistency step by step. Prints the weakest model in which each holds, and the command of its counterexample one step below.",
    )
    .addOption(new Option("--seconds <N>", "time limit for the random runs").argParser(secondsOption).default(120))
    .addOption(new Option("--markdown", "print a Markdown table").conflicts("json"))
    .option("--json", "print JSON, with every step of the search")
    .addHelpText("after", "\nExit codes: 0 every problem has its weakest model, 2 one is undecided.")
    .action(async (flags) => finish(await (await import("./commands/learn/models/models.ts")).models(flags)));
};

const addBounds = (program: Command, finish: Finish): void => {
  program
    .command("bounds")
    .summary("compute how many processes it takes to tolerate f faulty ones")
    .description(
      "Searches protocols with two to seven processes, of which one or two are faulty: crashes and lies, with and without signatures, synchronous and partially synchronous. Each cell has its counterexample, or the strength of its verdict.",
    )
    .addOption(new Option("--seconds <N>", "time limit for the whole table").argParser(secondsOption).default(120))
    .addOption(new Option("--markdown", "print Markdown tables").conflicts("json"))
    .addOption(
      new Option("--hexagon", "draw why no protocol lets three processes tolerate a liar").conflicts([
        "json",
        "markdown",
      ]),
    )
    .addOption(
      new Option("--broadcasts", "compute instead which broadcast each kind of update needs").conflicts("hexagon"),
    )
    .option("--json", "print JSON, with the command of each cell")
    .addHelpText(
      "after",
      "\nThe exit code compares the table with the theorems: 0 they agree, 1 a cell\ncontradicts one, 2 a verdict is unknown.",
    )
    .action(async (flags) => finish(await (await import("./commands/learn/bounds/bounds.ts")).bounds(flags)));
};

const addMeasure = (program: Command, finish: Finish): void => {
  program
    .command("measure")
    .summary("print and plot a curve of the textbook, or list them")
    .description(
      "Runs a protocol many times, and prints what it measured beside the formula. The same parameters give the same numbers.",
    )
    .argument("[NAME]", "name of a measurement; without it, all are listed")
    .addOption(new Option("--set <NAME=VALUE>", "a parameter of the measurement; repeatable").argParser(setting))
    .option("--json", "print JSON")
    .addHelpText("after", "\nExample: quorate measure gossip --set fanOut=2")
    .action(async (name, flags) => finish((await import("./commands/learn/measure/measure.ts")).measure(name, flags)));
};

const addMutants = (program: Command, finish: Finish): void => {
  program
    .command("mutants")
    .summary("inject known bugs one at a time and check that each is found")
    .description(
      "Injects each known bug into its protocol and searches for it with random seeds and, if the scenario is small enough, exhaustively. Equivalent changes, which are not bugs, must not be reported.",
    )
    .argument("[ID...]", "only these mutants")
    .addOption(
      new Option("--seconds <N>", "time limit (default: a fixed number of runs and states)").argParser(secondsOption),
    )
    .addOption(
      new Option("--search <HOW>", "by random seeds, exhaustively by states, or both")
        .choices(["seeds", "states", "both"])
        .default("both"),
    )
    .addOption(workersOption())
    .addOption(shardOption())
    .addOption(junitOption())
    .addOption(cacheOption())
    .option("--markdown", "print a Markdown table")
    .option("--json", "print JSON")
    .addHelpText(
      "after",
      "\nEach search has a fixed number of runs and states, so the result is the same on\nevery machine. With --seconds the time is shared out: what one search does not\nneed is left for the next ones.\n\nExit codes: 0 every bug is found, 1 a bug is not found or an equivalent change\nis reported, 2 time ran out before all were decided (unknown).",
    )
    .action(async (ids, flags) =>
      finish(await (await import("./commands/verify/mutants/mutants.ts")).mutants(ids, flags)),
    );
};

const addMerge = (program: Command, finish: Finish): void => {
  program
    .command("merge")
    .summary("join the results of a search that ran in shards")
    .description(
      "Joins what run, matrix or mutants printed with --shard I/N --json. If a shard is missing and no property is violated, the exit code is 2.",
    )
    .argument("<FILE...>", "the output of each shard")
    .addOption(junitOption())
    .addOption(new Option("--markdown", "for matrix and mutants: print a Markdown table").conflicts("json"))
    .option("--json", "print JSON")
    .addHelpText("after", exitCodes)
    .action(async (files, flags) => finish((await import("./commands/verify/merge.ts")).merge(files, flags)));
};

const addExport = (program: Command, finish: Finish): void => {
  program
    .command("export")
    .summary("convert a trace file for other programs")
    .description(
      "Converts a trace file, as written by --trace FILE, to an SVG, text or Mermaid diagram, JSON, a ShiViz log, or a Perfetto file. SVG and text show what led to the violation, or to the first responses.",
    )
    .argument("<TRACE>", "a trace file")
    .addOption(new Option("--to <FORMAT>", "the format").choices(exportFormats).makeOptionMandatory())
    .option("--all", "SVG and text: draw every event of the run")
    .option("--out <FILE>", "write to a file instead of stdout")
    .action(async (trace, flags) => finish((await import("./commands/verify/export.ts")).exportCommand(trace, flags)));
};

const portMax = 65_535;

const addStudio = (program: Command, finish: Finish): void => {
  program
    .command("studio")
    .summary("see runs in a web page, and break them there")
    .description(
      "Serves a web page on this machine. It shows a scenario of the lab or of your own file, the run of a replay string, or a trace file as a space-time diagram.",
    )
    .argument(
      "[ID|FILE|STRING]",
      "a scenario, a scenario file, a trace file, or a replay string; without it, a guided tour",
    )
    .argument("[FILE]", "the scenario file that the replay string is of")
    .addOption(
      new Option("--port <N>", `port to listen on; 0: any free one (default: ${studioPort} if it is free)`).argParser(
        wholeNumber(0, portMax),
      ),
    )
    .option("--json", "print JSON")
    .action(async (text, file, flags) =>
      finish(await (await import("./commands/learn/studio/studio.ts")).studio(text, file, flags)),
    );
};

const addCompletion = (program: Command, finish: Finish): void => {
  program
    .command("completion")
    .summary("print completions for a shell")
    .description("Prints a completion script for a shell, to be sourced.")
    .addArgument(new Argument("<SHELL>", "the shell").choices(["bash", "zsh", "fish"]))
    .action(async (shell) => finish((await import("./commands/completion.ts")).completion(shell, program)));
};

const addDemo = (program: Command, finish: Finish): void => {
  program
    .command("demo")
    .summary("run a protocol that holds, and the same one with a known bug")
    .description(
      "Runs a scenario of the lab, once as it is and once with a known bug, and prints verdicts and a diagram.",
    )
    .action(async () => finish(await (await import("./commands/learn/demo.ts")).demo()));
};

/** An argument in the usage line: `<ID>`, `[ID...]`. */
const argumentText = (argument: Argument): string => {
  const name = `${argument.name()}${argument.variadic ? "..." : ""}`;
  return argument.required ? `<${name}>` : `[${name}]`;
};

/** The command line. The code of each command is loaded when it runs. */
export const makeProgram = (finish: Finish, addCheck?: (program: Command, finish: Finish) => void): Command => {
  const program = new Command("quorate");
  program
    .description("Write a protocol once, break it in a simulator, then run it as a cluster.")
    .version(`quorate ${packageVersion}`, "-V, --version", "print the version")
    .helpOption("-h, --help", "print help")
    .helpCommand("help [command]", "print help on a command")
    .showSuggestionAfterError(true)
    .configureHelp({
      showGlobalOptions: false,
      subcommandTerm: (command) =>
        `${command.name()} ${command.registeredArguments.map(argumentText).join(" ")}`.trimEnd(),
    })
    .exitOverride()
    .configureOutput({ outputError: (text, write) => write(formatUsageError(text)) })
    .showHelpAfterError("`quorate --help` lists the commands, `quorate COMMAND --help` their options.")
    .addHelpText("after", `${exitCodes}\n\nStart with: quorate lab`);
  for (const add of [
    addDemo,
    addLab,
    addRun,
    addExplore,
    addPlay,
    addReplay,
    addExport,
    addHappenedBefore,
    addCheck,
    addMatrix,
    addModels,
    addBounds,
    addMeasure,
    addMutants,
    addMerge,
    addStudio,
    addSwim,
    addCompletion,
  ])
    add?.(program, finish);
  addClusterCommands(program, finish);
  return program;
};
