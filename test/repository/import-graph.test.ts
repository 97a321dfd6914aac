import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import { isPure } from "../../scripts/test/test-files.mjs";
import { importsOf } from "./import-graph.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  readonly exports: Readonly<Record<string, { readonly default: string }>>;
  readonly dependencies: Readonly<Record<string, string>>;
};
/** These entries use sockets, real or simulated. */
const withHost = ["./node", "./client", "./testing", "./programs"];
const entries = Object.entries(manifest.exports)
  .filter(([name]) => name !== "./package.json")
  .map(([name, target]) => [name, target.default] as const);
const pure = entries.filter(([name]) => !withHost.includes(name));

/** The source of a built entry. */
const sourceOf = (path: string): string => join(root, path.replace("./dist/", "src/").replace(/\.js$/, ".ts"));

describe("the import graph of the built package", () => {
  it.each(pure)("%s reaches no package and no node: module", (_name, path) => {
    const { foreign, files } = importsOf(join(root, path));
    expect([...foreign]).toEqual([]);
    expect(files.size).toBeGreaterThan(0);
  });

  it.each(pure)("%s reaches no folder that uses host APIs", (_name, path) => {
    const sources = [...importsOf(sourceOf(path)).files].map((file) => relative(root, file).replaceAll(sep, "/"));
    expect(sources.filter((source) => !isPure(source))).toEqual([]);
  });

  it("quorate/node imports only the packages for certificates and protobuf, the former lazily and from one file", () => {
    const { foreign, files } = importsOf(join(root, manifest.exports["./node"]!.default));
    expect([...foreign].filter((name) => !name.startsWith("node:")).sort()).toEqual([
      "@peculiar/x509",
      "long",
      "protobufjs/light.js",
      "reflect-metadata",
    ]);
    const importers = [...files].filter((file) => /@peculiar\/x509|reflect-metadata/.test(readFileSync(file, "utf8")));
    expect(importers.map((file) => relative(root, file))).toEqual([join("dist", "chunks", "issue-certificates.js")]);
    expect(readFileSync(importers[0]!, "utf8")).not.toMatch(/^import .*(@peculiar|reflect-metadata)/m);
  });

  it("loading quorate/node does not load protobuf", () => {
    const entry = JSON.stringify(pathToFileURL(join(root, manifest.exports["./node"]!.default)).href);
    const loaded = `Object.keys((await import("node:module")).createRequire(${entry}).cache).some((file) => /protobufjs/.test(file))`;
    const script = `await import(${entry}); console.log(${loaded}); await import("protobufjs/light.js"); console.log(${loaded});`;
    const output = execFileSync(process.execPath, ["--input-type=module", "-e", script], {
      cwd: root,
      encoding: "utf8",
    });
    expect(output).toMatch(/false.*true/s);
  });

  it("quorate/client reaches neither the server nor the lab", () => {
    const maps = [...importsOf(join(root, manifest.exports["./client"]!.default)).files].map((file) => `${file}.map`);
    const sources = maps.filter(existsSync).flatMap((map): string[] => JSON.parse(readFileSync(map, "utf8")).sources);
    expect(sources).toContain("../../src/service/client/kv/key-value-client.ts");
    const unwanted =
      /src\/(course|tools|service\/server|cli)\/|\.scenario\.ts|replica-server|write-ahead-log|raft\/replication/;
    expect(sources.filter((source) => unwanted.test(source))).toEqual([]);
  });

  it("the command reaches no package that is not a dependency", () => {
    const { foreign } = importsOf(join(root, "dist", "cli", "main.js"));
    const packages = [...foreign].filter((name) => !name.startsWith("node:"));
    expect(packages).toContain("commander");
    const packageOf = (name: string): string => name.split("/", name.startsWith("@") ? 2 : 1).join("/");
    expect(packages.filter((name) => !(packageOf(name) in manifest.dependencies))).toEqual([]);
  });

  it("the root entry only re-exports names of other entries, apart from `protocols`", async () => {
    const names = async (path: string): Promise<string[]> => Object.keys((await import(join(root, path))) as object);
    const others = await Promise.all(
      ["model", "check", "simulate", "explore", "machines", "scenarios", "trace"].map((entry) =>
        names(`dist/entries/${entry}.js`),
      ),
    );
    const rootNames = await names("dist/entries/quorate.js");
    expect(rootNames.filter((name) => !others.flat().includes(name))).toEqual(["protocols"]);
  });
});
