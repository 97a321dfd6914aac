import { type Argument, Command } from "commander";
import { packageVersion } from "../service/wire/package-version.ts";
import { wrapText } from "../tools/reports/text/terminal-text.ts";
import { commandGroups } from "./commands/index.ts";
import type { Finish } from "./options/common-options.ts";
import { terminalOf } from "./terminal/terminal.ts";

const moreHelp = `
Exit codes: 0 done or all properties hold, 1 a property is violated, 2 a verdict
is unknown, 64 bad usage or input, 69 something is missing on this machine,
70 internal error, 74 the disk failed or its data is damaged, 75 temporary
failure, 130 interrupted by Ctrl-C.

Start with \`quorate demo\`, \`quorate studio\` or \`quorate up\`.`;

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

/** An argument in the usage line: `<ID>`, `[ID...]`. */
const argumentText = (argument: Argument): string => {
  const name = `${argument.name()}${argument.variadic ? "..." : ""}`;
  return argument.required ? `<${name}>` : `[${name}]`;
};

const rootCommand = (): Command =>
  new Command("quorate")
    .description("Write a protocol once, break it in a simulator, then run it as a cluster.")
    .version(`quorate ${packageVersion}`, "-V, --version", "print the version")
    .helpOption("-h, --help", "print help")
    .commandsGroup("Other:")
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
    .addHelpText("after", moreHelp);

/** The command line. Commands that `isNeeded` rejects are only listed, and their code is not loaded. */
export const makeProgram = async (finish: Finish, isNeeded: (name: string) => boolean): Promise<Command> => {
  const program = rootCommand();
  for (const { heading, commands } of commandGroups) {
    program.commandsGroup(heading);
    for (const { name, summary, load } of commands) {
      const command = program.command(name).summary(summary);
      if (isNeeded(name)) (await load())(command, finish);
    }
  }
  return program;
};
