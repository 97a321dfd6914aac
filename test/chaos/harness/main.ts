// `npm run chaos`: injects faults into replica processes under load, and checks the clients' history. See
// test/chaos/README.md.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type CalmResult, runCalm } from "./calm.ts";
import { exitCodeOf } from "./exit-code.ts";
import { enterOwnNetwork } from "./namespaces.ts";
import { type ChaosOptions, parseOptions, UsageError, usageText } from "./options.ts";
import { type ChaosResult, runChaos, StartError } from "./run.ts";
import { runStorage, storageTextOf } from "./storage-run.ts";

const exitUsage = 64;
const exitMissing = 69;
const exitInterrupted = 130;

const textOf = (result: ChaosResult): string => {
  const { seed, consensus, replicas, broken, network, seconds, operations, indeterminate } = result;
  const counts = Object.entries(result.counts).map(([name, count]) => `${String(count).padStart(8)}  ${name}\n`);
  const held = result.guarantees
    .filter(({ kind }) => kind === "holds")
    .map(({ title, checked }) => `${String(checked).padStart(8)}  ${title}\n`);
  const what = broken === null ? "" : `, broken build ${broken}`;
  return [
    `${replicas} replicas ${consensus === "pbft" ? "on PBFT " : ""}over ${network}${what}, seed ${seed}, ${seconds} s: ${operations} operations answered, ${indeterminate} with unknown outcome\n\n`,
    ...counts,
    "\n",
    ...(held.length === 0 ? [] : ["   cases  without a violation\n", ...held, "\n"]),
    ...result.neverHappened.map((name) => `NEVER HAPPENED: ${name}\n`),
    ...result.violations.map((text) => `VIOLATED: ${text}\n`),
    ...result.unknowns.map((text) => `UNKNOWN: ${text}\n`),
    exitCodeOf(result) === 0
      ? "The history is linearizable, no acknowledged write was lost or duplicated, and the replicas have the same state.\n"
      : `Use --seed ${seed} to repeat the fault schedule. Timing differs from run to run.\n`,
  ].join("");
};

const calmTextOf = (result: CalmResult): string => {
  const { replicas, seconds, outstanding, rate, puts, p50Ms, p99Ms, longestMs, othersAsked, loopHeldMs } = result;
  const pace = rate === null ? "no rate limit" : `at most ${rate} per second`;
  const held = Object.entries(loopHeldMs).map(([id, ms]) => `replica ${id} ${ms} ms`);
  return [
    `${replicas} replicas, ${seconds} s, ${outstanding} outstanding puts, ${pace}: ${puts} completed\n`,
    `put latency: median ${p50Ms} ms, p99 ${p99Ms} ms, maximum ${longestMs} ms\n`,
    `${othersAsked} retries on another replica; longest event loop delay: ${held.join(", ")}\n`,
    ...result.violations.map((text) => `VIOLATED: ${text}\n`),
    result.violations.length === 0
      ? `Replica ${result.leaderAtFirst} stayed leader in term ${result.termAtFirst}; no put failed.\n`
      : "",
  ].join("");
};

const runCalmAndReport = async (directory: string, options: ChaosOptions): Promise<number> => {
  const result = await runCalm(join(directory, "data"), options);
  const exitCode = result.violations.length === 0 ? 0 : 1;
  rmSync(directory, { recursive: true, force: true });
  process.stdout.write(options.json ? `${JSON.stringify({ ...result, exitCode }, null, 2)}\n` : calmTextOf(result));
  return exitCode;
};

const run = async (options: ChaosOptions): Promise<number> => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-chaos-"));
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const)
    process.once(signal, () => {
      rmSync(directory, { recursive: true, force: true });
      process.exit(exitInterrupted);
    });
  if (options.calm) return await runCalmAndReport(directory, options);
  const result = await (options.storage ? runStorage : runChaos)(join(directory, "data"), options);
  const exitCode = exitCodeOf(result);
  // Keep the data of an unexpected failure for debugging.
  if (exitCode === 0 || options.broken !== null) rmSync(directory, { recursive: true, force: true });
  else process.stderr.write(`The data of the replicas is kept in ${directory}.\n`);
  const text = "levels" in result ? storageTextOf(result) : textOf(result);
  process.stdout.write(options.json ? `${JSON.stringify({ ...result, exitCode }, null, 2)}\n` : text);
  return exitCode;
};

const main = async (): Promise<number> => {
  let options: ChaosOptions;
  try {
    options = parseOptions(process.argv.slice(2));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`quorate: ${error.message}.\n\n${usageText}`);
    return exitUsage;
  }
  if (options.help) {
    process.stdout.write(usageText);
    return 0;
  }
  if (process.platform === "win32") {
    process.stderr.write("quorate: the chaos run needs SIGSTOP, which Windows does not have.\n");
    return exitMissing;
  }
  if (options.network === "namespaces") {
    try {
      const exitCode = await enterOwnNetwork();
      if (exitCode !== null) return exitCode;
    } catch (error) {
      process.stderr.write(`quorate: network namespaces are unavailable: ${(error as Error).message}.\n`);
      return exitMissing;
    }
  }
  try {
    return await run(options);
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    process.stderr.write(`quorate: the replicas could not be started: ${error.message}\n`);
    return exitMissing;
  }
};

process.exit(await main());
