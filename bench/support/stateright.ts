// The baselines are Stateright's own examples, found on PATH or with `--stateright DIR`:
//   cargo install stateright --example paxos --example single-copy-register [--root DIR]
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { explore } from "quorate/explore";
import { prepare } from "quorate/simulate";
import { paxosReference, singleCopyReference } from "#tools";
import { figure, type Measurement } from "./measurement.ts";
import { option, peerProgram } from "./options.ts";
import { withProcessorTime } from "./processor-time.ts";

interface SharedModel {
  readonly name: string;
  readonly example: string;
  readonly size: number;
  readonly search: (size: number) => { readonly distinct: number };
}

const models: readonly SharedModel[] = [
  {
    name: "Paxos as modules, 3 clients",
    example: "paxos",
    size: 3,
    search: (clients) => explore(prepare(paxosReference, { clients, servers: 3 })),
  },
  {
    name: "single-copy register as modules, 4 clients",
    example: "single-copy-register",
    size: 4,
    search: (clients) => explore(prepare(singleCopyReference, { clients, servers: 1 })),
  },
];

/** Reads the version from `.crates.toml`, which Cargo keeps next to the `bin` folder. */
const versionOf = (program: string): string => {
  const list = join(program, "..", "..", ".crates.toml");
  return (existsSync(list) && /"stateright (\S+)/.exec(readFileSync(list, "utf8"))?.[1]) || "of unknown version";
};

/** Pins Stateright to one core if possible. It starts a thread per core, and their contention inflates its CPU time. */
const runPeer = (program: string, size: number): { readonly distinct: number; readonly ms: number } => {
  const command = [
    ...(peerProgram("taskset") === undefined ? [] : ["taskset", "-c", "0"]),
    program,
    "check",
    `${size}`,
  ];
  const printed = execFileSync("sh", ["-c", '"$@" && times', "sh", ...command], { encoding: "utf8" });
  const userAndSystem = [...printed.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  return {
    distinct: Number(/^Done\..*unique=(\d+)/m.exec(printed)?.[1]),
    ms: userAndSystem.reduce((sum, [, minutes, seconds]) => sum + Number(minutes) * 60e3 + Number(seconds) * 1e3, 0),
  };
};

const compare = ({ name, example, size, search }: SharedModel): Pick<Measurement, "measured" | "beside"> => {
  const root = option("stateright");
  const program = root === undefined ? peerProgram(example) : join(root, "bin", example);
  if (program === undefined || !existsSync(program))
    return { measured: null, beside: "needs --stateright DIR: see bench/support/stateright.ts" };
  const peer = runPeer(program, size);
  // A smaller search warms up the JIT compiler.
  search(size - 1);
  const { result, ms } = withProcessorTime(() => search(size));
  if (result.distinct !== peer.distinct)
    throw new Error(`${name}: ${result.distinct} states, but Stateright counts ${peer.distinct}`);
  const states = `${peer.distinct.toLocaleString("en-US")} states`;
  return {
    measured: peer.ms / ms,
    beside: `${states} in ${figure(ms)} ms of CPU; Stateright ${versionOf(program)} ${figure(peer.ms)} ms`,
  };
};

/** Compares exhaustive searches of the same models. Both tools must count the same number of states. */
export const staterightMeasurements = (): readonly Measurement[] =>
  models.map((model) => ({
    what: `search of ${model.name}, speed against Stateright`,
    unit: "×",
    ...compare(model),
  }));
