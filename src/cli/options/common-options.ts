import { Option } from "commander";
import { secondsOption, setting, shardValue, wholeNumber } from "./option-values.ts";

/** Receives the exit code of the command. */
export type Finish = (exitCode: number) => void;

/** Exit codes of commands that give verdicts, for --help. */
export const exitCodes = `
Exit codes: 0 all properties hold, 1 a property is violated, 2 a verdict is
unknown, 64 bad usage or input, 69 something is missing on this machine,
70 internal error, 130 interrupted by Ctrl-C.`;

/** An option for one dimension of the system model. */
export const modelOption = (name: string, text: string, positions: readonly string[]): Option =>
  new Option(`--${name} <MODEL>`, text).choices(positions);

/** The option `--set`. */
export const setOption = (): Option =>
  new Option("--set <NAME=VALUE>", "a parameter of the scenario or of the simulator; repeatable").argParser(setting);

/** The option `--step-seconds`. */
export const stepOption = (): Option =>
  new Option("--step-seconds <N>", "time limit for one step of your own file (default: 5)").argParser(secondsOption);

/** The option `--exercise` of the commands that accept a hand-in. */
export const exerciseOption = (): Option =>
  new Option("--exercise <FILE>", "for a hand-in: the file that defines a teacher's own exercise");

const workersMax = 256;

/** The option `--workers`. */
export const workersOption = (): Option =>
  new Option("--workers <N>", "threads that search (default: one per core, if memory allows)").argParser(
    wholeNumber(1, workersMax),
  );

/** The option `--shard`. */
export const shardOption = (): Option =>
  new Option("--shard <I/N>", "only part I of N; `quorate merge` joins their --json output").argParser(shardValue);

/** The option `--junit`. */
export const junitOption = (): Option => new Option("--junit <FILE>", "write the verdicts as JUnit XML");

/** The option `--verbose` of the commands that print the report of `run`. */
export const verboseOption = (): Option =>
  new Option("--verbose", "if all properties hold, also say what happened in the runs, and which faults were injected");

export const cacheOption = (): Option => new Option("--no-cache", "ignore cached results of earlier searches");
