// What the build in dist/ is made of: each entry is a module of src/ that keeps its path, `src/a/b.ts` as `dist/a/b.js`. The
// modules that entries share lie in dist/chunks/.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const root = fileURLToPath(new URL("../..", import.meta.url));
const { exports, imports, version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));

export const packageVersion = version;

/** What package.json names: these have types. */
const publicEntries = Object.values({ ...exports, ...imports }).flatMap(
  (target) => /^\.\/dist\/(.+)\.js$/.exec(target.default ?? target)?.[1] ?? [],
);

/** The command, and what it loads by path: workers and child processes. */
const commandEntries = [
  "cli/main",
  "cli/commands/learn/exercise/grader",
  "tools/child-processes/watchdog",
  "cli/workers/process-main",
  "cli/workers/search-worker",
  "programs/modules/addon-worker",
];

/** What tests and scripts of this repository call in their own process, so that it shares its modules with the entries above. */
const testedEntries = ["cli/command-line", "tools/package/code-version"];

/** The web page and its worker. */
export const pageEntries = ["studio/page/main", "studio/engine/worker"];

/** What `quorate studio` joins with an exercise, for the sandbox that runs hand-ins. */
const sandboxEntry = "studio/exercise/sandbox/main";

/** What `npm start` calls once it has built the studio. */
const startEntry = "cli/commands/operate/up-studio";

/** What the build itself calls to run the lessons. */
export const lessonsEntry = "course/lab/syllabus/course-lesson";

export const typedEntries = [...publicEntries, ...testedEntries];
export const exportedEntries = typedEntries.filter((entry) => /^entries\/[^/]+$/.test(entry));
export const entries = [...typedEntries, ...commandEntries, ...pageEntries, sandboxEntry, startEntry, lessonsEntry];
