// `npm run quick -- [PATH…]`: what to run after each change. Formats and lints the files or folders, checks their types
// and runs the cheapest of their tests. Without a path it takes the files that differ from HEAD. `--all` adds their
// further tests, and `--list` only prints the tests.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { ensureInstalled } from "./build/install.mjs";
import { build, make } from "./build/make.mjs";
import { ensureNode, refuse, root } from "./build/setup.mjs";
import { checkStyle, checkTypes, isOutsideProjects, lintFiles } from "./test/check-files.mjs";
import { relatedTests } from "./test/related-tests.mjs";
import { runWithSummary } from "./test/run-stages.mjs";
import { runTests } from "./test/run-tests.mjs";
import { filesIn, isPure, namedPath } from "./test/test-files.mjs";

function listWithGit(...args) {
  const { status, stdout } = spawnSync("git", [...args, "-z"], { cwd: root, encoding: "utf8" });
  if (status !== 0) refuse(64, "git can't list the changes here. Name them: npm run quick -- src/model");
  return stdout.split("\0").filter((file) => file !== "");
}

const changedFiles = () => [
  ...listWithGit("diff", "HEAD", "--name-only", "--relative"),
  ...listWithGit("ls-files", "--others", "--exclude-standard"),
];

const args = process.argv.slice(2);
const named = args
  .filter((arg) => !["--all", "--list"].includes(arg))
  .map((arg) => namedPath(arg, "The options are --all and --list."));
const changed = named.length > 0 ? named : changedFiles();
if (changed.length === 0) {
  console.error("No file differs from HEAD. To check others: npm run quick -- src/model");
  process.exit(0);
}

// A deleted file leaves only the types of its importers to check.
const paths = changed.filter((path) => existsSync(join(root, path)));
const files = paths.flatMap(filesIn);
const { picks: fitting, leftOut, untested } = relatedTests(paths);
const picks = args.includes("--all") ? [...fitting, ...leftOut] : fitting;
const filesOf = (some) => [...new Set(some.map(({ file }) => file))].sort();
const tests = filesOf(picks);

const unlisted = untested.filter((path) => path.startsWith("src/") && !/\.(md|json|txt)$/.test(path));
const missingFeature =
  unlisted.length > 0 && `no feature has ${unlisted.join(", ")}. Add it to the \`sources\` of a row in test/features.`;
if (args.includes("--list")) {
  if (missingFeature) refuse(1, missingFeature);
  for (const test of tests) console.log(test);
  process.exit(0);
}
ensureNode();
ensureInstalled();

function testStage(name, selected) {
  // Each further worker loads the modules again, which costs more than a few pure files take.
  const hasOneWorker = selected.length <= 4 && selected.every(isPure);
  // A broken protocol can make its searches run for many minutes, so the first failure ends the stage.
  const options = { bail: 1, ...(hasOneWorker && { fileParallelism: false }) };
  const run = () => runTests({ picks: picks.filter(({ file }) => selected.includes(file)), options });
  return selected.length > 0 && { name, run };
}

const outside = files.filter(isOutsideProjects);
const pureTests = tests.filter(isPure);
const otherTests = tests.filter((test) => !isPure(test));
// Tests that aren't pure may import the package, whose types are in dist/.
const buildsFirst = !outside.every(isPure);
const buildsLater = !buildsFirst && otherTests.length > 0;
const stages = [
  files.length > 0 && { name: "lint", run: () => lintFiles(files) && checkStyle(files) },
  buildsFirst ? { name: "build", run: build } : { name: "generate", run: () => make(["generated"]) },
  { name: "types", run: () => checkTypes(outside) },
  testStage("pure tests", pureTests),
  buildsLater && { name: "build", run: build },
  testStage("other tests", otherTests),
  missingFeature && { name: "selection", run: () => false, remedy: missingFeature },
];

const listedMax = 8;
function listed(title, items) {
  const rest = items.length > listedMax ? [`and ${items.length - listedMax} more`] : [];
  return items.length === 0
    ? []
    : [`  ${title}`, ...[...items.slice(0, listedMax), ...rest].map((item) => `    ${item}`)];
}

await runWithSummary(stages.filter(Boolean), {
  notes: [
    "Left out:",
    ...listed("further tests in these files (add --all):", filesOf(leftOut.filter((pick) => !picks.includes(pick)))),
    ...listed("tests of these files, which belong to no feature:", untested),
    `  ${buildsFirst || buildsLater ? "" : "the build, "}the types of other tests, and all other tests (npm test)`,
  ],
});
