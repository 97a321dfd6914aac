import { spawnSync } from "node:child_process";
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { generated } from "../../scripts/build/parts.mjs";
import { writeFiles } from "../support/project.ts";
import { scratchClone } from "./scratch-clone.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const list = (...paths: string[]) =>
  spawnSync(process.execPath, ["scripts/quick.mjs", "--list", ...paths], {
    cwd: root,
    encoding: "utf8",
    env: { ...process.env, INIT_CWD: root },
  });

const testOf = (module: string, name: string) =>
  `import { expect, it } from "vitest";\nimport { ${name} } from "${module}";\nit("exists", () => expect(${name}).toBeDefined());\n`;

describe("npm run quick", () => {
  it.each([
    ["src/course/textbook/links", /^src\/course\/textbook\/links\/conformance\.test\.ts$/],
    ["src/service/consensus/raft/commitment.ts", /^src\/.*(raft|replication)/],
    ["src/service/client/coordination", /^test\/e2e\/service\/coordination/],
    ["src/cli/commands/store/compact.ts", /^test\/e2e\/service\/coordination-commands/],
    ["src/programs/node/timers.ts", /^test\/programs\//],
    ["test/determinism/print-hashes.mjs", /^test\/determinism\/determinism/],
    ["src/entries/testing/assert-holds.ts", /^test\/e2e\/testing\/assert-holds/],
  ])("for %s selects %s, and not the whole suite", (path, test) => {
    const tests = list(path).stdout.trim().split("\n");
    expect(tests).toContainEqual(expect.stringMatching(test));
    expect(tests.length).toBeLessThan(15);
  });

  it("selects no test of the explorer for the simulator of programs", () => {
    expect(list("src/programs/node").stdout).not.toContain("explorer");
  });

  it("selects for two paths the tests of both", () => {
    const [one, other] = ["src/tools/checkers/formats/formats.test.ts", "src/service/store/kv/command-shape.ts"];
    const testsOf = (...paths: string[]) =>
      list(...paths)
        .stdout.trim()
        .split("\n");
    expect(testsOf(one, other)).toEqual([...testsOf(one), ...testsOf(other)].sort());
  });

  it("fails for a file that no test runs", () => {
    expect(list("src/studio/page/use-window-event.ts")).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("no test is known to run"),
    });
  });

  it("refuses a path that does not exist", () => {
    expect(list("src/nowhere")).toMatchObject({ status: 64, stderr: expect.stringContaining("src/nowhere") });
  });
});

describe("npm run quick in a fresh clone", () => {
  const clone = scratchClone();
  // Otherwise, whichever test runs first would have a further stage.
  beforeAll(() => {
    for (const file of generated) cpSync(join(root, file), join(clone.folder, file));
  });
  afterEach(clone.reset);
  afterAll(clone.remove);

  const quick = (...args: string[]) => clone.run("scripts/quick.mjs", ...args);
  const stagesOf = (stdout: string) => stdout.match(/^[✔✘] [a-z]+( tests)?/gm);
  const commitment = "src/service/consensus/raft/commitment.ts";
  function change(file: string, before: string, after: string): void {
    const text = readFileSync(join(clone.folder, file), "utf8");
    expect(text).toContain(before);
    writeFileSync(join(clone.folder, file), text.replace(before, after));
  }
  const changeCommitment = (after: string) => change(commitment, "s.commitIndex = index;", after);

  it("generates the sources that are missing, and needs no build", () => {
    rmSync(join(clone.folder, "src/course/lab/syllabus/glossary.json"), { force: true });
    expect(stagesOf(quick(commitment).stdout)).toEqual(["✔ lint", "✔ generate", "✔ types", "✔ pure tests"]);
  });

  it("says so if nothing has changed", () => {
    expect(quick()).toMatchObject({ status: 0, output: expect.stringContaining("No file differs from HEAD") });
  });

  it("checks a changed line of pure code without a build, and says what it left out", () => {
    changeCommitment("s.commitIndex = Math.max(index, 0);");
    const { status, stdout } = quick();
    expect(stagesOf(stdout)).toEqual(["✔ lint", "✔ types", "✔ pure tests"]);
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
    expect(quick()).toMatchObject({ status: 1, output: expect.stringContaining("TS2307") });
  });

  it("catches a type error in an untracked test", () => {
    writeFiles(clone.folder, { "src/model/new.test.ts": "export const one: string = 1;\n" });
    expect(quick()).toMatchObject({ status: 1, output: expect.stringMatching(/new\.test\.ts.*TS2322/) });
  });

  it("fails for a new file that tests only load", () => {
    writeFiles(clone.folder, { "src/service/consensus/raft/unused.ts": "export const unused = (): number => 1;\n" });
    change(commitment, "import { lastLogIndex }", 'import "./unused.ts";\nimport { lastLogIndex }');
    expect(quick("--list")).toMatchObject({ status: 1, output: expect.stringContaining("no test is known to run") });
  });

  it("names the further tests of pure code, which --all selects", () => {
    writeFiles(clone.folder, {
      "src/model/one.ts": "export const one = 1;\n",
      "src/model/one.test.ts": testOf("./one.ts", "one"),
      "src/tools/checkers/far.test.ts": testOf("../../model/one.ts", "one"),
    });
    expect(quick("src/model/one.ts").stdout).toContain("(add --all):\n    src/tools/checkers/far.test.ts\n");
    expect(quick("src/model/one.ts", "--all", "--list").stdout).toBe(
      "src/model/one.test.ts\nsrc/tools/checkers/far.test.ts\n",
    );
  });

  it("builds for a test that loads the build, after the pure tests", () => {
    writeFiles(clone.folder, {
      "src/service/host/built.ts":
        'export const built: string = new URL("../../../dist/code-version", import.meta.url).href;\n',
      "src/service/host/built.test.ts": testOf("./built.ts", "built"),
    });
    rmSync(join(clone.folder, "dist/code-version"), { force: true });
    const { stdout } = quick(commitment, "src/service/host/built.ts");
    expect(stagesOf(stdout)).toEqual(["✔ lint", "✔ types", "✔ pure tests", "✔ build", "✔ other tests"]);
    expect(existsSync(join(clone.folder, "dist/code-version"))).toBe(true);
  });
});
