import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { slicesPerRound } from "../../scripts/test/rotation.mjs";
import { writeFiles } from "../support/project.ts";
import { scratchClone } from "./scratch-clone.ts";

const clone = scratchClone();
afterAll(clone.remove);

const fastFiles = ["src/model/passing", "src/model/failing", "src/model/unloadable", "test/stray", "test/costly"];
const middleNumber = Math.floor(slicesPerRound / 2) + 1;
const seed = middleNumber * 2_000 + 1;

const testFile = (body: string) => `import { describe, expect, it } from "vitest";\n${body}`;
for (const folder of ["src", "test"].map((name) => join(clone.folder, name)))
  for (const file of readdirSync(folder, { recursive: true, encoding: "utf8" }))
    if (file.endsWith(".test.ts")) rmSync(join(folder, file));
writeFiles(clone.folder, {
  "test/features.mjs": `export const features = {
    sums: { works: "src/model/passing.test.ts: pass", refuses: "src/model/passing.test.ts: is renamed" },
    seeds: { works: "src/model/seeds.slow.test.ts: in the core", refuses: "src/model/removed.slow.test.ts" },
  };`,
  // This file outweighs all others, so it is in the slice in the middle of the round.
  "test/costs.json": JSON.stringify({
    "src/model/seeds.slow.test.ts": { seconds: 100 },
    ...Object.fromEntries(fastFiles.map((file) => [`${file}.test.ts`, { seconds: 0 }])),
  }),
  ".ci/rotation": `${middleNumber}\n`,
  "src/model/seeds.slow.test.ts": testFile(`
    import { firstSeed } from "../../test/support/scale.ts";
    it("is in the core", () => expect(firstSeed).toBe(${seed}));
    it("only rotates", () => expect("the slice").toBe("not run"));`),
  "src/model/passing.test.ts": testFile('it("passes", () => console.log("from a passing test"));'),
  "src/model/failing.test.ts": testFile(`
    describe("a sum", () => it("is wrong", () => {
      console.log("from a failing test");
      expect({ sum: 1 }).toEqual({ sum: 2 });
    }));`),
  "src/model/unloadable.test.ts": 'throw new Error("thrown while loading");',
  "test/stray.test.ts": testFile(`
    it("leaves a rejection", async () => {
      void Promise.reject(new Error("never caught"));
      await new Promise((resolve) => setTimeout(resolve, 10));
    });`),
  "test/costly.test.ts": testFile(`
    import { execFileSync } from "node:child_process";
    it("starts a process that computes", () => {
      execFileSync(process.execPath, ["-e", "while (process.cpuUsage().user < 1e6);"]);
    });`),
});
const { status, stdout, output } = clone.run("scripts/test.mjs", "tests");
const summary = stdout.slice(stdout.indexOf("── summary"));

describe("npm test", () => {
  it("prints nothing about a file that passes", () => {
    expect(output).not.toMatch(/passing test|costly/);
  });

  it("prints the name, diff and console output of a failed test, and unhandled errors", () => {
    for (const text of [
      "failing.test.ts > a sum > is wrong",
      '+   "sum": 1',
      "from a failing test",
      "Error: never caught",
    ])
      expect(output).toContain(text);
  });

  it("names every failure in its summary, and fails", () => {
    expect(summary).toContain("failed: src/model/failing.test.ts\n    a sum > is wrong\n");
    expect(summary).toContain("failed: src/model/unloadable.test.ts\n    thrown while loading\n");
    expect(summary).toContain("failed: test/stray.test.ts\n    unhandled error: never caught\n");
    expect(summary).toContain("5 files, 3 passed, 4 failed");
    expect(status).toBe(1);
  });

  it("fails if a test of a feature has another name", () => {
    expect(summary.replace(/\s+/g, " ")).toContain('names a test that does not exist, for "sums": is renamed');
  });

  it("charges a file for the time of the processes that it starts", () => {
    const cpuSeconds = process.platform === "linux" ? "[1-9]\\d*\\.\\d" : "-";
    const costs = clone.run("scripts/test-costs.mjs").stdout;
    expect(costs).toMatch(new RegExp(`^ +${cpuSeconds} +\\S+ +test/costly.test.ts$`, "m"));
    expect(/✘ tests .* s CPU/.test(summary)).toBe(process.platform === "linux");
  });
});

describe("the stages of .ci/run", () => {
  it("the core runs only the features' tests, from the number's seed, and notices a file that is gone", () => {
    const core = clone.run("scripts/test.mjs", "core");
    expect(core.stdout).toMatch(/failed: src\/model\/removed.slow.test.ts\n.*1 file, 1 passed, 1 failed/s);
    expect(core.status).toBe(1);
  });

  it("a slice runs the other tests, and says how to repeat a failure", () => {
    const slice = clone.run("scripts/test.mjs", "slice");
    expect(slice.stdout).toContain("failed: src/model/seeds.slow.test.ts\n    only rotates\n");
    expect(slice.stdout).toContain(`QUORATE_FIRST_SEED=${seed} npx vitest run FILE`);
    expect(slice.status).toBe(1);
  });

  it("the core and a slice together report the failures of both", () => {
    const both = clone.run("scripts/test.mjs", "core-and-slice");
    expect(both.stdout).toContain("failed: src/model/seeds.slow.test.ts\n    only rotates\n");
    expect(both.stdout).toContain("failed: src/model/removed.slow.test.ts\n");
    expect(both.status).toBe(1);
  });
});
