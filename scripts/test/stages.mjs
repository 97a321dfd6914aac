// The stages of `npm test` and `npm run check`.

import { ensureInstalled } from "../build/install.mjs";
import { build } from "../build/make.mjs";
import { compile, ensureNode, refuse } from "../build/setup.mjs";
import { bin, node } from "./run-node.mjs";
import { runWithSummary } from "./run-stages.mjs";
import { coreAndSliceStage, coreStage, fastStage, sliceStage } from "./test-stages.mjs";

/** All stages, in order. */
const stages = [
  { name: "install", run: () => !ensureInstalled() },
  { name: "build", run: build, remedy: "fix the compile errors above." },
  {
    name: "types",
    run: () => compile(["-p", "tsconfig.test.json"]),
    remedy: "fix the type errors in tests, benches or scripts above.",
  },
  {
    name: "lint",
    run: () => node(bin("@biomejs", "biome", "bin", "biome"), "check", "--error-on-warnings", "."),
    remedy: "run `npm run format`, then fix by hand what is left.",
  },
  {
    name: "style",
    run: () => node("scripts/gates/check-style.ts"),
    remedy: "each line above names the place and the rule of CONTRIBUTING.md.",
  },
  {
    name: "unused",
    run: () => node(bin("knip", "bin", "knip.js"), "--no-progress"),
    remedy: "remove the files or packages that nothing uses.",
  },
  {
    name: "docs",
    run: () => node(bin("typedoc", "bin", "typedoc"), "--emit", "none", "--logLevel", "Warn"),
    remedy: "give each export named above a docstring.",
  },
  {
    name: "c",
    run: () => node("scripts/gates/c.mjs"),
    remedy: "fix the C above. `clang-format-22 -i FILE` formats it.",
  },
  { name: "api", run: () => node("scripts/gates/api.mjs", "--check") },
  {
    name: "package",
    run: () => node("scripts/gates/package.mjs"),
    remedy: "fix the package problems above.",
  },
  fastStage,
  coreStage,
  sliceStage,
  coreAndSliceStage,
];

/** The stages of `npm test`. The others are slow and rarely fail, so `.ci/run` runs them. */
export const everydayStages = ["install", "build", "types", "lint", "style", "tests"];

/** Runs the named stages and prints one summary. Exits with 1 at the first failure. */
export async function runStages(names) {
  ensureNode();
  const unknown = names.find((name) => stages.every((stage) => stage.name !== name));
  if (unknown !== undefined)
    refuse(64, `there is no stage "${unknown}"; the stages are ${stages.map(({ name }) => name).join(", ")}.`);
  await runWithSummary(stages.filter(({ name }) => names.includes(name)));
}
