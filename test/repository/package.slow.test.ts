import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { SourceMap, type SourceMapping } from "node:module";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ordinaryProject, ordinaryWords, writeFiles } from "../support/project.ts";
import { runExamples } from "./readme-examples.ts";

// Tests the package as a user receives it: packed, and installed in an empty folder.

const root = fileURLToPath(new URL("../..", import.meta.url));
const tsc = join(root, "node_modules/@typescript/native/bin/tsc");
const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  readonly version: string;
  readonly exports: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly dependencies: Readonly<Record<string, string>>;
};
const entries = Object.keys(manifest.exports).filter((name) => name !== "./package.json");
const specifier = (name: string): string => `quorate${name.slice(1)}`;
const consumer = mkdtempSync(join(tmpdir(), "quorate-consumer-"));
let packed: readonly string[] = [];

function run(command: string, args: readonly string[], cwd: string): string {
  const shell = process.platform === "win32" && command === "npm";
  const { status, stdout, stderr, error } = spawnSync(command, args, { cwd, encoding: "utf8", shell });
  if (status !== 0)
    throw new Error(`${command} ${args.join(" ")} ended with ${status}: ${error?.message ?? ""}${stdout}${stderr}`);
  return stdout;
}

beforeAll(() => {
  const listed = run("npm", ["pack", "--json", "--ignore-scripts", "--pack-destination", consumer], root);
  const [{ filename, files }] = JSON.parse(listed) as [
    { filename: string; files: readonly { readonly path: string }[] },
  ];
  packed = files.map(({ path }) => path);
  writeFileSync(join(consumer, "package.json"), `{ "name": "consumer", "private": true, "type": "module" }`);
  run("npm", ["install", `./${filename}`, "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund"], consumer);
});

afterAll(() => rmSync(consumer, { recursive: true }));

/** Compiles a file that imports these entries, with strict compiler options. */
function compileConsumer(names: readonly string[], types: readonly string[]): string {
  const lines = names.map((name, index) => `import * as entry${index} from "${specifier(name)}";`);
  const used = names.map((_name, index) => `entry${index}`).join(", ");
  writeFileSync(
    join(consumer, "consumer.ts"),
    `${lines.join("\n")}\nexport const used: readonly object[] = [${used}];\n`,
  );
  const options = {
    target: "es2023",
    lib: ["es2023"],
    module: "nodenext",
    strict: true,
    exactOptionalPropertyTypes: true,
    skipLibCheck: false,
    noEmit: true,
    types,
    typeRoots: [join(root, "node_modules/@types")],
  };
  writeFileSync(join(consumer, "tsconfig.json"), JSON.stringify({ compilerOptions: options, files: ["consumer.ts"] }));
  return run(process.execPath, [tsc, "-p", "."], consumer);
}

