import { execFileSync } from "node:child_process";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";

export interface SystemCosts {
  readonly runs: number;
  readonly virtualMs: number;
  /** Of Node. */
  readonly processorMs: number;
  /** The CPU time of the database servers. */
  readonly serversMs: number;
  readonly heapGrowthBytes: number;
}

export const root = dirname(fileURLToPath(import.meta.resolve("quorate/package.json")));

/** Runs a system of programs. One tenth of all runs is a warm-up. */
export const costsOf = (file: string, name: string, runs: number): SystemCosts => {
  if (!Number.isInteger(runs) || runs < 1) throw new Error("a number of runs must be a whole number of at least 1");
  const seeds = Array.from({ length: Math.ceil((runs * 10) / 9) }, (_, at) => `${at + 1}`);
  const node = ["--no-warnings", "--expose-gc", "--import", "./test/support/native-typescript.mjs"];
  const args = [...node, "test/programs/run-seeds.ts", file, name, ...seeds];
  return JSON.parse(execFileSync(process.execPath, args, { cwd: root, encoding: "utf8" }));
};
