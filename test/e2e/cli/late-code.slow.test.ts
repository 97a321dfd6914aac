import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { hashOfProgram } from "../../../src/tools/user-files/program-hash.ts";
import { quotingScenario, writeFiles } from "../../support/project.ts";
import { quorate, scratchFolder } from "./command.ts";

const cwd = scratchFolder();
afterAll(() => rmSync(cwd, { recursive: true }));

/** Runs a command on a scenario that loads its violation text with `require` during the search. */
const outputWith = (reason: string, command: string, ...options: string[]): string => {
  writeFiles(cwd, {
    "mine.ts": `import { createRequire } from "node:module"; const load = createRequire(import.meta.url);
${quotingScenario.replace("violated(words", 'violated(load("./late.cjs")')}`,
    "words.ts": 'export const words = "words";',
    "late.cjs": `module.exports = "${reason}";`,
  });
  const env = { XDG_CACHE_HOME: join(cwd, "cache") };
  return quorate([command, "mine.ts", "--json", "--workers", "1", ...options], { cwd, env }).stdout;
};

it("matrix does not reuse a cached verdict after a file loaded by require() during the search has changed", () => {
  for (const reason of ["old reason", "new reason"])
    expect(outputWith(reason, "matrix", "--shard", "1/100")).toContain(reason);
});

it("merge refuses shards only if they loaded different code by require()", () => {
  const shard = (reason: string, part: string) => outputWith(reason, "run", "--runs", "200", "--shard", part);
  writeFiles(cwd, { first: shard("old", "1/2"), same: shard("old", "2/2"), changed: shard("new", "2/2") });
  expect(quorate(["merge", "first", "same"], { cwd }).status).toBe(1);
  expect(quorate(["merge", "first", "changed"], { cwd }).stderr).toContain("different code");
});

it("merge refuses shards that differ in an import of a required ES module", () => {
  const shard = (words: string, part: string) => {
    writeFiles(cwd, {
      "mine.ts": quotingScenario,
      "words.ts": `import { createRequire } from "node:module";
export const { words } = createRequire(import.meta.url)("./outer.mjs");`,
      "outer.mjs": 'export { words } from "./inner.mjs";',
      "inner.mjs": `export const words = "${words}";`,
    });
    return quorate(["run", "mine.ts", "--json", "--runs", "200", "--shard", part], { cwd }).stdout;
  };
  writeFiles(cwd, { first: shard("old", "1/2"), same: shard("old", "2/2"), changed: shard("new", "2/2") });
  expect(quorate(["merge", "first", "same"], { cwd }).status).toBe(1);
  expect(quorate(["merge", "first", "changed"], { cwd }).status).toBe(64);
});

it("the code hash changes if an import alias is pointed at another loaded file", async () => {
  const hashWith = (target: string) => {
    writeFiles(cwd, {
      "alias/package.json": JSON.stringify({ imports: { "#rule": target } }),
      "alias/main.js": 'import "./a.js"; import "./b.js"; export * from "#rule";',
      "alias/a.js": "export const rule = 1;",
      "alias/b.js": "export const rule = 2;",
    });
    return hashOfProgram(join(cwd, "alias/main.js"), []);
  };
  const first = await hashWith("./a.js");
  expect(await hashWith("./b.js")).not.toBe(first);
  expect(await hashWith("./a.js")).toBe(first);
});
