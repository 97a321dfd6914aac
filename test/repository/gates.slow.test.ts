import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, it } from "vitest";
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
    for (const file of ["biome.json", ".gitignore", "scripts/gates/determinism.grit"])
      cpSync(join(root, file), join(folder, file), { recursive: true });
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
    expect(expected.length).toBeGreaterThan(25);
    expect([...new Set(findings(project("model")))].sort()).toEqual([...expected].sort());
  });

  it("lint rejects a protocol that imports a checker, the simulator or a scenario, but allows this in a scenario", () => {
    const folder = project("model");
    const topic = join(folder, "src", "textbook", "links");
    mkdirSync(topic, { recursive: true });
    const imports = [
      "../../check/index.ts",
      "../../simulate/index.ts",
      "./perfect-link.scenario.ts",
      "./properties.ts",
    ];
    const text = [...imports, "../../model/index.ts"].map((path) => `import "${path}";\n`).join("");
    for (const name of ["perfect-link.ts", "perfect-link.scenario.ts"]) writeFileSync(join(topic, name), text);
    const found = findings(folder).filter((line) => line.startsWith("perfect-link"));
    expect(found.sort()).toEqual(imports.map((_, at) => `perfect-link.ts:${at + 1} lint/style/noRestrictedImports`));
  });

  it("lint refuses a service that imports a checker, the simulator or the textbook", () => {
    const folder = project("model");
    mkdirSync(join(folder, "src", "server"), { recursive: true });
    const imports = [
      "../check/index.ts",
      "../simulate/index.ts",
      "../textbook/index.ts",
      "../consensus/raft/verification/known-bugs.ts",
    ];
    const text = [...imports, "../model/index.ts", "../consensus/raft/index.ts"]
      .map((path) => `import "${path}";\n`)
      .join("");
    writeFileSync(join(folder, "src", "server", "server.ts"), text);
    const found = findings(folder).filter((line) => line.startsWith("server.ts"));
    expect(found.sort()).toEqual(imports.map((_, at) => `server.ts:${at + 1} lint/style/noRestrictedImports`));
  });

  it("lint allows the clock and node: modules in src/service/host", () => {
    const found = findings(project("host")).join("\n");
    expect(found).not.toMatch(/plugin|noRestrictedGlobals/);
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
  const tsc = join(root, "node_modules/@typescript/native/bin/tsc");
  const pure = [
    "model",
    "textbook",
    "consensus",
    "check",
    "simulate",
    "lesson",
    "explore",
    "replication",
    "store",
    "verification",
    "lab",
    "search",
    "trace",
  ];
  /** The folders that each folder may import. This deliberately duplicates the tsconfig references. */
  const allowed: Readonly<Record<string, readonly string[]>> = {
    model: [],
    check: ["model", "trace"],
    trace: ["model"],
    simulate: ["model", "check", "trace"],
    lesson: ["model", "check", "trace", "simulate"],
    explore: ["model", "check", "simulate", "trace"],
    consensus: ["model"],
    replication: ["model", "consensus"],
    store: ["model", "replication"],
    textbook: ["model", "consensus", "check", "simulate", "lesson"],
    verification: ["model", "consensus", "replication", "store", "check", "simulate", "textbook"],
    lab: ["model", "check", "simulate", "lesson", "textbook", "consensus", "replication", "store", "verification"],
    search: ["model", "check", "trace", "simulate", "explore", "lab"],
    host: ["model"],
    wire: ["model", "replication", "host"],
    client: ["model", "consensus", "replication", "store", "host", "wire"],
    server: ["model", "consensus", "replication", "store", "host", "wire", "client"],
    runners: ["model", "check", "trace", "simulate", "explore", "textbook", "replication", "lab", "search", "host"],
    studio: ["model", "check", "trace", "simulate", "lesson", "explore", "consensus", "lab", "search"],
    cli: [
      "model",
      "check",
      "trace",
      "simulate",
      "lesson",
      "explore",
      "textbook",
      "consensus",
      "replication",
      "store",
      "lab",
      "search",
      "host",
      "wire",
      "client",
      "server",
      "runners",
    ],
    testing: [
      "model",
      "check",
      "simulate",
      "search",
      "replication",
      "store",
      "host",
      "wire",
      "client",
      "server",
      "runners",
    ],
  };
  const folderNames = Object.keys(allowed);
  /** The compiler also allows transitive references. The linter forbids those where it matters. */
  const reachable = (folderName: string): readonly string[] => [
    ...new Set(allowed[folderName]!.flatMap((other) => [other, ...reachable(other)])),
  ];

  /** Creates a project in which each folder has its real tsconfig.json and one source file. */
  function skeletonProject(): string {
    const folder = temporaryFolder();
    for (const file of ["tsconfig.base.json", "tsconfig.json", "package.json"])
      cpSync(join(root, file), join(folder, file));
    symlinkSync(join(root, "node_modules"), join(folder, "node_modules"), "junction");
    for (const folderName of folderNames) {
      mkdirSync(join(folder, "src", folderName), { recursive: true });
      cpSync(join(root, "src", folderName, "tsconfig.json"), join(folder, "src", folderName, "tsconfig.json"));
      writeFileSync(
        join(folder, "src", folderName, "index.ts"),
        `export const here: string = ${JSON.stringify(folderName)};\n`,
      );
    }
    return folder;
  }

  it("every folder of src has a rule in this test", () => {
    const found = readdirSync(join(root, "src"), { withFileTypes: true }).filter((entry) => entry.isDirectory());
    expect(found.map(({ name }) => name).sort()).toEqual([...folderNames, "entries"].sort());
  });

  it.each(folderNames)("%s can import only its allowed folders", (folderName) => {
    const folder = skeletonProject();
    const others = folderNames.filter((other) => other !== folderName);
    const lines = others.map((other) => `import { here as ${other} } from "../${other}/index.ts";`);
    const text = `${lines.join("\n")}\nexport const all: readonly string[] = [${others.join(", ")}];\n`;
    writeFileSync(join(folder, "src", folderName, "imports.ts"), text);
    const { output } = run(folder, tsc, "-b", `src/${folderName}`);
    const refused = [...output.matchAll(/imports\.ts\((\d+),\d+\): error TS6307/g)].map(
      ([, line]) => others[Number(line) - 1],
    );
    const forbidden = others.filter((other) => !reachable(folderName).includes(other));
    expect(refused.sort(), output).toEqual([...forbidden].sort());
  });

  it.each(pure)("%s cannot use host APIs", (folderName) => {
    const folder = skeletonProject();
    cpSync(join(gates, "rooms", "impure.ts"), join(folder, "src", folderName, "impure.ts"));
    const { output } = run(folder, tsc, "-b", `src/${folderName}`);
    const refused = [...output.matchAll(/impure\.ts\((\d+),\d+\): error/g)].map(([, line]) => `impure.ts:${line}`);
    expect([...new Set(refused)], output).toEqual(expectedFindings(join(gates, "rooms"), "impure.ts"));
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
  const checkStyle = (folder: string) =>
    run(root, join(root, "node_modules/tsx/dist/cli.mjs"), "scripts/gates/check-style.ts", folder);

  it("the style check reports exactly the violations in the examples", () => {
    const { status, output } = checkStyle("test/repository/gates/style");
    expect(output.split("\n").filter((line) => line.includes("test/repository/gates"))).toEqual([
      ...expectedFindings(root, "test/repository/gates/style/limits.test.ts").map((place) =>
        expect.stringContaining(`${place} a time limit in a test`),
      ),
      "test/repository/gates/style/src/hidden-class.ts:2 a function has 77 lines, the limit is 70: extract a part of it",
      "test/repository/gates/style/src/long-function.ts:2 a function has 74 lines, the limit is 70: extract a part of it",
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
    expect(output).toMatch(/differs from api\/ \(model\): run `npm run api`/);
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

  it("node: an old version is refused in one sentence", async () => {
    const setup = (await import(join(root, "scripts/build/setup.mjs"))) as {
      nodeComplaint(version: string): string | undefined;
    };
    expect(setup.nodeComplaint("20.18.3")).toMatch(/^Node 20\.19 or newer is needed and this is 20\.18\.3: /);
    expect(setup.nodeComplaint("18.20.0")).toBeDefined();
    expect(["20.19.0", "22.1.0", "24.21.0"].map(setup.nodeComplaint)).toEqual([undefined, undefined, undefined]);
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
