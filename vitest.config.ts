import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

// A test file belongs to a tier by its name: *.long.test.ts runs only in `npm run campaign`, *.slow.test.ts in `.ci/run`
// too, and every other one in `npm test` too.
const isCampaign = process.env["QUORATE_CAMPAIGN"] === "1";
const tiers = (process.env["QUORATE_TIERS"] ?? "fast,slow").split(",");
const otherTiers = [
  ...(isCampaign ? [] : ["**/*.long.test.ts"]),
  ...(tiers.includes("slow") ? [] : ["**/*.slow.test.ts"]),
  ...(tiers.includes("fast") ? [] : ["**/!(*.slow).test.ts"]),
];

const commands = [
  "test/repository/*.test.ts",
  "test/{e2e/cli,exercises,conformance,determinism}/**/*.test.ts",
  "src/{cli,programs,course/hand-ins,tools/{child-processes,errors,maelstrom,package,real-processes,user-files,workers},service/{wire,client,server}}/**/*.test.ts",
];

const measureFile = "scripts/test/measure-file.mjs";

/**
 * The files of a worker share their modules, since loading them for each file would take minutes. Node itself loads them:
 * see native-typescript.mjs.
 */
const workers = {
  pool: "forks" as const,
  isolate: false,
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: [
    "--no-warnings",
    // Every core has a worker already.
    "--single-threaded-gc",
    // Simulations create much short-lived garbage.
    "--min-semi-space-size=32",
    "--max-semi-space-size=32",
    "--enable-source-maps",
    "--import",
    new URL("test/support/native-typescript.mjs", import.meta.url).href,
  ],
  // Searches take seconds, and many times that on a machine that has other work.
  testTimeout: isCampaign ? 3_600_000 : 900_000,
} satisfies TestProjectInlineConfiguration["test"];

const withProcesses = {
  ...workers,
  exclude: ["test/repository/gates/**", "test/web/**", "test/judges/**", ...otherTiers],
  setupFiles: [measureFile],
  hookTimeout: 600_000,
  expect: { poll: { timeout: 60_000 } },
} satisfies TestProjectInlineConfiguration["test"];

/** The files that take longest. If one of them started last, the other cores would be idle for minutes. */
const longest = /\/(docs|user-file|conformance|playgrounds|course-page|package)\.slow\.test\.ts$/;

/** Without earlier results, Vitest would guess a file's duration from its size. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ project, moduleId }: TestSpecification): number =>
      2 * project.config.sequence.groupOrder + (longest.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).sort((one, other) => rankOf(one) - rankOf(other));
  }
}

export default defineConfig({
  test: {
    sequence: { sequencer: LongestFirst },
    projects: [
      // Pure code keeps no global state, so its files share one module graph: isolation alone would be most of the time.
      {
        test: {
          ...workers,
          name: "pure",
          include: ["src/**/*.test.ts"],
          exclude: [
            "src/{cli,programs,course/hand-ins,tools/{child-processes,errors,maelstrom,package,real-processes,user-files,workers},service/{host,wire,client,server}}/**",
            ...otherTiers,
          ],
          setupFiles: [measureFile, "test/support/fast-check-seed.ts"],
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
          include: commands,
          // From Node 22 on, the many short processes share their compiled code.
          env: {
            NODE_COMPILE_CACHE: fileURLToPath(new URL(".cache/compiled", import.meta.url)),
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
          include: ["test/**/*.test.ts", "src/service/host/**/*.test.ts"],
          exclude: [...withProcesses.exclude, ...commands],
          maxWorkers: 1,
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
});
