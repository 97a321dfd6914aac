// `npm run test:sources`: runs the core without the browser, and stores which tests run each source, for `npm run quick`.
import { ensureReady } from "./build/make.mjs";
import { refuse } from "./build/setup.mjs";
import { corePicks } from "./test/core.mjs";
import { saveCosts } from "./test/costs.mjs";
import { runWithSummary } from "./test/run-stages.mjs";
import { runTests } from "./test/run-tests.mjs";
import { storeTestsBySource } from "./test/sources-run.mjs";
import { projectOf } from "./test/test-files.mjs";

async function run() {
  const picks = corePicks().filter(({ file }) => projectOf(file) !== "web");
  const result = await runTests({ picks, variables: { QUORATE_RECORD_CALLS: "1" } });
  saveCosts("sources", result.ended);
  storeTestsBySource(result.ended);
  return result;
}

if (process.argv.length > 2) refuse(64, "this takes no arguments. It runs the core, and renews test/sources-run.json.");
ensureReady();
await runWithSummary([{ name: "sources", run }]);
