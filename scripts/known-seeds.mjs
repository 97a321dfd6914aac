// `npm run known-seeds` searches for seeds that reveal the known bugs and counterexamples, and writes them to
// test/conformance/known-seeds.json. The tests try these seeds first, which saves thousands of runs.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureInstalled } from "./build/install.mjs";
import { ensureNode, root } from "./build/setup.mjs";

ensureNode();
ensureInstalled();
const collected = join(root, ".cache", "known-seeds.jsonl");
mkdirSync(join(root, ".cache"), { recursive: true });
rmSync(collected, { force: true });
const { status } = spawnSync(
  process.execPath,
  [join(root, "node_modules", "vitest", "vitest.mjs"), "run", "--project", "pure", "-t", "finds|breaks"],
  { cwd: root, stdio: "inherit", env: { ...process.env, QUORATE_COLLECT_SEEDS: collected } },
);
const lines = existsSync(collected) ? readFileSync(collected, "utf8").trim().split("\n").filter(Boolean) : [];
const seeds = Object.fromEntries(lines.map((line) => JSON.parse(line)).sort(([a], [b]) => (a < b ? -1 : 1)));
writeFileSync(join(root, "test", "conformance", "known-seeds.json"), `${JSON.stringify(seeds, null, 2)}\n`);
console.log(`known-seeds: ${lines.length} seeds`);
process.exitCode = status ?? 1;