describe("the packed package", () => {
  it("contains the licence and the build, but no tests or build metadata", () => {
    expect(packed).toEqual(
      expect.arrayContaining(["LICENSE", "README.md", "CHANGELOG.md", "SECURITY.md", "package.json"]),
    );
    // The manual links to the methods of the benchmarks, the mutants and the chaos runs.
    expect(
      packed.filter((path) => /\.test|\.stamp|tsbuildinfo|tsconfig.*json|^(test|scripts|bench)\//.test(path)),
    ).toEqual(["bench/README.md", "scripts/mutate/README.md", "test/chaos/README.md"]);
    for (const path of entries.flatMap((name) => Object.values(manifest.exports[name]!)))
      expect(packed).toContain(path.slice("./".length));
  });

  it("has every file that its pages link to", () => {
    const targets = packed
      .filter((path) => path.endsWith(".md"))
      .flatMap((page) =>
        [...readFileSync(join(root, page), "utf8").matchAll(/\]\((?!https?:)([^)#]+)[^)]*\)/g)].map(([, to]) =>
          posix.join(posix.dirname(page), to!),
        ),
      );
    expect(targets).toContain("docs/store/testing.md");
    expect(targets.filter((target) => !packed.includes(target))).toEqual([]);
  });

  it("has readable code: Raft keeps its names and lines, and has a source map", () => {
    const codes = packed.filter((path) => path.endsWith(".js")).map((path) => readFileSync(join(root, path), "utf8"));
    const raft = codes.find((code) => code.includes("// src/service/consensus/raft/replication.ts"));
    expect(raft).toMatch(/^const commitByCounting = \(.*\) => \{$/m);
    expect(raft).toContain("//# sourceMappingURL=");
  });

  it("has every source that a source map names", () => {
    const maps = packed.filter((path) => path.endsWith(".map"));
    const sources = maps.flatMap((path) => {
      const map = JSON.parse(readFileSync(join(root, path), "utf8")) as { readonly sources: readonly string[] };
      return map.sources.map((source) => posix.join(posix.dirname(path), source));
    });
    expect(sources).toContain("src/service/client/kv/key-value-client.ts");
    expect(sources.filter((source) => !packed.includes(source))).toEqual([]);
  });

  it("maps a declaration to its source", () => {
    const path = join(consumer, "node_modules/quorate/dist/entries/testing.d.ts");
    const lines = readFileSync(path, "utf8").split("\n");
    const line = lines.findIndex((text) => text.includes("function assertHolds"));
    const map = new SourceMap(JSON.parse(readFileSync(`${path}.map`, "utf8")));
    const { originalSource, originalLine } = map.findEntry(line, lines[line]!.indexOf("assertHolds")) as SourceMapping;
    expect(readFileSync(join(path, "..", originalSource), "utf8").split("\n")[originalLine]).toContain(
      "function assertHolds(",
    );
  });

  it("maps a client's stack trace to the source line", () => {
    const script = `import { KeyValueClient } from "quorate/client";
      await KeyValueClient.open({ cluster: "none.json" }).catch(({ stack }) => console.log(stack));`;
    const stack = run(process.execPath, ["--enable-source-maps", "--input-type=module", "-e", script], consumer);
    const [, path, line] = /at readClusterFile \((.*):(\d+):\d+\)/.exec(stack) ?? [];
    expect(readFileSync(path!, "utf8").split("\n")[Number(line) - 1]).toContain("JsonFields.of(file)");
  });

  it("runs the examples of the README", async () => {
    expect(await runExamples(process.execPath, consumer)).toMatch(
      /✔ Linearizability \(LIN\): no violation[\s\S]*bob has 30/,
    );
  });

  it.each(entries)("%s can be imported", (name) => {
    run(process.execPath, ["--input-type=module", "-e", `await import("${specifier(name)}")`], consumer);
  });

  it("the package can be loaded with require(), since it has no top-level await", () => {
    run(
      process.execPath,
      ["--input-type=commonjs", "-e", `for (const name of ${JSON.stringify(entries.map(specifier))}) require(name);`],
      consumer,
    );
  });

  it("require and import load the same copy of the package", () => {
    const script = 'import("quorate").then(({ encode }) => console.log(String(encode === require("quorate").encode)))';
    expect(run(process.execPath, ["--input-type=commonjs", "-e", script], consumer)).toBe("true\n");
  });

  it("runs a cluster under a loader that cannot require ES modules", () => {
    const script = `for (const name of ${JSON.stringify(entries.map(specifier))}) require(name);
      require("quorate/testing").testCluster().then(async (cluster) => {
        await cluster.client.put("a", "1");
        console.log(require.resolve("quorate"));
        await cluster.close();
      });`;
    const flags = ["--no-experimental-require-module", "--input-type=commonjs"];
    expect(run(process.execPath, [...flags, "-e", script], consumer)).toContain("quorate.cjs");
  });

  it("loads a TypeScript project without tsx and without install scripts", () => {
    writeFiles(join(consumer, "project"), ordinaryProject);
    const command = join(consumer, "node_modules", "quorate", "bin", "quorate.mjs");
    expect(run(process.execPath, [command, "lab", "project/mine.ts"], consumer)).toContain(ordinaryWords);
  });

  it("writes the studio as a static site, with every module that its modules import", () => {
    const command = join(consumer, "node_modules", "quorate", "bin", "quorate.mjs");
    const printed = run(process.execPath, [command, "studio", "--out", "site", "--json"], consumer);
    const { files } = JSON.parse(printed) as { readonly files: readonly string[] };
    const imported = files.flatMap((name) =>
      [...readFileSync(join(consumer, "site", name), "utf8").matchAll(/(?:import\(?|from)["`](\.[\w./-]+\.js)/g)].map(
        ([, path]) => posix.join(posix.dirname(name), path!),
      ),
    );
    expect(imported.length).toBeGreaterThan(0);
    expect(files).toEqual(expect.arrayContaining(imported));
  });

  it("compiles without Node's types, except for the entries that use sockets", () => {
    const withHost = ["./node", "./client", "./testing"];
    compileConsumer(
      entries.filter((name) => !withHost.includes(name)),
      [],
    );
    compileConsumer(entries, ["node"]);
  });

  it("the consumer check fails for a wrong import", () => {
    expect(() => compileConsumer(["./no-such-room"], [])).toThrow("TS2307");
  });

  it("the packaged quorate command runs", () => {
    const command = join(consumer, "node_modules", "quorate", "bin", "quorate.mjs");
    expect(run(process.execPath, [command, "--version"], consumer)).toContain(manifest.version);
    expect(readdirSync(join(consumer, "node_modules", ".bin")).some((name) => name.startsWith("quorate"))).toBe(true);
  });

  it("installs only dependencies with documented licences, and no install script except esbuild's", () => {
    const lock = JSON.parse(readFileSync(join(consumer, "package-lock.json"), "utf8")) as {
      readonly packages: Readonly<
        Record<string, { readonly version: string; readonly license?: string; readonly hasInstallScript?: boolean }>
      >;
    };
    const installed = Object.entries(lock.packages).filter(([path]) => path !== "" && path !== "node_modules/quorate");
    const page = readFileSync(join(root, "docs", "reference", "platforms.md"), "utf8");
    expect(installed.length).toBeGreaterThanOrEqual(Object.keys(manifest.dependencies).length);
    for (const [path, { version, license, hasInstallScript }] of installed) {
      const name = path.slice("node_modules/".length);
      if (name in manifest.dependencies) expect(page).toContain(`| ${name} | ${version} | ${license} |`);
      else expect(`${name} ${license}`).toMatch(/^@esbuild\/\S+ MIT$/);
      expect(hasInstallScript ?? false).toBe(name === "esbuild");
    }
  });
});

describe("the lock file", () => {
  interface Locked {
    readonly dependencies?: Readonly<Record<string, string>>;
    readonly optionalDependencies?: Readonly<Record<string, string>>;
  }
  const { packages } = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8")) as {
    readonly packages: Readonly<Record<string, Locked>>;
  };

  /** Whether the lock file has `name` where Node would resolve it from the package at `from`. */
  function isLocked(from: string, name: string): boolean {
    if (`${from === "" ? "" : `${from}/`}node_modules/${name}` in packages) return true;
    if (from === "") return false;
    return isLocked(from.slice(0, Math.max(from.lastIndexOf("/node_modules/"), 0)), name);
  }

  it("the lock file lists the optional packages of every platform, as npm ci requires", () => {
    const missing = Object.entries(packages).flatMap(([path, { dependencies, optionalDependencies }]) =>
      Object.keys({ ...dependencies, ...optionalDependencies }).filter((name) => !isLocked(path, name)),
    );
    expect(missing).toEqual([]);
    expect(isLocked("", "no-such-package")).toBe(false);
  });
});
