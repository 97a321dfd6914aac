import { cpSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { codeHash, codeParts, codeVersion } from "./code-version.ts";

const sources = fileURLToPath(new URL("../../", import.meta.url));
const copy = mkdtempSync(join(tmpdir(), "quorate-code-"));
afterAll(() => rmSync(copy, { recursive: true }));

const importsOf = (module: string): string[] =>
  [...readFileSync(module, "utf8").matchAll(/^(?:import|export)\s(?!type\b)[^"';]*?from "(\.[^"]+)"/gm)].map(
    ([, path]) => resolve(dirname(module), path!),
  );

/** These modules and their transitive imports. */
const reached = (starts: readonly string[]): ReadonlySet<string> => {
  const modules = new Set(starts);
  for (const module of modules) for (const path of importsOf(module)) modules.add(path);
  return modules;
};

const isPart = (module: string): boolean => {
  const path = relative(sources, module).replaceAll("\\", "/");
  return codeParts.some((part) => path === part || path.startsWith(`${part}/`));
};

const modulesIn = (part: string): string[] =>
  readdirSync(join(sources, part), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts") && !/\.test(-d)?\.ts$|test-support/.test(name))
    .map((name) => join(sources, part, name));

describe("the code version", () => {
  it("the code version is the hash of the sources, regardless of their location", () => {
    expect(codeVersion()).toMatch(/^[0-9a-f]{12}$/);
    expect(codeHash(sources)).toBe(codeVersion());
    cpSync(sources, copy, { recursive: true });
    expect(codeHash(copy)).toBe(codeVersion());
  });

  it("the code version ignores line ends", () => {
    const path = join(copy, "tools/simulator/index.ts");
    writeFileSync(path, readFileSync(path, "utf8").replaceAll("\n", "\r\n"));
    expect(codeHash(copy)).toBe(codeVersion());
  });

  it("the code version changes with code that affects runs, but not with code that only displays them", () => {
    const version = codeHash(copy);
    const changed = (path: string): boolean => {
      const whole = readFileSync(join(copy, path));
      writeFileSync(join(copy, path), `${whole.toString()}\n// changed\n`);
      const now = codeHash(copy);
      writeFileSync(join(copy, path), whole);
      return now !== version;
    };
    for (const path of [
      "tools/simulator/index.ts",
      "course/textbook/links/perfect-link.ts",
      "tools/workers/tasks/forbidden-globals.ts",
      "cli/workers/load-scenario.ts",
      "course/lab/topics/links.ts",
      "entries/quorate.ts",
      "course/service-scenarios/raft/known-bugs.ts",
    ])
      expect([path, changed(path)]).toEqual([path, true]);
    for (const path of [
      "tools/reports/text/report-text.ts",
      "cli/program.ts",
      "tools/trace/index.ts",
      "model/assert.test.ts",
      "course/textbook/consensus/paxos/paxos.lesson.ts",
      "course/textbook/consensus/paxos/paxos.picture.ts",
      "course/textbook/commit/two-phase-commit.views.ts",
      "course/lab/syllabus/lessons.ts",
    ])
      expect([path, changed(path)]).toEqual([path, false]);
  });

  it("no code that counts imports a lesson or a picture", () => {
    const isShown = (module: string): boolean => /\.(lesson|playground|picture)\.ts$/.test(module);
    const counted = ["course"].flatMap(modulesIn).filter((one) => isPart(one) && !isShown(one));
    expect(counted.filter((module) => importsOf(module).some(isShown))).toEqual([]);
  });

  it("code that counts takes only views from a file of views, since nothing else there may affect a run", () => {
    const names = ["course"]
      .flatMap(modulesIn)
      .filter((one) => isPart(one) && !/\.(lesson|playground|picture|views)\.ts$/.test(one))
      .flatMap((module) => [...readFileSync(module, "utf8").matchAll(/\{([^{}]*)\} from "[^"]+\.views\.ts"/g)])
      .flatMap(([, list]) => list!.split(",").map((name) => name.trim()));
    expect(names).toContain("twoPhaseCommitViews");
    expect(names.filter((name) => !/Views$|^type |^$/.test(name))).toEqual([]);
  });

  it.each(["tools/explorer", "entries/model.ts"])("there is no code version, and so no build, without %s", (part) => {
    renameSync(join(copy, part), join(copy, "moved"));
    onTestFinished(() => renameSync(join(copy, "moved"), join(copy, part)));
    expect(() => codeHash(copy)).toThrow(join(copy, part));
  });

  it("the code version covers the transitive imports of its parts, except for presentation and host code", () => {
    const rooms = codeParts.filter((part) => statSync(join(sources, part)).isDirectory());
    const outside = (starts: readonly string[]): string[] => [...reached(starts)].filter((module) => !isPart(module));
    const isPure = (room: string): boolean => room !== "programs";
    for (const module of outside(rooms.filter(isPure).flatMap(modulesIn)))
      expect(relative(sources, module)).toMatch(/^tools.(trace|lesson-engine|reports)\b/);
    const files = codeParts.filter((part) => part.endsWith(".ts")).map((part) => join(sources, part));
    for (const module of outside([...files, ...rooms.flatMap(modulesIn)]))
      expect(relative(sources, module)).toMatch(/^(tools|course.hand-ins|service.host)\b/);
  });
});
