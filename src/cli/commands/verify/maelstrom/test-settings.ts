import { randomInt } from "node:crypto";
import { existsSync, readFileSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { Command } from "commander";
import { decodeText } from "../../../../model/plain/text-encoding.ts";
import { quoteBack } from "../../../../model/text/nearest.ts";
import { errorText } from "../../../../service/host/error-text.ts";
import { findProgram, programAt } from "../../../../tools/child-processes/find-program.ts";
import { canPause } from "../../../../tools/child-processes/supervised-process.ts";
import { missing, usage } from "../../../../tools/errors/cli-error.ts";
import { serviceNames } from "../../../../tools/maelstrom/services.ts";
import type { TestSettings } from "../../../../tools/maelstrom/settings.ts";
import { complain } from "../../../terminal/terminal.ts";
import { challenges } from "./challenges.ts";
import { idleOptions, nodesMax, type TestFlags } from "./test-flags.ts";

const clientsMax = 10_000;

/** The options that do not change the task of a challenge. */
const freeInChallenge = /^--(?:bin|challenge|topology|strict|seed|test-count|store|log-.*|junit|json)$/;

/** The options of the command line, completed by those of the challenge. */
export const flagsOf = (command: Command): TestFlags => {
  const flags = command.opts<TestFlags>();
  const fixed: { readonly [name: string]: unknown } = challenges[flags.challenge ?? ""]?.flags ?? {};
  for (const option of command.options) {
    const name = option.attributeName();
    if (command.getOptionValueSource(name) !== "cli") continue;
    const idle = idleOptions.find(([text]) => text === option.flags);
    if (idle !== undefined) complain(`quorate: ${option.long} has no effect: ${idle[1]}.`);
    if (idle !== undefined || flags.challenge === undefined || freeInChallenge.test(option.long!)) continue;
    if (!isDeepStrictEqual(command.getOptionValue(name), fixed[name] ?? option.defaultValue))
      throw usage(`challenge ${flags.challenge} has another ${option.long}: leave out ${option.long} or --challenge.`);
  }
  return { ...flags, ...fixed };
};

const namesInFile = (path: string): readonly string[] => {
  try {
    return decodeText(readFileSync(path)).match(/\S+/g) ?? [];
  } catch (thrown) {
    throw usage(`${path} cannot be read: ${errorText(thrown)}. Give a file with the name of a node on each line.`);
  }
};

const nodesOf = ({ nodeCount, node = [], nodes = [], nodesFile }: TestFlags): readonly string[] => {
  if (nodeCount !== undefined) return Array.from({ length: nodeCount }, (_, at) => `n${at}`);
  const names = [...(nodesFile === undefined ? [] : namesInFile(nodesFile)), ...nodes, ...node];
  const unfit = names.find(
    (name, at) => !/^(?!c\d+$)\w[\w.-]{0,63}$/.test(name) || serviceNames.includes(name) || names.indexOf(name) < at,
  );
  if (unfit !== undefined)
    throw usage(
      `${quoteBack(unfit)} cannot name a node: give distinct names such as n1, not those of clients or services.`,
    );
  if (names.length > nodesMax) throw usage(`there are ${names.length} nodes: give at most ${nodesMax}.`);
  return names.length > 0 ? names : ["n1", "n2", "n3", "n4", "n5"];
};

/** The nodes run in another directory, so the program, and the script of an interpreter, need absolute paths. */
const programOf = (bin: string, args: readonly string[]): Pick<TestSettings, "command" | "args"> => {
  const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();
  const local = programAt(bin);
  if (local === undefined && isFile(bin)) {
    const remedy = process.platform === "win32" ? "give an .exe, .cmd or .bat file" : `run \`chmod +x ${bin}\``;
    throw usage(`${bin} is not executable: ${remedy}, or name its interpreter, as in --bin python3 ${bin}.`);
  }
  // Nodes run in another directory. A plain word after a program is more likely its subcommand than a file.
  const isPath = (word: string): boolean => isFile(word) && (local === undefined || /[./\\]/.test(word));
  const absolute = args.map((word) => (isPath(word) ? resolve(word) : word));
  if (local !== undefined) return { command: local, args: absolute };
  if (existsSync(bin)) throw usage(`${bin} is a directory: give the program of a node to --bin.`);
  if (bin.includes(" ") && findProgram(bin.split(" ")[0]!) !== undefined)
    throw usage(`there is no program ${quoteBack(bin)}: write the program and its arguments without quotation marks.`);
  if (findProgram(bin) === undefined) throw usage(`there is no program ${quoteBack(bin)}: build it, or correct --bin.`);
  return { command: bin, args: absolute };
};

/**
 * Refuses arguments that begin with a typographic dash, into which web pages turn `--`. Such an argument would be
 * passed to the program, and the test would run without the option.
 */
const refuseDashes = (args: readonly string[]): void => {
  const word = args.find((one) => /^-?[\u2010-\u2015\u2212]-?[a-z]/.test(one));
  if (word === undefined) return;
  throw usage(`${word} begins with a typographic dash, so it is not an option: write --${word.replace(/^\W+/, "")}.`);
};

export const settingsOf = (flags: TestFlags, args: readonly string[]): TestSettings => {
  refuseDashes(args);
  const nodes = nodesOf(flags);
  const concurrency = Number.parseInt(flags.concurrency, 10) * (flags.concurrency.endsWith("n") ? nodes.length : 1);
  if (concurrency > clientsMax) throw usage(`--concurrency gives ${concurrency} clients: give at most ${clientsMax}.`);
  if (!canPause && flags.nemesis?.includes("pause") === true)
    throw missing("Windows has no signal that pauses a process: leave pause out of --nemesis.");
  return {
    ...programOf(flags.bin, args),
    workload: flags.workload,
    nodes,
    concurrency,
    rate: flags.rate,
    timeLimitMs: flags.timeLimit * 1_000,
    recoveryMs: flags.recoveryTime * 1_000,
    topology: flags.topology,
    faults: [...new Set(flags.nemesis)],
    faultIntervalMs: flags.nemesisInterval * 1_000,
    keyCount: flags.keyCount,
    transactionLengthMax: flags.maxTxnLength,
    writesPerKeyMax: flags.maxWritesPerKey,
    seed: flags.seed ?? randomInt(1_000_000),
    latencyMs: flags.latency,
    latencyDistribution: flags.latencyDist,
    loss: flags.loss ?? 0,
    duplication: flags.duplication ?? 0,
  };
};
