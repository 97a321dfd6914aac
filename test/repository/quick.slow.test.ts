import { cpSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { generated, parts } from "../../scripts/build/parts.mjs";
import { writeFiles } from "../support/project.ts";
import { scratchClone } from "./scratch-clone.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

const testOf = (module: string, name: string) =>
  `import { expect, it } from "vitest";\nimport { ${name} } from "${module}";\nit("exists", () => expect(${name}).toBeDefined());\n`;

describe("npm run quick in a fresh clone", () => {
  const clone = scratchClone();
  // With the compiler's output of this clone, the first test need not check all sources.
  beforeAll(() => {
    cpSync(join(root, ".cache", "types"), join(clone.folder, ".cache", "types"), { recursive: true });
    for (const file of generated) cpSync(join(root, file), join(clone.folder, file));
  });
  afterEach(clone.reset);
  afterAll(clone.remove);

  const quick = (...args: string[]) => clone.run("scripts/quick.mjs", ...args);
  const stagesOf = (stdout: string) => stdout.match(/^[✔✘] [a-z]+( tests)?/gm);
  const commitment = "src/service/consensus/raft/commitment.ts";
  const oneTest = "src/course/lab/syllabus/glossary.test.ts";
  function change(file: string, before: string, after: string): void {
    const text = readFileSync(join(clone.folder, file), "utf8");
    expect(text).toContain(before);
    writeFileSync(join(clone.folder, file), text.replace(before, after));
  }
  const changeCommitment = (after: string) => change(commitment, "s.commitIndex = index;", after);

  it("generates the sources that are missing, and needs no build", () => {
    rmSync(join(clone.folder, "src/course/lab/syllabus/glossary.json"), { force: true });
    expect(stagesOf(quick(oneTest).stdout)).toEqual(["✔ lint", "✔ generate", "✔ types", "✔ pure tests"]);
  });

  it("checks a test that uses the browser's types, also without the other tests", () => {
    expect(stagesOf(quick("src/studio/page/simulator.test.ts").stdout)).toContain("✔ types");
  });

  it("refuses a path that does not exist", () => {
    expect(quick("src/nowhere")).toMatchObject({ status: 64, output: expect.stringContaining("src/nowhere") });
  });

  it("says so if nothing has changed", () => {
    expect(quick()).toMatchObject({ status: 0, output: expect.stringContaining("No file differs from HEAD") });
  });

  it("checks a changed line of pure code without a build, and says what it left out", () => {
    changeCommitment("s.commitIndex = Math.max(index, 0);");
    const { status, stdout } = quick();
    expect(stagesOf(stdout)).toEqual(["✔ lint", "✔ generate", "✔ types", "✔ pure tests"]);
    expect(stdout).toMatch(/Left out:.*the build/s);
    expect(status).toBe(0);
  });

  it.each([
    ["a type error", "s.commitIndex = String(index);", "✘ types", "TS2322"],
    ["a lint error", "s.commitIndex = index as any;", "✘ lint", "noExplicitAny"],
    ["a clock in pure code", "s.commitIndex = index + Date.now();", "✘ lint", "Use io.clock"],
    ["a failing test", "s.commitIndex = index - 1;", "✘ pure tests", "failed: src/"],
  ])("catches %s", (_, line, stage, message) => {
    changeCommitment(line);
    const { status, stdout, output } = quick();
    expect(stagesOf(stdout)?.at(-1)).toBe(stage);
    expect(output).toContain(message);
    expect(status).toBe(1);
  });

  it("catches an import cycle through unchanged files", () => {
    change(commitment, "import { lastLogIndex }", 'import "./raft.ts";\nimport { lastLogIndex }');
    expect(quick()).toMatchObject({ status: 1, output: expect.stringContaining("noImportCycles") });
  });

  it("catches a type error that a deleted file causes", () => {
    rmSync(join(clone.folder, commitment));
    expect(quick()).toMatchObject({ status: 1, output: expect.stringContaining("commitment.ts") });
  });

  it("catches a type error in an untracked test", () => {
    writeFiles(clone.folder, { "src/model/new.test.ts": "export const one: string = 1;\n" });
    expect(quick()).toMatchObject({ status: 1, output: expect.stringMatching(/new\.test\.ts.*TS2322/) });
  });

  it("fails for a new file that belongs to no feature", () => {
    writeFiles(clone.folder, { "src/service/new/one.ts": "export const one = 1;\n" });
    expect(quick("--list")).toMatchObject({
      status: 1,
      output: expect.stringContaining("no feature has src/service/new"),
    });
  });

  it("builds for a test that is not pure, and a command then rebuilds only the code", () => {
    writeFiles(clone.folder, {
      "src/service/host/built.ts": "export const built = 1;\n",
      "src/service/host/built.test.ts": testOf("./built.ts", "built"),
    });
    expect(stagesOf(quick("src/service/host/built.test.ts").stdout)).toEqual([
      "✔ lint",
      "✔ build",
      "✔ types",
      "✔ other tests",
    ]);
    expect(existsSync(join(clone.folder, "dist/commonjs"))).toBe(true);

    const builtAtMs = (part: string) => statSync(join(clone.folder, ".cache", "built", part)).mtimeMs;
    const before = new Map(Object.keys(parts).map((part) => [part, builtAtMs(part)]));
    change("src/course/textbook/election/election.scenario.ts", "the highest live id wins", "an edited title");
    expect(clone.run("bin/quorate.mjs", "lab", "election/bully").stdout).toContain("an edited title");
    expect(Object.keys(parts).filter((part) => builtAtMs(part) !== before.get(part))).toEqual(["generated", "code"]);
  });
});
