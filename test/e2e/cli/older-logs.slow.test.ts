// The first start on a directory without the compiler's mark. `before` is what a replica of 0.6.0 computes.
import { once } from "node:events";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { connect } from "../../../src/entries/client.ts";
import { type Files, writeFiles } from "../../support/project.ts";
import { type Finished, quorate, scratchFolder, startQuorate } from "./command.ts";
import { contentOf } from "./folder-content.ts";

const scratch = scratchFolder();
afterAll(() => rmSync(scratch, { recursive: true }));
let projects = 0;

const tsconfig = (compilerOptions: object): Files => ({ "tsconfig.json": JSON.stringify({ compilerOptions }) });

const configuration = JSON.stringify({
  format: 1,
  cluster: "shop",
  member: 0,
  directory: "data",
  machine: "machine.ts",
  members: [{ id: 0, peer: "127.0.0.1:0", client: "127.0.0.1:0" }],
  security: { kind: "open" },
});

/** A project whose machine.ts prints the `result` of main.ts. It exports no state machine, so a start ends early. */
const olderProject = (files: Files): string => {
  const folder = join(scratch, `${++projects}`);
  writeFiles(folder, {
    "config.json": configuration,
    "data/replica.json": '{ "format": 2, "cluster": "shop", "member": 0, "directory": "d" }',
    "machine.ts": 'import { result } from "./main.ts"; console.log("<" + result + ">");',
    "list.ts": "export const result: string[] = [];",
    ...files,
  });
  return folder;
};

const serve = (cwd: string, options = ""): Finished =>
  quorate(["serve", "--config", "config.json"], { cwd, env: { NODE_OPTIONS: options } });

const expectToPass = ({ stdout, stderr }: Finished, result: string): void => {
  expect(stderr).toContain("exports no state machine");
  expect(stdout).toBe(`<${result}>\n`);
};

const plugin = (name: string): string =>
  `import { result } from "./list.ts"; export const ${name} = result.push("${name}");`;
const exportingList = 'export { result } from "./list.ts";';

const unusedImport = `import { a } from "./a.ts"; ${exportingList}`;
const reordered = `import { a } from "./a"; import { b } from "./b.ts"; import { Module } from "quorate";
export const sum = a + b; ${exportingList}`;
const decorated =
  "const d = () => {}; class S { owner?: 1; n = 0; @d m() {} }\nexport const result = Object.keys(new S());";
const mode = 'try { Object.freeze({ a: 1 }).a = 2; exports.result = "sloppy"; } catch { exports.result = "strict"; }';
const shadowing = (name: string): string =>
  `new Map(); const f = () => { class ${name} {} return ${name}.name; };\nexport const result = f();`;

interface Difference {
  readonly files: Files;
  readonly nodeOptions?: string;
  readonly before: string;
  readonly message: string;
  /** The files after the edit that the message names. */
  readonly edited: Files;
}

const differences: { readonly [name: string]: Difference } = {
  "class fields under an older target": {
    files: {
      "main.ts": "class State { owner?: string }\nexport const result = Object.keys(new State());",
      ...tsconfig({ target: "es2020" }),
    },
    before: "owner",
    message: 'main.ts has class fields: set "useDefineForClassFields": true',
    edited: tsconfig({ target: "es2020", useDefineForClassFields: true }),
  },
  "class fields beside legacy decorators": {
    files: { "main.ts": decorated, ...tsconfig({ target: "es2021", experimentalDecorators: true }) },
    before: "owner,n",
    message: 'main.ts has class fields: set "useDefineForClassFields": true',
    edited: tsconfig({ target: "es2021", experimentalDecorators: true, useDefineForClassFields: true }),
  },
  "an unused import with an effect": {
    files: { "main.ts": unusedImport, "a.ts": plugin("a") },
    before: "a",
    message: 'main.ts ran unused imports too, or had another order: begin it with `import "./a.ts";`.',
    edited: { "main.ts": `import "./a.ts"; ${unusedImport}` },
  },
  "imports that ran in another order": {
    files: { "main.ts": reordered, "a.ts": plugin("a"), "b.ts": plugin("b") },
    before: "b,a",
    message: 'main.ts ran unused imports too, or had another order: begin it with `import "./b.ts"; import "./a";`.',
    edited: { "main.ts": `import "./b.ts"; import "./a"; ${reordered}` },
  },
  "an unused import that only tsconfig.json keeps": {
    files: {
      "main.ts": `import { a } from "./a"; ${exportingList}`,
      "a.ts": plugin("a"),
      ...tsconfig({ verbatimModuleSyntax: true }),
    },
    before: "",
    message: 'main.ts did not run its unused import of "./a": delete it, or write `import type`.',
    edited: { "main.ts": `import type { a } from "./a"; ${exportingList}` },
  },
  "an alias that hides a package": {
    files: {
      "main.ts": 'export { result } from "fees";',
      "own.ts": 'export const result = "alias";',
      "node_modules/fees/index.js": 'exports.result = "package";',
      ...tsconfig({ paths: { fees: ["./own.ts"] } }),
    },
    before: "package",
    message: 'own.ts: remove that alias ("paths" or "baseUrl") from its tsconfig.json.',
    edited: tsconfig({ paths: {} }),
  },
  "CommonJS that tsconfig.json makes strict": {
    files: { "main.ts": mode, ...tsconfig({ strict: true }) },
    before: "sloppy",
    message: 'main.ts did not run in strict mode: set "alwaysStrict": false',
    edited: tsconfig({ strict: true, alwaysStrict: false }),
  },
  "a file that only a command requires": {
    files: {
      "main.ts": 'export const later = () => require("./later"); export const result = 1;',
      "later.ts": "export class State { owner?: string }",
      ...tsconfig({ target: "es2020" }),
    },
    before: "1",
    message: "later.ts has class fields",
    edited: tsconfig({ target: "es2020", useDefineForClassFields: true }),
  },
  "a file that fails without its unused import": {
    files: {
      "main.ts": 'import { a } from "./a.ts"; export const result = fee();',
      "a.ts": "export const a = (globalThis.fee = () => 3);",
    },
    before: "3",
    message: 'begin it with `import "./a.ts";`.',
    edited: { "main.ts": 'import "./a.ts"; import { a } from "./a.ts"; export const result = fee();' },
  },
  "CommonJS under --no-strip-types": {
    files: { "main.ts": mode },
    nodeOptions: "--no-strip-types",
    before: "strict",
    message: 'main.ts ran in strict mode: begin it with `"use strict";`.',
    edited: { "main.ts": `"use strict"; ${mode}` },
  },
  "a shadowing class under --no-strip-types": {
    files: { "main.ts": shadowing("Map") },
    nodeOptions: "--no-strip-types",
    before: "Map2",
    message: "main.ts has a class Map that shadows a name: rename it to Map2.",
    edited: { "main.ts": shadowing("Map2") },
  },
};

