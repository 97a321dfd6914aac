// The package, the manual, and the project's own checks.
import { tests } from "./tests.mjs";

export const repository = {
  "the package and its entries": {
    sources: ["src/entries/", "src/tools/package/", "package.json"],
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
    sources: ["scripts/build/"],
    works: "test/repository/loaded-folders.slow.test.ts",
    refuses: "test/repository/gates.slow.test.ts: lint refuses a service that imports",
  },
  "internal errors": {
    sources: ["src/tools/errors/", "src/cli/process/"],
    works: "test/e2e/cli/fault.slow.test.ts: if no internal error is injected",
    refuses: "test/e2e/cli/fault.slow.test.ts: gives exit code 70",
  },
  "the manual: code and links": {
    sources: ["docs/", "README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md"],
    works: "test/repository/docs.slow.test.ts: has code that compiles",
    refuses: "test/repository/docs.slow.test.ts: the check reports compile errors and broken links",
  },
  "the manual: README and tutorials": {
    sources: ["README.md", "docs/*tutorial.md"],
    works: tests(
      "test/repository/docs.slow.test.ts",
      "README.md has programs and commands",
      "tutorial.md has programs and commands",
    ),
    refuses: "test/repository/docs.slow.test.ts: the check reports each incorrect block",
  },
  "the gates": {
    sources: ["scripts/gates/", "biome.json"],
    works: "test/repository/gates.slow.test.ts: lint allows the clock",
    refuses: tests(
      "test/repository/gates.slow.test.ts",
      "lint rejects exactly the marked lines",
      "the style check reports exactly",
    ),
  },
  "npm run quick": {
    sources: ["scripts/quick.mjs", "scripts/test/related-tests.mjs", "test/features"],
    works: "test/repository/related-tests.test.ts",
    refuses: "test/repository/related-tests.test.ts: name a file that belongs to no feature",
  },
  "the test runner": {
    sources: ["scripts/test", "test/costs.json"],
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
    sources: [".github/"],
    works: "test/deploy/workflows.slow.test.ts: accept the workflows",
    refuses: "test/deploy/workflows.slow.test.ts: refuses",
  },
  "the chaos run": {
    sources: ["test/chaos/harness/"],
    works: "test/chaos/chaos.slow.test.ts: causes no election with --calm",
    refuses: "test/chaos/broken-builds.slow.test.ts: detects lost writes in the no-sync build",
  },
};
