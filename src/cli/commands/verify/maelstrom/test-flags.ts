import { type Command, InvalidArgumentError, Option } from "commander";
import { type ConsistencyModel, consistencyModels } from "../../../../tools/checkers/index.ts";
import {
  type FaultKind,
  faultKinds,
  latencyDistributions,
  type TestSettings,
  type TopologyName,
  topologyNames,
  type WorkloadName,
  workloadNames,
} from "../../../../tools/maelstrom/settings.ts";
import { junitOption } from "../../../options/common-options.ts";
import { list, secondsOption, wholeNumber } from "../../../options/option-values.ts";
import type { OutputFlags } from "../../../terminal/presentation.ts";

export const nodesMax = 200;

/** Options of `quorate maelstrom test`. */
export interface TestFlags extends OutputFlags {
  readonly bin: string;
  readonly workload: WorkloadName;
  readonly challenge?: string;
  readonly nodeCount?: number;
  readonly node?: readonly string[];
  readonly nodes?: readonly string[];
  readonly nodesFile?: string;
  readonly concurrency: string;
  readonly timeLimit: number;
  readonly recoveryTime: number;
  readonly rate: number;
  readonly latency: number;
  readonly latencyDist: TestSettings["latencyDistribution"];
  readonly topology: TopologyName;
  readonly nemesis?: readonly FaultKind[];
  readonly nemesisInterval: number;
  readonly loss?: number;
  readonly duplication?: number;
  readonly availability?: number;
  readonly consistencyModels: readonly ConsistencyModel[];
  readonly strict?: boolean;
  readonly keyCount: number;
  readonly maxTxnLength: number;
  readonly maxWritesPerKey: number;
  readonly testCount: number;
  readonly seed?: number;
  readonly store: string;
  readonly logStderr?: boolean;
  readonly logNetSend?: boolean;
  readonly logNetRecv?: boolean;
}

const numberUpTo =
  (max: number, hint = "") =>
  (text: string): number => {
    if (text.trim() !== "" && Number(text) >= 0 && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(`Give a number from 0 to ${max}${hint}.`);
  };

const oneOf =
  <T extends string>(names: readonly T[]) =>
  (text: string): T => {
    if (names.includes(text as T)) return text as T;
    throw new InvalidArgumentError(`"${text}" is not supported. Give any of ${names.join(", ")}.`);
  };

const concurrencyOption = (text: string): string => {
  if (/^[1-9]\d{0,3}n?$/.test(text)) return text;
  throw new InvalidArgumentError("Give a number of clients, such as 10, or of clients for each node, such as 2n.");
};

const availabilityOption = (text: string): number => (text === "total" ? 1 : numberUpTo(1, ", or total")(text));

const modelOption = (text: string): ConsistencyModel =>
  oneOf(consistencyModels)(text === "strong-serializable" ? "strict-serializable" : text);

/** Options that Maelstrom inherits from Jepsen, with the reason why each has no effect here. */
export const idleOptions: readonly (readonly [flags: string, reason: string])[] = [
  ...[
    "--username <USER>",
    "--password <PASS>",
    "--ssh-private-key <FILE>",
    "--strict-host-key-checking",
    "--no-ssh",
  ].map((flags) => [flags, "the nodes run on this machine, without SSH"] as const),
  ["--leave-db-running", "no node outlives the command"],
  ["--logging-json", "--json prints the result as JSON"],
];

const withWorkloadOptions = (command: Command): Command =>
  command
    .addOption(new Option("-w, --workload <NAME>", "the workload").choices(workloadNames).default("lin-kv"))
    .option("--node-count <N>", "run the nodes n0, n1 … (default: n1 to n5)", wholeNumber(1, nodesMax))
    .option("-n, --node <NAME>", "the name of a node; repeat it", (name, names: string[] = []) => [...names, name])
    .option("--nodes <NAME,…>", "the names of the nodes", list(String))
    .option("--nodes-file <FILE>", "the names of the nodes, one a line")
    .option("--concurrency <N>", "clients; 2n is two for each node", concurrencyOption, "1n")
    .option("--time-limit <SECONDS>", "how long clients send requests", secondsOption, 60)
    .option("--rate <N>", "requests a second, in total", numberUpTo(1_000_000), 5)
    .addOption(new Option("--topology <NAME>", "for broadcast").choices(topologyNames).default("grid"))
    .option("--key-count <N>", "for transactions and kafka: keys in use at a time", wholeNumber(1, 10_000), 10)
    .option("--max-txn-length <N>", "operations in a transaction", wholeNumber(1, 1_000), 4)
    .option("--max-writes-per-key <N>", "writes before a key is replaced", wholeNumber(1, 1_000_000), 16);

const withFaultOptions = (command: Command): Command =>
  command
    .option("--latency <MS>", "mean delay between servers", wholeNumber(0, 600_000), 0)
    .addOption(
      new Option("--latency-dist <NAME>", "its distribution").choices(latencyDistributions).default("constant"),
    )
    .option("--nemesis <FAULT,…>", `faults to inject: ${faultKinds.join(", ")}`, list(oneOf(faultKinds)))
    .option("--nemesis-interval <SECONDS>", "mean time until a fault begins or ends", secondsOption, 10)
    .option("--loss <P>", "the probability that a message between nodes is lost", numberUpTo(1))
    .option("--duplication <P>", "the probability that it arrives twice", numberUpTo(1))
    .option("--recovery-time <SECONDS>", "time from healing to the final reads", numberUpTo(1_000_000), 10);

export const withTestOptions = (command: Command, challengeNames: readonly string[]): Command => {
  command
    .requiredOption("--bin <PROGRAM>", "the program of a node")
    .addOption(
      new Option("--challenge <NAME>", "set the options of a Gossip Glomers challenge").choices(challengeNames),
    );
  withFaultOptions(withWorkloadOptions(command))
    .option("--availability <SHARE>", "the share of calls that must succeed, or total", availabilityOption)
    .addOption(
      new Option("--consistency-models <MODEL,…>", "for transactions")
        .argParser(list(modelOption))
        .default(["strict-serializable"], "strict-serializable"),
    )
    .option("--strict", "also fail if a rule that is stricter than Maelstrom's is violated")
    .option("--seed <N>", "repeats the faults and requests, but not the run (default: random)", wholeNumber(0, 2 ** 32))
    .option("--test-count <N>", "repeat the test until one does not pass", wholeNumber(1, 10_000), 1)
    .option("--store <DIR>", "where runs are saved", "store")
    .option("--log-stderr", "print the logs of the nodes")
    .option("--log-net-send", "print each message when it is sent")
    .option("--log-net-recv", "print each message when it is received")
    .addOption(junitOption())
    .option("--json", "print JSON");
  for (const [flags] of idleOptions) command.addOption(new Option(flags).hideHelp());
  return command;
};
