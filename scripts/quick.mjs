// `npm run quick -- [PATH…]`: what to run after each change. Formats and lints the files or folders, checks their types
// and runs a few tests that run them. Without a path it takes the files that differ from HEAD. `--all` adds their further
// tests, and `--list` only prints the tests.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { build, make } from "./build/make.mjs";
import { generated } from "./build/parts.mjs";
import { ensureInstalled, ensureNode, refuse, root } from "./build/setup.mjs";
import { checkTypes, isOutsideProjects, lintFiles } from "./test/check-files.mjs";
import { wholeFiles } from "./test/picks.mjs";
import { runWithSummary } from "./test/run-stages.mjs";
import { runTests } from "./test/run-tests.mjs";
import { filesIn, isPure, namedPath, needsLargeTools, testFiles } from "./test/test-files.mjs";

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
ensureNode();
ensureInstalled();
// These need the installed packages.
const { isModule, saveImports } = await import("./test/imports.mjs");
const { needsBuild, needsGenerated, relatedTests } = await import("./test/related-tests.mjs");

// A deleted file leaves only the types of its importers to check.
const paths = changed.filter((path) => existsSync(join(root, path)));
const files = paths.flatMap(filesIn);
const runnable = testFiles().filter((test) => !needsLargeTools(test) || files.includes(test));
const { picks: closest, further, untested } = relatedTests(paths, runnable);
const picks = args.includes("--all") ? wholeFiles([...closest.map(({ file }) => file), ...further]) : closest;
const tests = [...new Set(picks.map(({ file }) => file))].sort();
saveImports();

const otherTests =
  "Write a test that imports it, or record anew which tests run it: `npm run test:sources`. The studio's tests run with `npm run test:web`, and those of pages with `npm run quick -- test/repository/docs.slow.test.ts`.";
// The user expects tests for a path that they name, and for changed code. A change of a page has none.
const isWithout = (path) => (isModule(path) ? untested.includes(path) : named.length > 0 && tests.length === 0);
const without = paths.filter((path) => isWithout(path) && (named.length > 0 || path.startsWith("src/")));
const missingTests = without.length > 0 && `no test is known to run ${without.join(", ")}. ${otherTests}`;
if (args.includes("--list")) {
  if (missingTests) refuse(1, missingTests);
  for (const test of tests) console.log(test);
  process.exit(0);
}

function testStage(name, selected) {
  // Each further worker loads the modules again, which costs more than a few pure files take.
  const options = selected.length <= 4 && selected.every(isPure) ? { fileParallelism: false } : {};
  const run = () => runTests({ picks: picks.filter(({ file }) => selected.includes(file)), options });
  return selected.length > 0 && { name, run };
}

const outside = files.filter(isOutsideProjects);
// A test that imports the package gets its types from dist/, even if it loads nothing from there.
const buildsFirst = outside.some((file) => needsBuild(file) || !existsSync(join(root, "dist")));
const buildsLater = !buildsFirst && tests.some(needsBuild);
// Generating takes seconds. A lesson only selects the source files that the studio shows, which can wait for the build.
const changesProtocol = files.some((file) => !/\.(lesson|playground|picture|views)\.ts$|\/exercise\//.test(file));
const generates =
  !buildsFirst &&
  (!generated.every((path) => existsSync(join(root, path))) || (changesProtocol && tests.some(needsGenerated)));
const [first, later] = [tests.filter(isPure), tests.filter((test) => !isPure(test))];
const stages = [
  files.length > 0 && { name: "lint", run: () => lintFiles(files) },
  buildsFirst && { name: "build", run: build },
  generates && { name: "generate", run: () => make(["generated"]) },
  { name: "types", run: () => checkTypes(outside) },
  testStage("pure tests", first),
  buildsLater && { name: "build", run: build },
  testStage("other tests", later),
  missingTests && { name: "selection", run: () => false, remedy: missingTests },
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
    ...listed(
      "further tests of this code (add --all):",
      further.filter((test) => !tests.includes(test)),
    ),
    ...listed("tests of these files, since none is known to run them:", untested),
    ...listed(
      "tests of these files, which are not code:",
      paths.filter((path) => files.includes(path) && !isModule(path)),
    ),
    `  ${buildsFirst || buildsLater ? "" : "the build, "}style, the types of other tests, and all other tests (npm test)`,
  ],
});
