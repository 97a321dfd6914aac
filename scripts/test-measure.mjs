// `npm run test:measure -- [PATH…]`: runs the test files in these paths, and stores their costs in test/costs.json.
// Without a path, it takes the slow files that have no stored cost. Use an idle machine.
import { ensureReady } from "./build/make.mjs";
import { refuse } from "./build/setup.mjs";
import { storeCost, unmeasuredFiles } from "./test/costs.mjs";
import { wholeFiles } from "./test/picks.mjs";
import { runWithSummary } from "./test/run-stages.mjs";
import { runTests } from "./test/run-tests.mjs";
import { filesIn, namedPath, needsLargeTools, testFiles } from "./test/test-files.mjs";

const named = process.argv.slice(2).flatMap((arg) => filesIn(namedPath(arg)));
const runnable = testFiles().filter((file) => !needsLargeTools(file));
const files = process.argv.length > 2 ? runnable.filter((file) => named.includes(file)) : unmeasuredFiles();
if (files.length === 0) refuse(64, "there is nothing to measure. Name test files that rotate, or their folders.");
ensureReady();
// A measurement may take hours, so each cost is stored at once. A file that fails may have ended early.
const onFile = (result) => result.failures.length === 0 && storeCost(result);
await runWithSummary([{ name: "measure", run: () => runTests({ picks: wholeFiles(files), onFile }) }]);
