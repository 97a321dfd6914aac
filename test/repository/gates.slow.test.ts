import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { nodeComplaint } from "../../bin/node-version.mjs";
import { importsOf } from "./import-graph.ts";

// Runs each gate on an example that it must reject, which shows that the gate can fail.

const root = fileURLToPath(new URL("../..", import.meta.url));
const gates = join(root, "test", "repository", "gates");
const temporary: string[] = [];

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-gates-"));
  temporary.push(folder);
  return folder;
}

afterAll(() => {
  for (const folder of temporary) rmSync(folder, { recursive: true });
});

function run(
  folder: string,
  script: string,
  ...args: string[]
): { readonly status: number | null; readonly output: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, [script, ...args], { cwd: folder, encoding: "utf8" });
  return { status, output: stdout + stderr };
}

/** The findings that an example expects, taken from its `// ✗` comments, as "file:line rule". */
function expectedFindings(folder: string, file: string): readonly string[] {
  const lines = readFileSync(join(folder, file), "utf8").split("\n");
  return lines.flatMap((line, index) => {
    const mark = /\/\/ ✗ ?(\S*)$/.exec(line);
    return mark === null ? [] : [`${file}:${index + 1} ${mark[1]}`.trim()];
  });
}

describe("lint", () => {
  const biome = join(root, "node_modules/@biomejs/biome/bin/biome");
  const examples = readdirSync(join(gates, "lint"));

  /** Creates a small project with the real lint configuration, and the examples in one folder of src. */
  function project(folderName: string): string {
    const folder = temporaryFolder();
    for (const file of ["biome.json", ".gitignore"]) cpSync(join(root, file), join(folder, file), { recursive: true });
    cpSync(join(gates, "lint"), join(folder, "src", folderName), { recursive: true });
    return folder;
  }

  interface Report {
    readonly diagnostics: readonly {
      readonly category: string;
      readonly location: { readonly path: string; readonly start?: { readonly line: number } };
    }[];
  }

  function findings(folder: string): readonly string[] {
    const { output } = run(folder, biome, "lint", "--reporter=json", "--max-diagnostics=none", "src");
    const { diagnostics } = JSON.parse(output.slice(output.indexOf("{"), output.lastIndexOf("}") + 1)) as Report;
    return diagnostics.map(
      ({ category, location }) => `${location.path.split("/").at(-1)}:${location.start?.line} ${category}`,
    );
  }

  it("lint rejects exactly the marked lines in a pure folder", () => {
    const expected = examples.flatMap((file) => expectedFindings(join(gates, "lint"), file));
    expect(expected.length).toBeGreaterThan(15);
    expect([...new Set(findings(project("model")))].sort()).toEqual([...expected].sort());
  });

  it("lint rejects a protocol that imports a checker, the simulator or a scenario, but allows this in a scenario", () => {
    const folder = project("model");
    const topic = join(folder, "src", "course", "textbook", "links");
    mkdirSync(topic, { recursive: true });
    const imports = [
      "../../../tools/checkers/index.ts",
      "../../../tools/simulator/index.ts",
      "./perfect-link.scenario.ts",
      "./properties.ts",
    ];
    const text = [...imports, "../../../model/index.ts"].map((path) => `import "${path}";\n`).join("");
    for (const name of ["perfect-link.ts", "perfect-link.scenario.ts"]) writeFileSync(join(topic, name), text);
    const found = findings(folder).filter((line) => line.startsWith("perfect-link"));
    expect(found.sort()).toEqual(imports.map((_, at) => `perfect-link.ts:${at + 1} lint/style/noRestrictedImports`));
  });

  it("lint refuses a service that imports a checker, the simulator or the textbook", () => {
    const folder = project("model");
    mkdirSync(join(folder, "src", "service", "server"), { recursive: true });
    const imports = [
      "../../tools/checkers/index.ts",
      "../../tools/simulator/index.ts",
      "../../course/textbook/index.ts",
      "../../course/service-scenarios/raft/known-bugs.ts",
    ];
    const text = [...imports, "../../model/index.ts", "../consensus/raft/index.ts"]
      .map((path) => `import "${path}";\n`)
      .join("");
    writeFileSync(join(folder, "src", "service", "server", "server.ts"), text);
    const found = findings(folder).filter((line) => line.startsWith("server.ts"));
    expect(found.sort()).toEqual(imports.map((_, at) => `server.ts:${at + 1} lint/style/noRestrictedImports`));
  });

  it("lint allows the clock and node: modules in src/service/host", () => {
    const found = findings(project("service/host")).join("\n");
    expect(found).not.toMatch(/noRestrictedGlobals/);
    expect(found).toMatch(/imports\.ts:4 lint\/style\/noRestrictedImports/);
  });

  it("lint refuses code that the formatter would change", () => {
    const folder = project("model");
    writeFileSync(join(folder, "src", "model", "loose.ts"), "export const loose   = 1\n");
    const { status, output } = run(folder, biome, "format", "src/model/loose.ts");
    expect(output).toContain("would have printed");
    expect(status).toBe(1);
  });
});

