// Runs the linter and the type checker on a few files. Paths are relative to the root.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compile, root } from "../build/setup.mjs";
import { bin, node } from "./run-node.mjs";

const readJson = (name) => JSON.parse(readFileSync(join(root, name), "utf8"));

/** Calls `use` with the name of a temporary configuration. It lies in the root, since its paths are relative to it. */
function withConfiguration(configuration, use) {
  const name = `.quick-${process.pid}.json`;
  writeFileSync(join(root, name), JSON.stringify(configuration));
  try {
    return use(name);
  } finally {
    rmSync(join(root, name));
  }
}

/**
 * Formats and lints. For its rules on cycles and promises, Biome first scans every included file and its imports. That
 * takes seconds for the whole repository, so only `files` are included.
 */
export function lintFiles(files) {
  const configuration = readJson("biome.json");
  const excluded = configuration.files.includes.filter((pattern) => pattern.startsWith("!"));
  const includes = [...files.map((file) => file.replace(/[*?[\]{}!]/g, "\\$&")), ...excluded];
  const options = ["--write", "--error-on-warnings", "--no-errors-on-unmatched", "--files-ignore-unknown=true"];
  return withConfiguration({ ...configuration, files: { includes } }, (name) =>
    node(bin("@biomejs", "biome", "bin", "biome"), "check", `--config-path=${name}`, ...options, ...files),
  );
}

/** Checks the style rules that the linter can't. */
export function checkStyle(files) {
  const checked = files.filter((file) => /\.tsx?$/.test(file) && !file.startsWith("test/repository/gates/"));
  return checked.length === 0 || node("scripts/gates/check-style.ts", ...checked);
}

/** Whether tsconfig.test.json checks a file. The projects in src check the other ones. */
export const isOutsideProjects = (file) =>
  /\.test(-d)?\.ts$|\/test-support\/.*\.ts$|^(test|bench|scripts)\/.*\.ts$|^vitest\.config\.ts$/.test(file) &&
  !file.startsWith("test/repository/gates/");

/** Checks the projects in src, where the compiler skips what a change can't affect, and then `outside` files. */
export function checkTypes(outside) {
  if (!compile(["-b"])) return false;
  if (outside.length === 0) return true;
  const configuration = { ...readJson("tsconfig.test.json"), include: [], files: outside };
  return withConfiguration(configuration, (name) => compile(["-p", name]));
}
