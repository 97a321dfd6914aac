// The package, the manual, and the project's own checks.
import { tests } from "./tests.mjs";

export const repository = {
  "the package and its entries": {
    works: tests(
      "test/repository/package.slow.test.ts",
      "can be imported",
      "can be loaded with require()",
      "contains the licence and the build",
      "the packaged quorate command runs",
    ),
    refuses: "test/repository/package.slow.test.ts: the consumer check fails for a wrong import",
  },
  "what each entry loads": {
    works: "test/repository/loaded-folders.slow.test.ts",
    refuses: "test/repository/gates.slow.test.ts: lint refuses a service that imports",
  },
  "internal errors": {
    works: "test/e2e/cli/fault.slow.test.ts: if no internal error is injected",
    refuses: "test/e2e/cli/fault.slow.test.ts: gives exit code 70",
  },
  "the manual: code and links": {
    works: "test/repository/docs.slow.test.ts: has code that compiles",
    refuses: "test/repository/docs.slow.test.ts: the check reports compile errors and broken links",
  },
  "the manual: README and tutorials": {
    works: tests(
      "test/repository/docs.slow.test.ts",
      "README.md has programs and commands",
      "tutorial.md has programs and commands",
    ),
    refuses: "test/repository/docs.slow.test.ts: the check reports each incorrect block",
  },
  "the gates": {
    works: "test/repository/gates.slow.test.ts: lint allows the clock",
    refuses: tests(
      "test/repository/gates.slow.test.ts",
      "lint rejects exactly the marked lines",
      "the style check reports exactly",
    ),
  },
  "npm run quick": {
    works: "test/repository/quick.slow.test.ts: selects for two paths",
    refuses: "test/repository/quick.slow.test.ts: fails for a file that no test runs",
  },
  "the test runner": {
    works: [
      "test/repository/rotation.test.ts",
      "test/repository/test-output.slow.test.ts: the core runs only the features' tests",
    ],
    refuses: tests(
      "test/repository/test-output.slow.test.ts",
      "names every failure in its summary",
      "fails if a test of a feature has another name",
    ),
  },
  "the workflows": {
    works: "test/deploy/workflows.slow.test.ts: accept the workflows",
    refuses: "test/deploy/workflows.slow.test.ts: refuses",
  },
  "the chaos run": {
    works: "test/chaos/chaos.slow.test.ts: causes no election with --calm",
    refuses: "test/chaos/broken-builds.slow.test.ts: detects lost writes in the no-sync build",
  },
};
