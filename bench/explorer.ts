// `npm run bench -- explorer [--json] [--summary] [--stateright DIR] [--seconds N]`
//
// Measures exhaustive search on one core: generated and distinct states per second, and bytes per state. On a busy
// machine, trust the CPU-time rates rather than the wall-clock rates.

import { cpus, loadavg } from "node:os";
import { type ExploreOptions, explore } from "quorate/explore";
import type { SystemModel } from "quorate/model";
import { findScenario } from "quorate/scenarios";
import { type AnyScenario, prepare } from "quorate/simulate";
import { paxosReference } from "#tools";
import { measurementsText } from "./support/measurement.ts";
import { option } from "./support/options.ts";
import { staterightMeasurements } from "./support/stateright.ts";

interface Row {
  readonly what: string;
  readonly generated: number;
  readonly distinct: number;
  readonly complete: boolean;
  readonly generatedPerSecond: number;
  readonly generatedPerProcessorSecond: number;
  readonly distinctPerSecond: number;
  readonly bytesAState: number;
  /** The number of process steps for which the protocol's code was executed. */
  readonly calls?: number;
}

const isSummary = process.argv.includes("--summary");
const json = process.argv.includes("--json");
const secondsEach = Number(option("seconds") ?? 10);

const inThousands = (value: number): string => Math.round(value / 1_000).toString();

const line = (row: Row): string =>
  [
    row.what.padEnd(46),
    `${inThousands(row.generatedPerSecond).padStart(6)} k/s`,
    `${inThousands(row.generatedPerProcessorSecond).padStart(6)} k/s`,
    `${inThousands(row.distinctPerSecond).padStart(6)} k/s`,
    `${row.bytesAState.toFixed(0).padStart(4)} B`,
    `${inThousands(row.distinct).padStart(7)} k ${row.complete ? "all " : "part"}`,
    `${row.calls ?? ""}`.padStart(6),
  ].join("  ");

const rows: Row[] = [];

interface Found {
  readonly generated: number;
  readonly distinct: number;
  readonly complete: boolean;
  readonly bytes: number;
  readonly calls?: number;
}

/** Runs one search for at most `secondsEach` seconds. */
const measure = (what: string, search: (expired: () => boolean) => Found): void => {
  if (isSummary) return;
  const start = performance.now();
  const used = process.cpuUsage();
  const found = search(() => performance.now() - start > secondsEach * 1_000);
  const seconds = (performance.now() - start) / 1_000;
  const { user, system } = process.cpuUsage(used);
  const row: Row = {
    what,
    generated: found.generated,
    distinct: found.distinct,
    complete: found.complete,
    generatedPerSecond: found.generated / seconds,
    generatedPerProcessorSecond: (found.generated * 1e6) / (user + system),
    distinctPerSecond: found.distinct / seconds,
    bytesAState: found.bytes / found.distinct,
    ...(found.calls === undefined ? {} : { calls: found.calls }),
  };
  rows.push(row);
  if (!json) console.log(line(row));
};

interface Load {
  readonly scenario: AnyScenario;
  readonly parameters?: { readonly [name: string]: number };
  readonly model?: Partial<SystemModel>;
  readonly options?: ExploreOptions;
}

const onModules =
  ({ scenario, parameters = {}, model = {}, options = {} }: Load) =>
  (expired: () => boolean): Found =>
    explore(prepare(scenario, parameters, model), { bytesMax: 2 ** 31, goesOn: true, expired, ...options });

const measurements = staterightMeasurements();
if (!json) console.log(measurementsText(measurements));
if (!json && !isSummary) {
  console.log(
    `Node ${process.version}, ${cpus()[0]?.model.trim() ?? "unknown processor"}, one core, load ${loadavg()[0]?.toFixed(1)}; at most ${secondsEach} s each`,
  );
  console.log(
    `${"".padEnd(46)}  ${"generated".padStart(10)}  ${"processor".padStart(10)}  ${"distinct".padStart(10)}  ${"state".padStart(6)}  ${"distinct".padStart(14)}  ${"calls".padStart(6)}`,
  );
}

const noCrash: ExploreOptions = { crashesMax: 0 };
const stopping: Partial<SystemModel> = { network: "reliable", nodes: "crash-stop" };
const paxos = findScenario("consensus/paxos-safety")!;

// An unreported search warms up the JIT compiler.
onModules({ scenario: paxosReference, parameters: { clients: 2, servers: 3 } })(() => false);
measure(
  "Stateright's Paxos, 3 clients, 3 servers",
  onModules({ scenario: paxosReference, parameters: { clients: 3, servers: 3 } }),
);
measure(
  "Paxos, 3 processes, 2 proposers, one attempt",
  onModules({ scenario: paxos, parameters: { proposers: 2, attempts: 1 }, model: stopping, options: noCrash }),
);
measure(
  "  the same, one crash and recovery, sync later",
  onModules({
    scenario: paxos,
    parameters: { proposers: 2, attempts: 1 },
    model: { network: "reliable" },
    options: { crashesMax: 1 },
  }),
);
measure(
  "ABD, one writer, two readers",
  onModules({
    scenario: findScenario("registers/abd-one-writer")!,
    parameters: { writes: 1, reads: 1 },
    options: noCrash,
  }),
);
measure(
  "two-phase commit, shipped, 3 participants",
  onModules({
    scenario: findScenario("commit/two-phase")!,
    parameters: { participants: 3, transactions: 1, noOneIn: 2 },
    model: stopping,
    options: { crashesMax: 0, timeoutsMax: 2 },
  }),
);
measure(
  "  the same, with reduction",
  onModules({
    scenario: findScenario("commit/two-phase")!,
    parameters: { participants: 3, transactions: 1, noOneIn: 2 },
    model: stopping,
    options: { crashesMax: 0, timeoutsMax: 2, reduction: true },
  }),
);
if (json)
  console.log(JSON.stringify({ node: process.version, load: loadavg()[0], secondsEach, rows, measurements }, null, 2));
