import { rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { type Files, ordinaryProject, ordinaryWords, quotingScenario, writeFiles } from "../../support/project.ts";
import { isOneSentence, quorate, quorateHere, scratchFolder } from "./command.ts";

const scratch = scratchFolder();
afterAll(() => rmSync(scratch, { recursive: true }));

let projects = 0;
/** Writes a project into a new folder, and returns the path of its scenario. */
const project = (files: Files): string => {
  const folder = join(scratch, `Übung 100% ${++projects}`);
  writeFiles(folder, { "mine.ts": quotingScenario, ...files });
  return join(folder, "mine.ts");
};

const violationOf = async (path: string): Promise<{ readonly clause: string; readonly replay: string }> => {
  const { stdout, stderr } = await quorateHere(["run", path, "--runs", "1", "--json"]);
  expect(stderr).not.toContain("quorate:");
  return JSON.parse(stdout).verdicts.find(({ verdict }: { verdict: string }) => verdict === "violated");
};

const expectChanged = async (replay: string, files: Files): Promise<void> =>
  expect((await quorateHere(["replay", replay, project(files)])).stderr).toContain("mine.ts has changed");

describe("a user's project", () => {
  it("a project loads as with tsx, and its hash covers packages but not its location or line endings", async () => {
    const { clause, replay } = await violationOf(project(ordinaryProject));
    expect(clause).toBe(ordinaryWords);
    const onWindows = Object.entries(ordinaryProject).map(([path, text]) => [path, text.replaceAll("\n", "\r\n")]);
    const again = await quorateHere(["replay", replay, project(Object.fromEntries(onWindows))]);
    expect(again).toMatchObject({ status: 1, stderr: "" });
    await expectChanged(replay, { ...ordinaryProject, "node_modules/common/inner.js": 'exports.common = "new";' });
  });

  it("resolves run-time paths relative to each module, and hashes dynamically loaded code", async () => {
    const files = {
      "words.ts": 'export { words } from "./deep/words.ts";',
      "deep/words.ts": `#!/usr/bin/env tsx
import { readFileSync } from "fs";
import { createRequire } from "node:module";
import found from "finder";
const require = createRequire(import.meta.url);
const name = "computed";
export const words = [readFileSync(new URL("a.txt", import.meta.url)), readFileSync(__dirname + "/a.txt"),
  (await import("./" + name + ".js")).word, (await import(import.meta.resolve("./computed.ts"))).word,
  require("./required.cjs"), found].join(" ");`,
      "deep/a.txt": "text",
      "deep/computed.ts": 'export const word: string = "computed";',
      "deep/required.cjs": 'module.exports = "required";',
      "node_modules/finder/index.js": 'module.exports = require([".", "found"].join("/"));',
      "node_modules/finder/found.js": 'module.exports = "found";',
    };
    const { clause, replay } = await violationOf(project(files));
    expect(clause).toBe("text text computed computed required found");
    await expectChanged(replay, { ...files, "deep/computed.ts": "export const word = 1;" });
    await expectChanged(replay, { ...files, "deep/required.cjs": "module.exports = 1;" });
  });

  it("a state machine gets repeatable clocks and random ids, also through references that it has kept", () => {
    const path = project({
      "ids.mjs": `import { randomUUID } from "node:crypto";
import { replicate } from "quorate";
const { now } = Date;
const apply = (ids) => ids.push([randomUUID(), crypto.randomUUID(), Math.random(), now(), new Date().toJSON()]) && ids;
export const scenario = replicate({ name: "ids", version: 1, init: () => [], apply, query: () => 0 })
  .scenario({ id: "my/ids", title: "Ids", calls: () => ({ kind: "execute", command: 1 }) });`,
    });
    expect(quorate(["run", join(dirname(path), "ids.mjs"), "--runs", "3"])).toMatchObject({ status: 0 });
  });

  it("warns once about a package that calls Math.random while loading", () => {
    const path = project({
      "words.ts": 'export { words } from "@some/dice";',
      "node_modules/@some/dice/index.js": "exports.words = String(Math.random() + Math.random());",
    });
    expect(quorate(["run", path, "--runs", "20"]).stderr.match(/@some\/dice uses Math\.random/g)).toHaveLength(1);
  });

  it("an exception names the line of the imported file", async () => {
    const path = project({
      "mine.ts": `import { fail } from "./words";${quotingScenario.replace("io.up.done()", "fail()")}`,
      "words.ts": 'type A = 1;\n\nexport const words = __filename;\nexport const fail = () => { throw Error("no"); };',
    });
    expect((await violationOf(path)).clause).toContain("no (words.ts:4)");
  });

  it.each([["run", "--runs", "20", "--verbose"], ["explore"], ["lab"]])(
    "quorate %s prints a project's escape sequences as plain text",
    async (...command) => {
      const words = JSON.stringify("a\u001b[2J\u001b[31m\u009b\u0007\rb");
      const { stdout } = await quorateHere([...command, project({ "words.ts": `export const words = ${words};` })]);
      expect(stdout).toContain("a\\u001b[2J");
      expect(stdout).not.toMatch(/[^\P{Cc}\n]/u);
    },
  );

  it("on a terminal, escapes the project's escape sequences but keeps the report's colours", () => {
    const env = {
      NODE_OPTIONS: "--import=data:text/javascript,process.stdout.isTTY=true",
      NO_COLOR: "",
      TERM: "xterm",
    };
    const { stdout } = quorate(["run", project({ "words.ts": 'export const words = "a\\x1b[8m";' }), "--runs", "1"], {
      env,
    });
    expect(stdout).toContain("\u001b[31m");
    expect(stdout).not.toContain("\u001b[8m");
    expect(new Set(stdout.match(/\\u001b.*?m/g))).toEqual(new Set(["\\u001b[8m"]));
  });

  const runWith = (field: string) => {
    const path = project({
      "mine.ts": quotingScenario.replace("faults:", `${field}: 5, faults:`),
      "words.ts": 'export const words = "a";',
    });
    return quorate(["run", path, "--runs", "20", "--shard", "1/1"]);
  };

  it("an unknown field gives one warning, and the search runs", () => {
    const { status, stderr } = runWith("colour");
    expect(stderr.match(/"colour" is ignored/g)).toHaveLength(1);
    expect(status).toBe(1);
  });

  it("a field whose name is nearly right is refused", () => {
    const { status, stderr } = runWith("windowMS");
    expect(stderr).toMatch(/windowMS.*windowMs/s);
    expect(status).toBe(64);
  });

  it("a specification in CommonJS loads the same way", () => {
    const path = project({
      "spec.cts":
        'const { Start } = require("./start");\nexports.spec = { name: "any", init: () => Start.Zero, step: (state: number) => state };',
      "start.ts": "export enum Start { Zero }",
      "history.edn": "{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :ok :f :read :value 0}\n",
    });
    const checked = quorate(["check", "history.edn", "--model", "spec.cts"], { cwd: join(path, "..") });
    expect(checked).toMatchObject({ status: 0, stderr: "" });
  });

  it.each([
    ['import "./gone";', '"./gone" (words.ts:2): there is no such file'],
    ['import "gone";', "install the package"],
    ["Date.now();", "Date is not available"],
    ['await import("gone");', "gone"],
    ['import "quorate/gone";', '"quorate/gone" is not an entry of quorate'],
    ["const = import.meta;", "(words.ts:2)"],
  ])("%s is refused in one short sentence", async (line, sentence) => {
    const finished = await quorateHere(["run", project({ "words.ts": `export const words = "";\n${line}` })]);
    expect(finished.stderr).toContain(sentence);
    expect([finished.status, isOneSentence(finished), finished.stderr.length < 300]).toEqual([64, true, true]);
  });
});
