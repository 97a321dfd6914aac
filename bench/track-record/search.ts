// One search by `quorate run`, up to its first violation.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { root } from "../support/system-costs.ts";
import type { Bug } from "./bugs.ts";
import { makeProject, pinnedNode } from "./projects.ts";

export interface SearchOptions {
  readonly version: string;
  readonly seed: number;
  readonly runs: number;
  /** The export of the system's file. Default: `bug`. */
  readonly name?: "bug" | "moreFaults";
  /** The folder of a built quorate. Default: this clone. */
  readonly quorate?: string;
}

export type Outcome =
  | { readonly kind: "violated"; readonly runs: number; readonly cpuSeconds: number; readonly clause: string }
  | { readonly kind: "holds"; readonly runs: number }
  | { readonly kind: "failed"; readonly output: string };

/** A process or thread may end at any time. */
const unlessGone = <Item>(read: () => Item[]): Item[] => {
  try {
    return read();
  } catch {
    return [];
  }
};

/** The CPU time of a running process and all its descendants, such as database servers. Linux counts in 10 ms. */
const cpuSecondsOf = (pid: string): number => {
  const ticks = unlessGone(() => readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ").slice(11, 15));
  const children = unlessGone(() => readdirSync(`/proc/${pid}/task`)).flatMap((thread) =>
    unlessGone(() => [...(readFileSync(`/proc/${pid}/task/${thread}/children`, "utf8").match(/\d+/g) ?? [])]),
  );
  const seconds = [...ticks.map((count) => Number(count) / 100), ...children.map(cpuSecondsOf)];
  return seconds.reduce((sum, part) => sum + part, 0);
};

const searchIn = async (project: string, args: readonly string[], runs: number): Promise<Outcome> => {
  const child = spawn(pinnedNode, args, { cwd: project });
  const closed = once(child, "close");
  let output = "";
  child.stdout.setEncoding("utf8").on("data", (text) => {
    output += text;
  });
  let violation: Outcome | undefined;
  for await (const line of createInterface(child.stderr)) {
    output += `${line}\n`;
    // Only this line has the number of the run. The command would go on after it, to test the other properties.
    const [, run, clause = ""] = /^found: .*? in run ([\d,]+)\. (.*) Replay it: /.exec(line) ?? [];
    if (run === undefined || violation !== undefined) continue;
    const cpuSeconds = cpuSecondsOf(`${child.pid}`);
    violation = { kind: "violated", runs: Number(run.replaceAll(",", "")), cpuSeconds, clause };
    child.kill("SIGINT");
  }
  const [code] = await closed;
  return violation ?? (code === 0 ? { kind: "holds", runs } : { kind: "failed", output });
};

export const search = async (bug: Bug, options: SearchOptions): Promise<Outcome> => {
  const { version, seed, runs, name = "bug", quorate = root } = options;
  const project = makeProject(bug, version, quorate);
  // Not bin/quorate.mjs, which first checks the build of a clone.
  const command = [join(quorate, "dist", "cli", "main.js"), "run", `${bug.system}.system.mjs#${name}`];
  const limits = `--seed ${seed} --runs ${runs} --seconds 3600 --workers 1 --shrink-steps 0`.split(" ");
  try {
    return await searchIn(project, [...command, ...limits], runs);
  } finally {
    rmSync(project, { recursive: true });
  }
};
