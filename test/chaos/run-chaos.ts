import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const pathOf = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));
/** The script behind `npm run chaos`. It compiles the harness and runs it. */
const script: string = pathOf("scripts/chaos.mjs");
const compiled = pathOf(".cache/chaos/main.js");

/** The fields of the `--json` output that the tests use. */
export interface Result {
  readonly operations: number;
  readonly counts: { readonly [name: string]: number };
  readonly neverHappened: readonly string[];
  readonly violations: readonly string[];
  readonly unknowns: readonly string[];
}

export interface Finished {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a Node script and waits for it to exit. */
const run = (path: string, args: readonly string[]): Finished => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [path, ...args], { encoding: "utf8" });
  return { status, stdout, stderr };
};

let isCompiled = false;

/** Runs the harness. The first call compiles it, so that each test can run alone. */
export const chaos = (...args: readonly string[]): Finished => {
  const path = isCompiled ? compiled : script;
  isCompiled = true;
  return run(path, args);
};

export const resultOf = (text: string): Result => JSON.parse(text) as Result;
