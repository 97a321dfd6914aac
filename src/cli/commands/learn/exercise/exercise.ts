import { type Command, Option } from "commander";
import { type Finish, junitOption, stepOption, workersOption } from "../../../options/common-options.ts";
import { secondsOption } from "../../../options/option-values.ts";
import { check } from "./check.ts";
import { list } from "./list.ts";
import { start } from "./start.ts";

const checkHelp = `
Exit codes: 0 every file passed, 1 a file failed, 2 a stage is undecided,
64 bad usage, 130 interrupted by Ctrl-C.

A hand-in is code, and this command is not a sandbox. Grade other people's
files in a container.

Example: quorate exercise check hand-ins/*.ts --exercise paxos --csv grades.csv`;

const secondsDefault = 600;

export const declareExercise = (command: Command, finish: Finish): void => {
  command.description("Homework: you write a protocol, and the exercise supplies the workload, faults and properties.");
  command
    .command("list", { isDefault: true })
    .description("list the exercises (the default)")
    .option("--json", "print JSON")
    .action((flags) => list(flags));
  command
    .command("start")
    .description("write a starting file and its task; never overwrites a file")
    .argument("<NAME>", "name of the exercise")
    .option("--dir <DIR>", "the folder for both files", ".")
    .action((name, flags) => start(name, flags));
  command
    .command("check")
    .summary("grade hand-ins in five stages")
    .description(
      "Grades hand-ins in five stages: no faults, the model's faults, an exhaustive search, a message budget, and real processes. For one file, it shows a counterexample of the first stage that fails.",
    )
    .argument("<FILE...>", "hand-ins")
    .option("--exercise <NAME>", "fail every file that solves another exercise")
    .option("--csv <FILE>", "write one row for each hand-in")
    .addOption(junitOption())
    .option("--json", "print JSON")
    .addOption(Object.assign(workersOption(), { description: "files graded at once (default: one per core)" }))
    .addOption(
      new Option("--seconds <N>", "time limit for one file, after which it is undecided")
        .argParser(secondsOption)
        .default(secondsDefault),
    )
    .addOption(stepOption())
    .addHelpText("after", checkHelp)
    .action(async (files, flags) => finish(await check(files, flags)));
};
