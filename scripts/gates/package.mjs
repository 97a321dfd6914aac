// Checks that every export of the packed package resolves to a file and its types. An optional argument names another
// package folder.
import { spawnSync } from "node:child_process";
import { join, resolve } from "node:path";
import { root } from "../build/setup.mjs";

const folder = resolve(process.argv[2] ?? root);
const tools = [
  ["publint/src/cli.js", "run", folder, "--strict"],
  ["@arethetypeswrong/cli/dist/index.js", "--pack", folder, "--format", "ascii", "--no-emoji"],
];
for (const [script, ...args] of tools) {
  const path = join(root, "node_modules", script);
  const { status, stdout, stderr } = spawnSync(process.execPath, [path, ...args], { cwd: root, encoding: "utf8" });
  if (status === 0) continue;
  console.error(stdout + stderr);
  process.exitCode = 1;
}
