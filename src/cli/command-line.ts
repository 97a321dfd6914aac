import { type Command, CommanderError } from "commander";
import { nearest, quoteBack } from "../model/text/nearest.ts";
import { usage } from "../tools/errors/cli-error.ts";
import { exitUsage } from "../tools/errors/exit-code.ts";
import { separateCommand } from "./commands/store/lock/separate-command.ts";
import type { Finish } from "./options/common-options.ts";
import { makeProgram } from "./program.ts";
import { sayFailure } from "./terminal/say-failure.ts";
import { complain } from "./terminal/terminal.ts";

const helpWord = "help";

/**
 * The command that `quorate help kv put` refers to; null if the arguments do not request help on a command. Commander
 * itself only looks at the first word, and prints the general help for an unknown command.
 */
const helpAsked = (program: Command, args: readonly string[]): Command | null => {
  const at = args.indexOf(helpWord);
  const words = args.slice(at + 1);
  const before = args.slice(0, Math.max(at, 0));
  if (at < 0 || words.length === 0 || [...before, ...words].some((word) => word.startsWith("-"))) return null;
  let command = program;
  for (const word of before) {
    const inner = command.commands.find((one) => one.name() === word);
    // The words before `help` name no command, so `help` is an ordinary argument, as in `quorate kv get help`.
    if (inner === undefined) return null;
    command = inner;
  }
  if (command.commands.length === 0) return null;
  for (const word of words) {
    const names = command.commands.map((one) => one.name());
    const inner = command.commands.find((one) => one.name() === word);
    if (inner === undefined) {
      const meant = nearest(word, names);
      throw usage(
        `there is no command ${quoteBack(word)}${meant === undefined ? `: \`${pathOf(command)} --help\` lists the commands` : `, did you mean ${meant}?`}`,
      );
    }
    command = inner;
  }
  return command;
};

/** The full name of a command: `quorate kv put`. */
const pathOf = (command: Command): string =>
  command.parent === null ? command.name() : `${pathOf(command.parent)} ${command.name()}`;

/** Builds the program, and loads only the command that the arguments name. For `completion` it loads all commands. */
export const programFor = (args: readonly string[], finish: Finish): Promise<Command> => {
  const called = args.find((word) => word !== helpWord && !word.startsWith("-"));
  return makeProgram(finish, (name) => name === called || called === "completion");
};

/**
 * Inserts `--` before the command that `lock` or `elect` runs. Without it, commander would parse that command's options
 * as options of quorate.
 */
const separated = (program: Command, given: readonly string[]): readonly string[] => {
  const command = program.commands.find((one) => one.name() === given[0]);
  if (command?.registeredArguments.at(-1)?.name() !== "COMMAND") return given;
  const { args, trailing } = separateCommand(command, given);
  if (trailing.length > 0)
    complain(`quorate: ${trailing[0]} goes to quorate, not to the command: write -- before the command.`);
  return args;
};

/** Runs one command line, prints errors to stderr, and returns the exit code. */
export const runCommandLine = async (args: readonly string[]): Promise<number> => {
  let exitCode = 0;
  const program = await programFor(args, (code) => {
    exitCode = code;
  });
  try {
    const helped = helpAsked(program, args);
    if (helped !== null) {
      helped.outputHelp();
      return 0;
    }
    await program.parseAsync(separated(program, args), { from: "user" });
    return exitCode;
  } catch (thrown) {
    // Commander has printed the error already. It also throws for help and version, with exit code 0.
    if (thrown instanceof CommanderError) return thrown.exitCode === 0 ? 0 : exitUsage;
    return sayFailure(thrown);
  }
};
