import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { projectOf, testFiles } from "./scripts/test/test-files.mjs";
import { isCampaign } from "./test/support/scale.ts";

const allFiles = testFiles();
const filesOf = (project: string): string[] => allFiles.filter((file) => projectOf(file) === project);

/**
 * The files of a worker share their modules, since loading them for each file would take minutes. Node itself loads them:
 * see native-typescript.mjs.
 */
const workers = {
  pool: "forks" as const,
  isolate: false,
  setupFiles: ["scripts/test/measure-file.mjs", "test/support/fast-check-seed.ts"],
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: [
    "--no-warnings",
    // Every core has a worker already.
    "--single-threaded-gc",
    // Simulations create much short-lived garbage.
    "--min-semi-space-size=32",
    "--max-semi-space-size=32",
    // Most functions run only briefly. Optimizing them as early as usual takes more time than it saves.
    "--invocation-count-for-turbofan=60000",
    "--enable-source-maps",
    "--import",
    new URL("test/support/native-typescript.mjs", import.meta.url).href,
  ],
  // Searches take seconds, and many times that on a machine that has other work.
  testTimeout: isCampaign ? 3_600_000 : 900_000,
} satisfies TestProjectInlineConfiguration["test"];

const withProcesses = {
  ...workers,
  // The many short processes share their compiled code.
  env: { NODE_COMPILE_CACHE: fileURLToPath(new URL(".cache/compiled", import.meta.url)) },
  hookTimeout: 600_000,
  expect: { poll: { timeout: 120_000 } },
} satisfies TestProjectInlineConfiguration["test"];

/** The runner passes the longest files first. Vitest would guess a file's duration from its size. */
class InGivenOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files;
  }
}

export default defineConfig({
  test: {
    sequence: { sequencer: InGivenOrder },
    // The command prints other hints in CI, but a test must give the same result everywhere.
    env: { CI: "" },
    projects: [
      // Pure code keeps no global state, so its files share one module graph: isolation alone would be most of the time.
      {
        test: {
          ...workers,
          name: "pure",
          include: filesOf("pure"),
          // Both cores of a small machine; by itself vitest would leave one of two to others.
          maxWorkers: Math.max(2, availableParallelism() - 1),
          sequence: { groupOrder: 0 },
        },
      },
      // Commands and compilers: each test starts processes that compute, and wait for nobody.
      {
        test: {
          ...withProcesses,
          name: "commands",
          include: filesOf("commands"),
          env: {
            ...withProcesses.env,
            // Keeps the short names of the tests' runs from pushing out those of the user.
            XDG_CACHE_HOME: fileURLToPath(new URL(".cache/user", import.meta.url)),
          },
          maxWorkers: 2,
          sequence: { groupOrder: 1 },
        },
      },
      // Sockets, disks and replicas, one test file after the other: their load would slow each other down.
      {
        test: {
          ...withProcesses,
          name: "processes",
          include: filesOf("processes"),
          maxWorkers: 1,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: { ...withProcesses, name: "load", include: filesOf("load"), maxWorkers: 1, sequence: { groupOrder: 3 } },
      },
      {
        test: {
          name: "web",
          include: filesOf("web"),
          testTimeout: 900_000,
          hookTimeout: 900_000,
          // This also limits the waits of Playwright. One test of a grade takes a CPU minute to confirm a livelock.
          expect: { poll: { timeout: 300_000 } },
          // One browser keeps about one and a half cores busy.
          maxWorkers: 2,
          sequence: { groupOrder: 4 },
        },
      },
    ],
  },
});
