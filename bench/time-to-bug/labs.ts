// The two versions of the lab that the benchmark compares.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { findScenario, scenarios } from "quorate/scenarios";
import { prepare, runCampaign, runOnce } from "quorate/simulate";
import { build } from "rolldown";
import { mutants, raftExercises } from "#tools";

export const currentLab = { mutants, scenarios, raftExercises, findScenario, prepare, runCampaign, runOnce };

export type Lab = typeof currentLab;

export const baselineName = "0.5.0";
export const baselineCommit = "410c4f11";

/** The options with which `quorate run` runs a scenario of the lab. */
export const labRunOptions = { laws: { rebuild: false, freeze: false }, stopAtViolation: false } as const;

/**
 * Bundles the baseline from the history of this clone, once. The archives in test/released hold only the command, whose
 * start would take longer than most searches. Returns undefined if the clone lacks the commit.
 */
export const baselineLab = async (): Promise<Lab | undefined> => {
  const bundle = resolve(".cache", `lab-${baselineCommit}.mjs`);
  if (!existsSync(bundle)) {
    if (spawnSync("git", ["cat-file", "-e", `${baselineCommit}^{commit}`]).status !== 0) return undefined;
    const folder = resolve(".cache", `sources-${baselineCommit}`);
    mkdirSync(folder, { recursive: true });
    execFileSync("git", ["archive", "-o", join(folder, "src.tar"), baselineCommit, "src"]);
    execFileSync("tar", ["-xf", "src.tar"], { cwd: folder });
    const input = join(folder, "lab.ts");
    writeFileSync(input, ["scenarios", "simulate"].map((name) => `export * from "./src/entries/${name}.ts";`).join(""));
    const file = join(folder, "lab.mjs");
    await build({ input, tsconfig: false, output: { file, format: "esm" } });
    renameSync(file, bundle);
    rmSync(folder, { recursive: true });
  }
  return (await import(pathToFileURL(bundle).href)) as Lab;
};