describe("folder dependencies", () => {
  const machines = ["service/consensus", "service/replication", "service/store"];
  const service = [...machines, "service/host", "service/wire", "service/client", "service/server"];
  const simulation = ["tools/trace", "tools/checkers", "tools/simulator"];
  const pureTools = [...simulation, "tools/lesson-engine", "tools/explorer", "tools/reports"];
  const protocols = ["course/textbook", "course/service-scenarios"];
  const lab = ["model", ...machines, ...pureTools, ...protocols, "course/lab"];
  const pure = [...lab, "course/grading"];
  const searches = [...pureTools, "tools/searches"];
  const tools = [...searches, "service/host", "tools"];

  /**
   * What each project may import besides `model`, directly or through other projects. This deliberately duplicates the
   * references in the tsconfig files. `tools` itself is the project of the tools that need Node.
   */
  const allowed: Readonly<Record<string, readonly string[]>> = {
    model: [],
    "service/consensus": [],
    "service/replication": ["service/consensus"],
    "service/store": machines,
    "service/host": [],
    "service/wire": ["service/consensus", "service/replication", "service/host"],
    "service/client": [...machines, "service/host", "service/wire"],
    "service/server": service,
    "tools/trace": [],
    "tools/checkers": ["tools/trace"],
    "tools/simulator": simulation,
    "tools/lesson-engine": simulation,
    "tools/explorer": simulation,
    "tools/reports": pureTools,
    "tools/searches": pureTools,
    tools,
    programs: tools,
    "course/textbook": ["service/consensus", ...simulation, "tools/lesson-engine"],
    "course/service-scenarios": [...machines, ...simulation, "tools/lesson-engine", "course/textbook"],
    "course/lab": lab,
    "course/grading": [...searches, "service/consensus", "course/textbook"],
    "course/bundler": lab,
    "course/search": lab,
    "course/hand-ins": [...pure, ...tools, "course/bundler"],
    studio: [...pure, "tools/searches", "course/bundler", "course/search"],
    cli: [...pure, ...service, ...tools, "programs", "course/bundler", "course/hand-ins", "course/search"],
    entries: [...lab, ...service, ...tools, "programs"],
  };
  const projects = Object.keys(allowed);
  const folderOf = (project: string): string => (project === "tools" ? "tools/workers" : project);
  let output = "";

  // One build of a skeleton, in which each project has its real tsconfig.json and imports all projects.
  beforeAll(() => {
    const folder = temporaryFolder();
    for (const file of ["tsconfig.base.json", "tsconfig.json", "package.json"])
      cpSync(join(root, file), join(folder, file));
    symlinkSync(join(root, "node_modules"), join(folder, "node_modules"), "junction");
    for (const project of projects) {
      const sources = join(folder, "src", folderOf(project));
      mkdirSync(sources, { recursive: true });
      cpSync(join(root, "src", project, "tsconfig.json"), join(folder, "src", project, "tsconfig.json"));
      writeFileSync(join(sources, "index.ts"), "export const here: number = 1;\n");
      const paths = projects.map((other) => posix.relative(folderOf(project), `${folderOf(other)}/index.ts`));
      const lines = paths.map((path, at) => `export { here as here${at} } from "./${path}";`);
      writeFileSync(join(sources, "imports.ts"), lines.join("\n"));
      if (pure.includes(project)) cpSync(join(gates, "rooms", "impure.ts"), join(sources, "impure.ts"));
    }
    // A project also writes the declarations of what it wrongly imports. Another builder could read one half written.
    ({ output } = run(folder, join(root, "node_modules/@typescript/native/bin/tsc"), "-b", "--builders", "1"));
  });

  const linesWithErrors = (project: string, file: string): readonly number[] => {
    const errors = output.matchAll(new RegExp(`^src/${folderOf(project)}/${file}\\((\\d+),\\d+\\): error`, "gm"));
    return [...new Set([...errors].map(([, line]) => Number(line)))];
  };

  it("every project of src has a rule in this test", () => {
    const found = readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" }).flatMap(
      (path) => /^(.*)\/tsconfig\.json$/.exec(path.replaceAll("\\", "/"))?.[1] ?? [],
    );
    expect(found.sort()).toEqual(projects.toSorted());
  });

  it.each(projects)("%s can import only its allowed folders", (project) => {
    const refused = linesWithErrors(project, "imports.ts").map((line) => projects[line - 1]);
    expect(refused).toEqual(projects.filter((other) => ![project, "model", ...allowed[project]!].includes(other)));
  });

  it.each(pure)("%s cannot use host APIs", (project) => {
    const refused = linesWithErrors(project, "impure.ts").map((line) => `impure.ts:${line}`);
    expect(refused).toEqual(expectedFindings(join(gates, "rooms"), "impure.ts"));
  });

  it("the linter keeps clocks and randomness out of every pure project", () => {
    const { overrides } = JSON.parse(readFileSync(join(root, "biome.json"), "utf8")) as {
      readonly overrides: readonly { readonly includes: readonly string[] }[];
    };
    const { includes } = overrides.find((override) => JSON.stringify(override).includes("noRestrictedGlobals"))!;
    expect(pure.filter((project) => !includes.includes(`src/${project}/**`))).toEqual([]);
  });
});