describe("a replica refuses an older directory, and names an edit that keeps the old behaviour", () => {
  it.each(Object.entries(differences))("for %s", (_, { files, nodeOptions, before, message, edited }) => {
    const folder = olderProject(files);
    const content = contentOf(folder);
    const refusal = serve(folder, nodeOptions);
    expect(refusal.stderr).toContain(message);
    expect([refusal.status, contentOf(folder)]).toEqual([64, content]);
    writeFiles(folder, edited);
    expectToPass(serve(folder, nodeOptions), before);
  });
});

describe("a replica accepts an older directory", () => {
  it.each([false, true])("if the unused imports have no effect, with verbatimModuleSyntax %s", (isVerbatim) => {
    const type = isVerbatim ? "type " : "";
    const folder = olderProject({
      "main.ts": `import { ${type}StateMachine } from "quorate"; import { ${type}Stats } from "node:fs";
import { ${type}Order } from "./types.ts"; import { ${type}Limit } from "./limits.ts"; import { ${type}Pure } from "pure";
import { ${type}Plugin } from "./a.ts"; import "./user.ts";
class Shop { fee = 3; } ${exportingList} export const shop = new Shop();`,
      "types.ts": "export interface Order { id: number }",
      "limits.ts":
        "export type Limit = 1; export const limits = new Map([[1, 2]]); export class Failure extends Error {}",
      "a.ts": `export type Plugin = 1; ${plugin("a")}`,
      "user.ts": 'import { a } from "./a.ts"; export const get = () => a;',
      "node_modules/pure/package.json": '{ "sideEffects": false }',
      "node_modules/pure/index.js": "exports.a = 1;",
      ...tsconfig({ target: "es2022", strict: true, verbatimModuleSyntax: isVerbatim }),
    });
    expectToPass(serve(folder), "a");
  });

  it("if an unused import never ran, because of --no-strip-types", () => {
    const folder = olderProject({ "main.ts": unusedImport, "a.ts": plugin("a") });
    expectToPass(serve(folder, "--no-strip-types"), "");
  });
});

describe("a state machine with a field that its subclass declares again", () => {
  const machine = `class Rules { fee = 3; }
class ShopRules extends Rules { fee!: number; }
export const machine = { name: "fees", version: 1, init: () => ({ sum: 0 }), query: () => null,
  apply: (state: { sum: number }) => (state.sum += new ShopRules().fee ?? 1) };`;
  const shape = { name: "fees", version: 1, init: () => ({}), apply: () => 0, query: () => null };
  const assigning = tsconfig({ target: "es2021" });
  const defining = tsconfig({ target: "es2021", useDefineForClassFields: true });
  const identityFile = (folder: string): string => join(folder, "data", "replica-0", "replica.json");
  const identityIn = (folder: string) => JSON.parse(readFileSync(identityFile(folder), "utf8"));

  /** Starts a cluster, and returns the sum of the fees after one more command. */
  const nextSum = async (folder: string): Promise<unknown> => {
    const data = join(folder, "data");
    const own = ["--machine", join(folder, "machine.ts")];
    const { child, finished } = startQuorate(["up", "--replicas", "1", "--data", data, ...own, "--json"]);
    try {
      await Promise.race([once(child.stdout!, "data"), finished.then(({ stderr }) => Promise.reject(stderr))]);
      await using client = await connect(shape, { cluster: join(data, "cluster.json") });
      return await client.execute(1);
    } finally {
      child.kill("SIGINT");
      await finished;
    }
  };

  it("runs as in the simulator in a new directory, which then needs the feature", async () => {
    const folder = join(scratch, "new");
    writeFiles(folder, { "machine.ts": machine, ...assigning });
    expect([await nextSum(folder), await nextSum(folder)]).toEqual([3, 6]);
    expect(identityIn(folder).features).toContain("one compiler");
  });

  it("is compared only until a start has marked its older directory", async () => {
    const folder = join(scratch, "older");
    writeFiles(folder, { "machine.ts": machine, ...defining });
    expect(await nextSum(folder)).toBe(1);
    writeFileSync(identityFile(folder), JSON.stringify({ ...identityIn(folder), hasOneCompiler: undefined }));
    writeFiles(folder, assigning);
    await expect(nextSum(folder)).rejects.toContain("machine.ts has class fields");
    writeFiles(folder, defining);
    expect(await nextSum(folder)).toBe(2);
    expect(identityIn(folder).features).not.toContain("one compiler");
    writeFiles(folder, assigning);
    // The whole log replays with the fee of today's program.
    expect(await nextSum(folder)).toBe(9);
  });
});
