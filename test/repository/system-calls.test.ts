// These calls behave differently on Windows, so each has one home that knows the difference.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";

const source = fileURLToPath(new URL("../../src", import.meta.url));
const files = readdirSync(source, { recursive: true, encoding: "utf8" })
  .filter((path) => /\.tsx?$/.test(path) && !/\.test\.ts$|test-support/.test(path))
  .map((path) => ({ path: path.replaceAll("\\", "/"), text: readFileSync(join(source, path), "utf8") }));

/** The file of each match. */
const placesOf = (pattern: RegExp, among = files): readonly string[] =>
  among.flatMap(({ path, text }) => [...text.matchAll(pattern)].map(() => path)).sort();

it("only start-program.ts starts programs on all systems", () => {
  expect(placesOf(/(?<!import type \{[^}]*\} from )"node:(?:child_process|cluster)"/g)).toEqual([
    // It runs getent on Linux only, and the service can't import the tools.
    "service/host/names/resolve-name.ts",
    "tools/child-processes/start-program.ts",
  ]);
});

it("only syncDirectory syncs directories", () => {
  // One call blocks, and the other doesn't.
  expect(placesOf(/\bfsync(?:Sync)?[(),]/g)).toEqual([
    "service/host/files/node-files.ts",
    "service/host/files/node-files.ts",
  ]);
  // The other calls sync regular files. Add one here only if it does too.
  expect([...new Set(placesOf(/\bfdatasync(?:Sync)?\(/g))]).toEqual([
    "service/host/bare/frame-log.ts",
    "service/host/files/node-files.ts",
  ]);
  const withHandles = files.filter(({ text }) => /\bopen\b[^;]*"node:fs\/promises"|promises\.open/.test(text));
  expect(placesOf(/\.(?:data)?sync\(\)/g, withHandles)).toEqual(["cli/options/new-file.ts"]);
});