describe("types", () => {
  it("the type check rejects a type error in a test, and an unused @ts-expect-error", () => {
    const { status, output } = run(
      root,
      join(root, "node_modules/@typescript/native/bin/tsc"),
      "-p",
      "test/repository/gates/types",
    );
    expect(output).toMatch(/\(1,1\): error TS2578/);
    expect(output).toMatch(/\(3,14\): error TS2322/);
    expect(output.match(/error TS/g)).toHaveLength(2);
    expect(status).not.toBe(0);
  });
});

describe("style", () => {
  const checkStyle = (folder: string) => run(root, "scripts/gates/check-style.ts", folder);

  it("the style check reports exactly the violations in the examples", () => {
    const { status, output } = checkStyle("test/repository/gates/style");
    expect(output.split("\n").filter((line) => line.includes("test/repository/gates"))).toEqual([
      ...expectedFindings(root, "test/repository/gates/style/limits.test.ts").map((place) =>
        expect.stringContaining(`${place} a time limit in a test`),
      ),
      "test/repository/gates/style/src/dense.ts:2 a parallel assignment: assign one thing per line",
      "test/repository/gates/style/src/dense.ts:3 a parallel assignment: assign one thing per line",
      "test/repository/gates/style/src/dense.ts:5 a chained assignment: assign one thing per line",
      "test/repository/gates/style/src/dense.ts:6 a comma operator: do one thing per line",
      "test/repository/gates/style/src/hidden-class.ts:2 a function has 77 lines, the limit is 70: extract a part of it",
      "test/repository/gates/style/src/long-function.ts:2 a function has 74 lines, the limit is 70: extract a part of it",
      ...expectedFindings(root, "test/repository/gates/style/src/model/determinism.ts").map((place) =>
        expect.stringMatching(new RegExp(`^${RegExp.escape(place)} .*(Math|locale|engines)`)),
      ),
      "test/repository/gates/style/waived.test.ts:3 .skip in a test: tests must not be skipped, retried or expected to fail",
      "test/repository/gates/style/waived.test.ts:4 .only in a test: tests must not be skipped, retried or expected to fail",
      "test/repository/gates/style/waived.test.ts:5 .todo in a test: tests must not be skipped, retried or expected to fail",
      "test/repository/gates/style/waived.test.ts:6 .skip in a test: tests must not be skipped, retried or expected to fail",
      "test/repository/gates/style/waived.test.ts:7 .skipIf in a test: tests must not be skipped, retried or expected to fail",
      "test/repository/gates/style/waived.test.ts:8 .fails in a test: tests must not be skipped, retried or expected to fail",
      "test/repository/gates/style/waived.test.ts:9 retry in a test: tests must not be skipped, retried or expected to fail",
      "test/repository/gates/style/waived.test.ts:10 .skip in a test: tests must not be skipped, retried or expected to fail",
    ]);
    expect(status).toBe(1);
  });

  it("the style check fails for a folder without TypeScript files", () => {
    const { status, output } = checkStyle("test/repository/gates/graph");
    expect(output).toContain("no TypeScript file");
    expect(status).toBe(1);
  });
});

