// `npm run test:web -- [PART OF A PATH…]`: runs the browser tests in the system's Chromium.
import { ensureReady } from "./build/make.mjs";
import { refuse } from "./build/setup.mjs";
import { wholeFiles } from "./test/picks.mjs";
import { runWithSummary } from "./test/run-stages.mjs";
import { runTests } from "./test/run-tests.mjs";
import { projectOf, testFiles } from "./test/test-files.mjs";

const all = testFiles().filter((file) => projectOf(file) === "web");
const parts = process.argv.slice(2);
const unknown = parts.find((part) => !all.some((file) => file.includes(part)));
if (unknown !== undefined) refuse(64, `no file in test/web has "${unknown}" in its path.`);
const picks = wholeFiles(all.filter((file) => parts.length === 0 || parts.some((part) => file.includes(part))));
ensureReady();
await runWithSummary([{ name: "web", run: () => runTests({ picks }) }]);
