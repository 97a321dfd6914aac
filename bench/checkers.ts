// `npm run bench -- checkers [--json] [--summary] [--porcupine PATH] [--only NAME] [--data DIR]`
//
// Measures checker throughput on one core for several history lengths and client counts. With --data, it parses and
// checks each history file in DIR. On a busy machine, trust the CPU-time rates rather than the wall-clock rates.

import { readdirSync, readFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { join } from "node:path";
import { type ConsistencyModel, checkLinearizability, checkRecorded, readHistory, specifications } from "quorate/check";
import { checkCausalConsistency, checkListAppend, checkRegisters, guessModel, historyModels } from "#tools";
import { type ClientLoad, type ClientMix, clientHistory } from "./client-history.ts";
import { type ListAppendLoad, listAppendHistory, registerHistory } from "./list-append-history.ts";
import { objectHistory } from "./object-history.ts";
import { figure, type Measurement, measurementsText } from "./support/measurement.ts";
import { option } from "./support/options.ts";
import { porcupineMeasurements } from "./support/porcupine.ts";
import { median, withProcessorTime } from "./support/processor-time.ts";

interface Row {
  readonly what: string;
  readonly size: number;
  readonly unit: string;
  readonly seconds: number;
  readonly perSecond: number;
  readonly perProcessorSecond: number;
  readonly verdict: string;
}

const isSummary = process.argv.includes("--summary");
const json = process.argv.includes("--json");
const only = option("only");

const rows: Row[] = [];

const line = (row: Row): string =>
  [
    row.what.padEnd(52),
    `${row.size}`.padStart(8),
    row.unit.padEnd(12),
    `${(row.seconds * 1_000).toFixed(0)} ms`.padStart(9),
    `${Math.round(row.perSecond / 1_000)} k/s`.padStart(9),
    `${Math.round(row.perProcessorSecond / 1_000)} k/s`.padStart(9),
    `  ${row.verdict}`,
  ].join(" ");

/** Runs one check and records its rate. */
const measure = (
  what: string,
  count: number | (() => number),
  unit: string,
  check: () => { readonly verdict: string },
): void => {
  const start = performance.now();
  const used = process.cpuUsage();
  const { verdict } = check();
  const seconds = (performance.now() - start) / 1_000;
  const { user, system } = process.cpuUsage(used);
  const size = typeof count === "number" ? count : count();
  const row: Row = {
    what,
    size,
    unit,
    seconds,
    perSecond: size / seconds,
    perProcessorSecond: (size * 1e6) / (user + system),
    verdict,
  };
  rows.push(row);
  if (!json) console.log(line(row));
};

const load: ListAppendLoad = { transactions: 0, clients: 20, keys: 50, appendsPerKeyMax: 32, operationsMax: 4 };

/** Measures how CPU time grows from 100,000 to 1,000,000 transactions. */
const growthMeasurement = (): Measurement => {
  const msOf = (size: number, repetitions: number): number => {
    const history = listAppendHistory({ ...load, transactions: size });
    const runs = Array.from({ length: repetitions }, () =>
      withProcessorTime(() => checkListAppend(history, { consistency: "strict-serializable" }).verdict),
    );
    if (runs.some(({ result }) => result !== "holds")) throw new Error(`${size} correct transactions did not pass`);
    return median(runs.map(({ ms }) => ms));
  };
  const [smallMs, largeMs] = [msOf(1e5, 5), msOf(1e6, 3)];
  return {
    what: "check of 1,000,000 transactions, time against 100,000",
    measured: largeMs / smallMs,
    unit: "×",
    beside: `${figure(largeMs)} ms and ${figure(smallMs)} ms of CPU; list-append, strict serializable`,
  };
};

/** Measures the transaction checkers on list-append and register histories. */
const transactions = (): void => {
  const run = (what: string, size: number, more: Partial<ListAppendLoad>, consistency: ConsistencyModel): void => {
    const history = listAppendHistory({ ...load, ...more, transactions: size });
    measure(what, size, "transactions", () => checkListAppend(history, { consistency }));
  };
  checkListAppend(listAppendHistory({ ...load, transactions: 10_000 }));
  for (const size of [10_000, 100_000, 300_000]) {
    run("list-append, strict serializable", size, {}, "strict-serializable");
  }
  run("  the same, serializable", 100_000, {}, "serializable");
  run("  the same, 200 clients", 100_000, { clients: 200 }, "strict-serializable");
  run("  the same, up to 256 appends to a key", 100_000, { appendsPerKeyMax: 256 }, "strict-serializable");
  run("  the same, one stale read in 100,000", 100_000, { stale: 1 }, "strict-serializable");
  run("  the same, one stale read in 10", 100_000, { stale: 10_000 }, "strict-serializable");
  run("  the same, one in 10, snapshot isolation", 100_000, { stale: 10_000 }, "snapshot-isolation");
  for (const size of [10_000, 100_000]) {
    const history = registerHistory({ ...load, transactions: size });
    measure("registers, strict serializable", size, "transactions", () => checkRegisters(history));
    measure("  the same, keys linearizable", size, "transactions", () =>
      checkRegisters(history, { linearizableKeys: true }),
    );
  }
};

const mixes: { readonly [Mix in ClientMix]: string } = {
  unique: "key-value, values written once",
  cas: "key-value, five values, compare-and-set",
  append: "key-value, text appended to",
};

/** Measures the linearizability checker on key-value histories, by client count and length. */
const linearizability = (): void => {
  const limits = { stepsMax: 50_000_000 };
  const run = (what: string, load: ClientLoad): void => {
    const history = clientHistory(load) as Parameters<typeof checkLinearizability>[0];
    const store = specifications.keyValue<string | number>() as Parameters<typeof checkLinearizability>[1];
    measure(what, load.operations, "operations", () => checkLinearizability(history, store, limits));
  };
  run("warming up", { operations: 20_000, clients: 10, keys: 10, mix: "cas" });
  rows.pop();
  for (const mix of ["unique", "cas", "append"] as const) {
    for (const clients of [1, 10, 50]) {
      for (const operations of [1_000, 10_000, 100_000]) {
        run(`${mixes[mix]}, 10 keys, ${clients} clients`, { operations, clients, keys: 10, mix });
      }
    }
    const one = { operations: 100_000, clients: 50, keys: 1, mix };
    run(`${mixes[mix]}, 1 key, 50 clients`, one);
    run("  the same, one stale read", { ...one, stale: true });
  }
};

/** Measures set, queue and counter histories in which 0.5 % of the calls get no response. */
const monitors = (): void => {
  const specificationOf = {
    set: specifications.set(),
    queue: specifications.queue(),
    counter: specifications.counter(),
  };
  for (const name of ["set", "queue", "counter"] as const) {
    for (const operations of [10_000, 100_000, 1_000_000]) {
      const history = objectHistory(name, operations) as Parameters<typeof checkLinearizability>[0];
      const specification = specificationOf[name] as unknown as Parameters<typeof checkLinearizability>[1];
      measure(`${name}, 10 clients`, operations, "operations", () => checkLinearizability(history, specification));
    }
  }
};

/** Measures the check of causal memory, by client count and length. */
const causal = (): void => {
  const run = (what: string, load: Omit<ClientLoad, "keys" | "mix">): void => {
    const history = clientHistory({ ...load, keys: 10, mix: "unique" }) as Parameters<typeof checkCausalConsistency>[0];
    measure(what, load.operations, "operations", () => checkCausalConsistency(history));
  };
  for (const clients of [10, 100]) {
    for (const operations of [1_000, 10_000, 100_000])
      run(`causal memory, 10 keys, ${clients} clients`, { operations, clients });
  }
  run("causal memory, 10 keys, 1,000 clients", { operations: 10_000, clients: 1_000 });
};

/** Parses and checks each history file in a folder. */
const recorded = (folder: string): void => {
  let operations = 0;
  for (const name of readdirSync(folder).sort()) {
    const text = readFileSync(join(folder, name), "utf8");
    if (text.trim() === "") continue;
    let size = 0;
    measure(
      name,
      () => size,
      "operations",
      () => {
        const history = readHistory(text);
        // An etcd log may contain no compare-and-set, so its model can't be guessed from its operations.
        const model = history.format === "porcupine-etcd" ? "cas-register" : guessModel(history);
        const object = historyModels.find((one) => one.name === model);
        size = history.operations.length;
        operations += size;
        if (object === undefined) return { verdict: `not judged: ${model}` };
        return checkRecorded(history, object, { consistency: "linearizable", stepsMax: 50_000_000 });
      },
    );
  }
  const sum = (of: (row: Row) => number): string => (rows.reduce((all, row) => all + of(row), 0) * 1_000).toFixed(0);
  const processor = sum(({ size, perProcessorSecond }) => (size === 0 ? 0 : size / perProcessorSecond));
  if (!json) {
    console.log(
      `${rows.length} histories, ${operations} operations: ${sum(({ seconds }) => seconds)} ms, ${processor} ms of CPU`,
    );
  }
};

/** `--only` selects one of these by name. */
const parts: readonly { readonly name: string; run(): void }[] = [
  { name: "linearizability", run: linearizability },
  { name: "monitors", run: monitors },
  { name: "causal", run: causal },
  { name: "transactions", run: transactions },
];

if (!json) {
  console.log(
    `Node ${process.version}, ${cpus()[0]?.model.trim() ?? "unknown processor"}, one core, load ${loadavg()[0]?.toFixed(1)}`,
  );
}
const data = option("data");
const isWanted = (name: string): boolean => data === undefined && (only === undefined || only === name);
const measurements = [
  ...(isWanted("linearizability") ? porcupineMeasurements() : []),
  ...(isWanted("transactions") ? [growthMeasurement()] : []),
];
if (!json && measurements.length > 0) console.log(measurementsText(measurements));
if (data !== undefined) recorded(data);
else for (const part of parts) if (!isSummary && isWanted(part.name)) part.run();
if (!json) console.log(`at most ${Math.round(process.resourceUsage().maxRSS / 1_024)} MB of memory`);
if (json) console.log(JSON.stringify({ node: process.version, load: loadavg()[0], rows, measurements }, null, 2));