describe("imports at run time", () => {
  it("follows re-exports and dynamic imports to packages and node: modules", () => {
    const found = importsOf(join(gates, "graph", "index.js"));
    expect([...found.foreign].sort()).toEqual(["commander", "node:fs", "node:net"]);
    expect([...found.files].map((file) => file.slice(dirname(file).length + 1)).sort()).toEqual([
      "deeper.js",
      "index.js",
      "lazy.js",
    ]);
  });
});

describe("package gates and scripts", () => {
  const typedoc = join(root, "node_modules/typedoc/bin/typedoc");

  it("docs: an export without a docstring is refused", () => {
    const { status, output } = run(
      root,
      typedoc,
      "--emit",
      "none",
      "--options",
      "test/repository/gates/docs/typedoc.json",
    );
    expect(output).toContain("naked (Variable)");
    expect(output).toContain("does not have any documentation");
    expect(status).toBe(4);
  });

  it("api: a stale report is refused, with the command that updates it", () => {
    const folder = temporaryFolder();
    cpSync(join(root, "api"), folder, { recursive: true });
    const report = join(folder, "model.api.md");
    writeFileSync(
      report,
      readFileSync(report, "utf8").replace("```ts\n", "```ts\n\n// @public\nexport const gone: number;\n"),
    );
    const { status, output } = run(root, "scripts/gates/api.mjs", "--check", `--folder=${folder}`);
    expect(output).toMatch(/differs from api\/ \(model\): run `npm run renew`/);
    expect(status).toBe(1);
  });

  it("unused: a file and a package that nothing uses are refused", () => {
    const { status, output } = run(
      root,
      join(root, "node_modules/knip/bin/knip.js"),
      "--no-progress",
      "--directory",
      "test/repository/gates/unused",
    );
    expect(output).toContain("orphan.js");
    expect(output).toContain("left");
    expect(status).toBe(1);
  });

  it("package: an export without its file is refused", () => {
    const { status, output } = run(root, "scripts/gates/package.mjs", join(gates, "package"));
    expect(output).toContain("missing.js");
    expect(output).toMatch(/NoResolution|resolution failed/i);
    expect(status).toBe(1);
  });

  it("stages: a stage that does not exist is refused by name", () => {
    const { status, output } = run(root, "scripts/test.mjs", "no-such-stage");
    expect(output).toContain('there is no stage "no-such-stage"; the stages are install, build');
    expect(status).toBe(64);
  });

  it("node: an old version is refused in one sentence", () => {
    expect(nodeComplaint({ node: "25.9.0" })).toMatch(/^Node 26 or newer is needed and this is 25\.9\.0: /);
    const fine = [{ node: "26.0.0" }, { node: "100.0.0" }, { node: "24.3.0", bun: "1.5.0" }];
    expect(fine.map(nodeComplaint)).toEqual([undefined, undefined, undefined]);
  });

  it("web: a missing browser is reported in one sentence", () => {
    const { status, stderr } = spawnSync(process.execPath, ["scripts/test-web.mjs"], {
      cwd: root,
      encoding: "utf8",
      env: { ...process.env, CHROMIUM: "/no/such/browser" },
    });
    expect(stderr).toMatch(/^quorate: Chromium is missing at \/no\/such\/browser: [^\n]+\n$/);
    expect(status).toBe(69);
  });

  it("bench: a bench that does not exist is refused by name", () => {
    const { status, output } = run(root, "scripts/bench.mjs", "no-such-bench");
    expect(output).toContain('there is no bench "no-such-bench"');
    expect(status).toBe(64);
  });
});
