// Runs tests in two parallel Vitest processes: one for I/O-bound tests, and one for CPU-bound tests.
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { root } from "../build/setup.mjs";

const vitest = join(root, "node_modules", "vitest", "vitest.mjs");
const reporter = join(root, "scripts", "test", "reporter.mjs");

function environmentOf(tiers) {
  const env = { ...process.env, QUORATE_TIERS: tiers.join(",") };
  const usesRegistry = tiers.includes("slow") || env.QUORATE_CAMPAIGN === "1";
  // Node 20 parses extra certificates at every start, which takes 0.2 s for a system bundle. Only npm needs them.
  return usesRegistry ? env : { ...env, NODE_EXTRA_CA_CERTS: undefined };
}

async function runProjects(projects, tiers) {
  const args = ["run", `--reporter=${reporter}`, ...projects.map((name) => `--project=${name}`)];
  const child = fork(vitest, args, { cwd: root, env: environmentOf(tiers) });
  let counts = { passed: 0, failed: 0, failedFiles: [] };
  child.once("message", (message) => {
    counts = message;
  });
  const [code] = await once(child, "close");
  return { ...counts, ok: code === 0 };
}

/** Runs the tiers named in vitest.config.ts. Resolves with `ok` and the lines of a summary. */
export async function runTests(tiers) {
  const parts = await Promise.all([runProjects(["processes"], tiers), runProjects(["pure", "commands"], tiers)]);
  const sum = (field) => parts.reduce((total, part) => total + part[field], 0);
  const failedFiles = parts.flatMap((part) => part.failedFiles).map((file) => `failed: ${file}`);
  return {
    ok: parts.every((part) => part.ok),
    summary: [...failedFiles, `tests: ${sum("passed")} passed, ${sum("failed")} failed`],
  };
}
