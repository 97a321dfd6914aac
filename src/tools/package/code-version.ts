import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { builtFile } from "./built-files.ts";
import { readSource, sourceHash } from "./source-hash.ts";

/**
 * Everything that determines the course of a run, as paths below `src`: the simulated code, the entries that users'
 * files import, and how a scenario is found, loaded, limited and replayed. All else only displays runs.
 */
export const codeParts: readonly string[] = [
  "cli/workers/load-scenario.ts",
  "course/lab/catalog",
  "course/lab/examples",
  "course/lab/exercises",
  "course/lab/index.ts",
  "course/lab/load-topic.ts",
  "course/lab/topic.ts",
  "course/lab/topics",
  "course/service-scenarios",
  "course/textbook",
  "entries/check.ts",
  "entries/explore.ts",
  "entries/machines.ts",
  "entries/model.ts",
  "entries/protocols",
  "entries/protocols.ts",
  "entries/quorate.ts",
  "entries/scenarios.ts",
  "entries/simulate.ts",
  "entries/trace.ts",
  "model",
  "programs",
  "service/consensus",
  "service/replication",
  "service/store",
  "tools/checkers",
  "tools/explorer",
  "tools/simulator",
  "tools/trace/view/counted-events.ts",
  "tools/user-files/program-hash.ts",
  "tools/user-files/project.ts",
  "tools/user-files/built-map.ts",
  "tools/user-files/compile-for-programs.ts",
  "tools/user-files/compile-module.ts",
  "tools/user-files/import-user-file.ts",
  "tools/user-files/module-format.ts",
  "tools/user-files/module-hooks.ts",
  "tools/user-files/named-imports.ts",
  "tools/user-files/package-sources.ts",
  "tools/user-files/require-hooks.ts",
  "tools/user-files/resolve-module.ts",
  "tools/workers/tasks/forbidden-globals.ts",
  "tools/searches/loaded.ts",
  "tools/workers/tasks/replay-search.ts",
];

/** Tests don't run in a search. Lessons, their pictures and the views of a state only show a run. */
const isCode = (name: string): boolean =>
  /\.(ts|c|h)$/.test(name) && !/\.(test|test-d|lesson|playground|picture|views)\.ts$/.test(name);

const modulesIn = (path: string): string[] => {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path).flatMap((name) => {
    const inside = join(path, name);
    if (name === "test-support") return [];
    return statSync(inside).isDirectory() || isCode(name) ? modulesIn(inside) : [];
  });
};

/**
 * A hash of the sources that determine the course of a run: twelve hexadecimal digits, the same on every machine.
 * Throws if a part is missing, which fails the build: the version would otherwise ignore the code that has moved.
 */
export const codeHash = (folder: string): string => {
  const sources = codeParts.flatMap((part) => modulesIn(join(folder, part))).map((path) => readSource(folder, path));
  return sourceHash(sources.sort((one, other) => (one.name < other.name ? -1 : 1)));
};

let version: string | undefined;

/**
 * The version of the code that determines runs, for replay strings, traces and cached results. Written by the build.
 */
export const codeVersion = (): string => {
  version ??= readFileSync(builtFile("code-version"), "utf8");
  return version;
};
