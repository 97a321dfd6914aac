// `npm run quick -- FOLDER…`: what to run after each change. Compiles, formats and lints the folders, and runs their tests.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { compile, ensureInstalled, ensureNode, refuse, root } from "./build/setup.mjs";

const folders = process.argv.slice(2);
if (folders.length === 0) refuse(64, "name at least one folder: npm run quick -- src/textbook/links");
const missing = folders.find((folder) => !existsSync(join(root, folder)));
if (missing !== undefined) refuse(64, `there is no ${missing} in ${root}.`);
ensureNode();
ensureInstalled();

const node =
  (...path) =>
  (...args) =>
    spawnSync(process.execPath, [join(root, "node_modules", ...path), ...args], { cwd: root, stdio: "inherit" })
      .status === 0;
const biome = node("@biomejs", "biome", "bin", "biome");
const vitest = node("vitest", "vitest.mjs");
const passed =
  compile(["-b"]) &&
  biome("check", "--write", "--error-on-warnings", ...folders) &&
  vitest("run", "--passWithNoTests", ...folders);
process.exitCode = passed ? 0 : 1;
