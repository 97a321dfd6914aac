import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const pathOf = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));
/** The script that compiles and starts a run. */
export const script: string = pathOf("scripts/chaos.mjs");
/** What the script compiles, and runs. */
const compiled = pathOf(".cache/chaos/main.js");

/** What a run prints as JSON. */
export interface Result {
  readonly operations: number;
  readonly counts: { readonly [name: string]: number };
  readonly neverHappened: readonly string[];
  readonly violations: readonly string[];
  readonly unknowns: readonly string[];
}

/** How a run ended. */
export interface Finished {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a script with arguments, to its end. */
export const run = (path: string, args: readonly string[]): Finished => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [path, ...args], {
    encoding: "utf8",
    timeout: 900_000,
  });
  return { status, stdout, stderr };
};
/** Starts what the script compiled, which saves the time to compile. */
export const chaos = (...args: readonly string[]): Finished => run(compiled, args);

/** The result that a run printed. */
export const resultOf = (text: string): Result => JSON.parse(text) as Result;
