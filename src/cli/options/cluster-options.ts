import { type Command, InvalidArgumentError, Option } from "commander";
import { memberMax } from "../../service/wire/configuration-fields.ts";
import { wrapText } from "../../tools/reports/text/terminal-text.ts";
import { clusterVariable, dataDefault } from "./data-default.ts";
import { secondsOption, wholeNumber } from "./option-values.ts";

/** The exit codes, as text for --help. `one` describes code 1, which only some commands use. */
export const exitCodes = (one = ""): string =>
  `\n${wrapText(
    `Exit codes: 0 done, ${one === "" ? "" : `1 ${one}, `}64 bad usage or input, 70 internal error, 74 the disk failed or its data is damaged, 75 temporary, try again later: no replica responded in time, or a replica cannot start yet (serve), 130 interrupted by Ctrl-C.`,
    80,
  )}`;

/** Adds the options that select a cluster. */
export const addClusterOptions = (command: Command): Command =>
  command
    .option("--data <DIR>", `the directory that \`quorate up\` uses (default: "${dataDefault}")`)
    .option("--cluster <FILE>", `the cluster file of another cluster; ${clusterVariable} can name it too`)
    .option("--user <NAME>", "log in as this user; the password is asked for, or taken from QUORATE_PASSWORD")
    .option("--password-file <FILE>", "take the password of --user from a file")
    .option("--json", "print JSON");

/** `--timeout` of a client. */
export const timeoutOption = (): Option =>
  new Option("--timeout <SECONDS>", "how long to wait for a response").argParser(secondsOption).default(10);

/** Parses a revision, the id of a lease, or a count. */
export const positiveOption: (text: string) => number = wholeNumber(1, Number.MAX_SAFE_INTEGER);

/** Parses the id of a replica. */
export const idOption: (text: string) => number = wholeNumber(0, memberMax);

const daySeconds = 86_400;

export const secondsFrom =
  (min: number, max: number = daySeconds) =>
  (text: string): number => {
    const seconds = /^\d*\.?\d+$/.test(text) ? Number(text) : Number.NaN;
    if (seconds >= min && seconds <= max) return seconds;
    throw new InvalidArgumentError(`It must be a number of seconds from ${min} to ${max}.`);
  };

export const ttlSeconds: (text: string) => number = secondsFrom(0.5, 21 * daySeconds);

export const withClientOptions = (command: Command): Command => addClusterOptions(command).addOption(timeoutOption());

export const clientCommand = (parent: Command, name: string, summary: string): Command =>
  withClientOptions(parent.command(name).summary(summary));
