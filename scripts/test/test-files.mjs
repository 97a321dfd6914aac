// The test files of vitest.config.ts, without the second that Vitest needs to list them. A test compares the two lists.
// Paths are relative to the root and have forward slashes.
import { readdirSync, statSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { root } from "../build/setup.mjs";

export const fromRoot = (path) => relative(root, resolve(root, path)).replaceAll(sep, "/");

/** A file, or all files below a folder. */
export function filesIn(path) {
  if (!statSync(join(root, path)).isDirectory()) return [path];
  return readdirSync(join(root, path), { withFileTypes: true })
    .filter(({ name }) => name !== "node_modules" && !name.startsWith("."))
    .flatMap((entry) => {
      const inner = path === "" ? entry.name : `${path}/${entry.name}`;
      return entry.isDirectory() ? filesIn(inner) : [inner];
    });
}

const hasOtherRunner = (file) => /^test\/(web|judges|repository\/gates)\//.test(file);

/** The files of all tiers. */
export const testFiles = () =>
  ["src", "test"].flatMap(filesIn).filter((file) => file.endsWith(".test.ts") && !hasOtherRunner(file));

export const tierOf = (test) => /\.(slow|long)\.test\.ts$/.exec(test)?.[1] ?? "fast";

/** Whether a source or test belongs to the project "pure", whose tests start no process and don't load dist/. */
export const isPure = (file) =>
  /^src\/(?!(service\/(host|wire|client|server)|tools\/(child-processes|errors|maelstrom|package|real-processes|user-files|workers)|programs|course\/hand-ins|cli)\/)/.test(
    file,
  );

const startsCommands = (test) =>
  /^(src\/(?!service\/host\/)|test\/(repository|e2e\/cli|exercises|conformance|determinism)\/)/.test(test);

export const projectOf = (test) => (isPure(test) ? "pure" : startsCommands(test) ? "commands" : "processes");
