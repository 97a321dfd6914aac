// A start on a directory that another compiler has used last. `before` is what a replica of 0.6.0 computes.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { connect } from "../../../src/entries/client.ts";
import { replicatedService } from "../../../src/entries/machines.ts";
import { serve as embed } from "../../../src/entries/node.ts";
import { previousRelease, unpack } from "../../released/release.ts";
import { type Files, writeFiles } from "../../support/project.ts";
import { command, type Finished, quorate, scratchFolder } from "./command.ts";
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

const shape = { name: "fees", version: 1, init: () => ({}), apply: () => 0, query: () => null };

/** An embedded replica compares nothing, so it leaves its directory as an older release would. */
const runEmbedded = async (config: string): Promise<void> => {
  const replica = await embed(replicatedService(shape), { config, onEvent: () => undefined });
  await replica.close();
};

const template = join(scratch, "template");
beforeAll(async () => {
  writeFiles(template, { "config.json": configuration });
  await runEmbedded(join(template, "config.json"));
  // These files are large, and only hold free space.
  rmSync(join(template, "data", "reserve"), { recursive: true, force: true });
});

/** A project whose machine.ts prints the `result` of main.ts. It exports no state machine, so a start ends early. */
const olderProject = (files: Files): string => {
  const folder = join(scratch, `${++projects}`);
  cpSync(template, folder, { recursive: true });
  writeFiles(folder, {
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
const cycleEntry = `import { Order } from "./orders.ts"; import { feeOf } from "./fees.ts";
export const result = feeOf();`;
const decorated =
  "const d = () => {}; class S { owner?: 1; n = 0; @d m() {} }\nexport const result = Object.keys(new S());";
const mode = 'try { Object.freeze({ a: 1 }).a = 2; exports.result = "sloppy"; } catch { exports.result = "strict"; }';
const shadowing = (name: string): string =>
  `new Map(); const f = () => { class ${name} {} return ${name}.name; };\nexport const result = f();`;

const fields = "export class State { owner?: string }";
const withView = (path: string): string => `import { State } from "${path}"; class Own { owner?: string }
export const result = [new Own(), new State()].map((one) => Object.keys(one).length);`;

interface Difference {
  readonly files: Files;
  readonly nodeOptions?: string;
  readonly before: string;
  readonly message: string;
  /** The files after the edit that the message names. */
  readonly edited: Files;
}

/** `main` can load rules/later.ts in a command, and no literal import shows that. */
const hiddenLoad = (main: string, files: Files = {}): Difference => ({
  files: {
    "main.ts": `${main}\nexport const result = 1;`,
    "rules/later.ts": fields,
    ...files,
    ...tsconfig({ target: "es2020" }),
  },
  before: "1",
  message: "later.ts has class fields",
  edited: tsconfig({ target: "es2020", useDefineForClassFields: true }),
});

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
  "class fields beside a .tsx file, which has always obeyed tsconfig.json": {
    files: { "main.ts": withView("./view.tsx"), "view.tsx": fields, ...tsconfig({ target: "es2020" }) },
    before: "1,0",
    message: "view.tsx to a folder with a copy of the tsconfig.json that applies to each today",
    edited: {
      "main.ts": withView("./web/view.tsx"),
      "web/view.tsx": fields,
      "web/tsconfig.json": tsconfig({ target: "es2020" })["tsconfig.json"]!,
      ...tsconfig({ target: "es2020", useDefineForClassFields: true }),
    },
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
  "an unused import that decided where a cycle begins": {
    files: {
      "main.ts": cycleEntry,
      "orders.ts": 'import { fee } from "./fees.ts"; export type Order = 1; export const defaults = { fee };',
      "fees.ts": 'import { defaults } from "./orders.ts"; export var fee = 3; export const feeOf = () => defaults.fee;',
    },
    before: "3",
    message: 'begin it with `import "./orders.ts"; import "./fees.ts";`.',
    edited: { "main.ts": `import "./orders.ts"; import "./fees.ts"; ${cycleEntry}` },
  },
  "a cycle that is read only by typeof": {
    files: {
      "main.ts": cycleEntry,
      "orders.ts": 'import { fee } from "./fees.ts"; export type Order = 1; export const kind = typeof fee;',
      "fees.ts": 'import { kind } from "./orders.ts"; export var fee = 3; export const feeOf = () => kind;',
    },
    before: "number",
    message: 'begin it with `import "./orders.ts"; import "./fees.ts";`.',
    edited: { "main.ts": `import "./orders.ts"; import "./fees.ts"; ${cycleEntry}` },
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
      "later.ts": fields,
      ...tsconfig({ target: "es2020" }),
    },
    before: "1",
    message: "later.ts has class fields",
    edited: tsconfig({ target: "es2020", useDefineForClassFields: true }),
  },
  "a file that a command requires by a computed path": hiddenLoad(
    'export const later = (name: string) => require("./rules/" + name);',
  ),
  "a file that a command loads with a require of another name": hiddenLoad(
    `import { createRequire } from "node:module"; const load = createRequire(import.meta.url);
export const later = () => load("./rules/later.ts");`,
  ),
  "a file that a package loads for a command": hiddenLoad('export { load } from "loader";', {
    "node_modules/loader/index.js": 'exports.load = (path) => require("./inner.js")(path);',
    "node_modules/loader/inner.js": "module.exports = (path) => require(path);",
  }),
  "a file of another package that a command requires by a computed path": hiddenLoad("", {
    "config.json": configuration.replace("machine.ts", "app/machine.ts"),
    "app/package.json": "{}",
    "app/machine.ts": 'export const later = (name: string) => require("../rules/" + name); console.log("<1>");',
  }),
  "an unused import whose effect is annotated as pure": {
    files: { "main.ts": unusedImport, "a.ts": plugin("a").replace("= result", "= /* @__PURE__ */ result") },
    before: "a",
    message: 'begin it with `import "./a.ts";`.',
    edited: { "main.ts": `import "./a.ts"; ${unusedImport}` },
  },
  "an unused import of a package that claims to have no effects": {
    files: {
      "main.ts": 'import { a } from "fees"; export const result = globalThis.fee;',
      "node_modules/fees/package.json": '{ "sideEffects": false }',
      "node_modules/fees/index.js": "exports.a = globalThis.fee = 3;",
    },
    before: "3",
    message: 'begin it with `import "fees";`.',
    edited: { "main.ts": 'import "fees"; export const result = globalThis.fee;' },
  },
  "a project that is too large to compare": {
    files: {
      "main.ts": "export const later = (name: string) => require(name); export const result = 1;",
      ...Object.fromEntries(Array.from({ length: 1_000 }, (_, number) => [`web/${number}.ts`, ""])),
    },
    before: "1",
    message: "main.ts can load any file, and the project has more than 1000 TypeScript files",
    edited: { "main.ts": 'export const later = () => require("./web/7.ts"); export const result = 1;' },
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
import { ${type}Order } from "./types.ts"; import { ${type}Limit } from "./limits.ts";
import { ${type}Plugin } from "./a.ts"; import "./user.ts";
class Shop { fee = 3; } ${exportingList} export const shop = new Shop();`,
      "types.ts": "export interface Order { id: number } export enum Kind { Small }",
      "limits.ts":
        "export type Limit = 1; export const limits = new Map([[1, 2]]); export class Failure extends Error {}",
      "a.ts": `export type Plugin = 1; ${plugin("a")}`,
      "user.ts": 'import { a } from "./a.ts"; export const get = () => a;',
      ...tsconfig({ target: "es2022", strict: true, verbatimModuleSyntax: isVerbatim }),
    });
    expectToPass(serve(folder), "a");
  });

  it("if only files differ that its state machine can't load", () => {
    const folder = olderProject({
      "main.ts": `import { umd } from "umd"; // We require(nothing).
export const result = umd ?? "orders require an id"; export const later = () => require("./list.ts");`,
      "node_modules/umd/index.js": 'exports.umd = typeof require === "function" && require("node:path").posix.sep;',
      "web/page.ts": fields,
      ...tsconfig({ target: "es2020" }),
    });
    expectToPass(serve(folder), "/");
  });

  it("if its state machine can load any file, and none differs", () => {
    const folder = olderProject({
      "main.ts": "export const later = (name: string) => require(name); export const result = 1;",
      "web/page.ts": fields,
      "web/broken.ts": "class {",
      ...tsconfig({ target: "es2022" }),
    });
    expectToPass(serve(folder), "1");
  });

  it("if an unused import never ran, because of --no-strip-types", () => {
    const folder = olderProject({ "main.ts": unusedImport, "a.ts": plugin("a") });
    expectToPass(serve(folder, "--no-strip-types"), "");
  });
});

/** With these members, every replica executes the commands, and replays them at each start. */
const members = `name: "fees", version: 1, query: () => null,
  parts: { part: () => ({ result: null, next: null }), join: () => null }`;

const identityIn = (folder: string) =>
  JSON.parse(readFileSync(join(folder, "data", "replica-0", "replica.json"), "utf8"));

/** Starts a cluster, and returns the answer to one more command. Rejects with the exit code and stderr. */
const nextSum = async (folder: string, main = command, whileUp = (): unknown => null): Promise<unknown> => {
  const data = join(folder, "data");
  const own = ["--machine", join(folder, "machine.ts")];
  const child = spawn(process.execPath, [main, "up", "--replicas", "1", "--data", data, ...own, "--json"]);
  const finished = Promise.all([once(child, "close"), text(child.stderr)]);
  try {
    const failed = finished.then(([[status], stderr]) => Promise.reject({ status, stderr }));
    await Promise.race([once(child.stdout, "data"), failed]);
    await using client = await connect(shape, { cluster: join(data, "cluster.json") });
    const sum = await client.execute(1);
    whileUp();
    return sum;
  } finally {
    child.kill("SIGINT");
    await finished;
  }
};

let previous: string;
beforeAll(() => {
  const build = unpack(previousRelease, "build", join(scratch, "build"));
  symlinkSync(fileURLToPath(new URL("../../../node_modules", import.meta.url)), join(build, "node_modules"));
  previous = join(build, "dist", "cli", "main.js");
});

describe("a state machine with a field that its subclass declares again", () => {
  const machine = `class Rules { fee = 3; }
class ShopRules extends Rules { fee!: number; }
export const machine = { ${members}, init: () => ({ sum: 0 }),
  apply: (state: { sum: number }) => (state.sum += new ShopRules().fee ?? 1) };`;
  const assigning = tsconfig({ target: "es2021" });
  const defining = tsconfig({ target: "es2021", useDefineForClassFields: true });

  it("runs as in the simulator in a new directory, which then needs the feature", async () => {
    const folder = join(scratch, "new");
    writeFiles(folder, { "machine.ts": machine, ...assigning });
    expect([await nextSum(folder), await nextSum(folder)]).toEqual([3, 6]);
    expect(identityIn(folder).features).toContain("one compiler");
  });

  it("needs the feature in a restored directory too", async () => {
    const folder = join(scratch, "restored");
    const data = ["--data", join(folder, "data")];
    const snapshot = join(folder, "snapshot");
    writeFiles(folder, { "machine.ts": machine, ...assigning });
    await nextSum(folder, command, () => quorate(["snapshot", "save", snapshot, ...data]));
    rmSync(join(folder, "data", "replica-0"), { recursive: true });
    expect(quorate(["snapshot", "restore", snapshot, ...data])).toMatchObject({ status: 0 });
    expect(await nextSum(folder)).toBe(6);
    expect(identityIn(folder).features).toContain("one compiler");
  });

  /** `quorate up` adds no advice to the replica's. */
  const refusal = {
    status: 64,
    stderr: expect.stringMatching(/^quorate: [^\n]*machine\.ts has class fields[^\n]*\n$/),
  };

  it("is compared only until a start has marked its older directory, and again after a return to 0.6.0", async () => {
    const folder = join(scratch, "older");
    writeFiles(folder, { "machine.ts": machine, ...assigning });
    expect(await nextSum(folder, previous)).toBe(1);
    await expect(nextSum(folder)).rejects.toEqual(refusal);
    writeFiles(folder, defining);
    expect(await nextSum(folder)).toBe(2);
    expect(identityIn(folder).features).not.toContain("one compiler");
    writeFiles(folder, assigning);
    // The whole log replays with the fee of today's program.
    expect(await nextSum(folder)).toBe(9);
    expect(await nextSum(folder, previous)).toBe(4);
    await expect(nextSum(folder)).rejects.toEqual(refusal);
  });

  it("is compared after an embedded replica has used its directory", async () => {
    const folder = join(scratch, "embedded");
    writeFiles(folder, { "machine.ts": machine, ...assigning });
    expect(await nextSum(folder)).toBe(3);
    await runEmbedded(join(folder, "data", "replica-0.json"));
    await expect(nextSum(folder)).rejects.toEqual(refusal);
  });
});

describe("a state machine whose init returns a constant", () => {
  const machineWith = (phase: string, isOpen: string): Files => ({
    "machine.ts": `const open = { name: "open" };
export const machine = { ${members}, init: () => ({ phase: ${phase}, sum: 0 }),
  apply: (state) => (${isOpen} ? ++state.sum : "closed") };`,
  });
  const comparing = machineWith("open", "state.phase === open");
  const refusal = expect.stringContaining("Your `init` returns constants, in state.phase, and");

  it("is refused on an older directory, also if it is embedded, until the edit is made", async () => {
    const folder = join(scratch, "constant");
    writeFiles(folder, comparing);
    expect(await nextSum(folder, previous)).toBe(1);
    const content = contentOf(join(folder, "data", "replica-0"));
    await expect(nextSum(folder)).rejects.toEqual({ status: 64, stderr: refusal });
    const recovery = quorate(["recover", "--config", join(folder, "data", "replica-0.json")]);
    expect(recovery).toMatchObject({ status: 64, stderr: refusal });
    const open = { name: "open" };
    const embedded = replicatedService({ ...shape, init: () => ({ phase: open }) });
    await expect(embed(embedded, { config: join(folder, "data", "replica-0.json") })).rejects.toMatchObject({
      message: refusal,
    });
    expect(contentOf(join(folder, "data", "replica-0"))).toEqual(content);
    writeFiles(folder, machineWith("Object.freeze(open)", "state.phase === open"));
    expect(await nextSum(folder)).toBe(2);
  });

  it("runs in a new directory, which then needs the feature", async () => {
    const folder = join(scratch, "new constant");
    writeFiles(folder, machineWith("open", 'state.phase.name === "open"'));
    expect([await nextSum(folder), await nextSum(folder)]).toEqual([1, 2]);
    expect(identityIn(folder).features).toContain("copied init");
  });
});

describe("an older directory of a state machine whose init", () => {
  const olderFolder = async (source: string): Promise<string> => {
    const folder = join(scratch, `${++projects}`);
    writeFiles(folder, { "machine.ts": source });
    expect(await nextSum(folder, previous)).toBe(1);
    return folder;
  };

  it("keeps a reference to the state that it creates replays as before", async () => {
    const folder = await olderFolder(`let items;
export const machine = { ${members}, init: () => ({ items: (items = []) }),
  apply: (state) => items.push(0) && state.items.length };`);
    expect(await nextSum(folder)).toBe(2);
  });

  it.each([
    [
      "counts its calls",
      `let id = 0; export const machine = { ${members}, init: () => ({ id: ++id }), apply: ({ id }) => id };`,
      "returns another state at each call",
    ],
    [
      "returns a constant on files",
      `import { withFiles } from "quorate/machines"; const empty = { sum: 0 };
const slicing = { view: (s) => ({ ...s }), slice: ({ sum }) => ({ chunk: { sum }, next: null }), restore: (_, c) => c };
export const machine = withFiles(() => ({ ${members}, init: () => empty, apply: (state) => ++state.sum,
  hash: ({ sum }) => sum, slicing, checkpointing: slicing }));`,
      "returns constants, in the state",
    ],
  ])("%s is refused", async (_, source, message) => {
    const refusal = { status: 64, stderr: expect.stringContaining(message) };
    await expect(nextSum(await olderFolder(source))).rejects.toEqual(refusal);
  });
});

it("of several exported state machines, only the default export runs", async () => {
  const folder = join(scratch, "several");
  const exported = (name: string, sum: number) =>
    `export const ${name} = { ${members}, init: () => ({}), apply: () => ${sum} };`;
  writeFiles(folder, { "machine.ts": exported("a", 1) + exported("b", 2) });
  await expect(nextSum(folder)).rejects.toMatchObject({
    stderr: expect.stringContaining("several state machines: a, b"),
  });
  writeFiles(folder, { "machine.ts": `${exported("a", 1)}${exported("b", 2)} export default b;` });
  expect(await nextSum(folder)).toBe(2);
});

describe("a tsconfig.json that extends a missing file", () => {
  const incomplete = '{ "extends": "@tsconfig/node16" }';
  const message = 'tsconfig.json extends "@tsconfig/node16", which is missing: install or copy that file';
  const plain = 'console.log("<1>"); export {};';
  const withFields = `${fields} console.log("<1>");`;

  /** A project in the folder `app`, without a data directory. */
  const app = (files: Files): string => {
    const folder = join(scratch, `${++projects}`, "app");
    writeFiles(folder, { "package.json": "{}", "config.json": configuration, ...files });
    return folder;
  };

  it.each<[string, Files, string]>([
    ["it belongs to the project", { "tsconfig.json": incomplete, "machine.ts": plain }, message],
    [
      "it lies above the project, and the code depends on it",
      { "../tsconfig.json": incomplete, "machine.ts": withFields },
      "add a tsconfig.json to that project",
    ],
    [
      "only a command requires a file that it applies to",
      { "machine.ts": 'export const later = () => require("./a/a");', "a/a.ts": "", "a/tsconfig.json": incomplete },
      message,
    ],
    [
      "a file that it applies to is loaded by a computed path",
      { "machine.ts": 'await import(["./a", "a.ts"].join("/"));', "a/a.ts": fields, "a/tsconfig.json": incomplete },
      message,
    ],
    [
      "the file is missing because of a cycle",
      { "tsconfig.json": '{ "extends": "./tsconfig.json" }', "machine.ts": plain },
      'extends "./tsconfig.json", which forms a cycle',
    ],
  ])("stops a replica if %s", (_, files, expected) => {
    expect(serve(app(files))).toEqual({ status: 64, stdout: "", stderr: expect.stringContaining(expected) });
  });

  it.each<[string, Files]>([
    ["it lies above the project, and no code depends on it", { "../tsconfig.json": incomplete, "machine.ts": plain }],
    ["a nearer one applies", { "../tsconfig.json": incomplete, "tsconfig.json": "{}", "machine.ts": withFields }],
    [
      "it belongs to an installed package",
      {
        "machine.ts": 'import "a/a.ts";',
        "node_modules/a/a.ts": withFields,
        "node_modules/a/tsconfig.json": incomplete,
      },
    ],
  ])("does not stop a replica if %s", (_, files) => expectToPass(serve(app(files)), "1"));

  it("stops the simulator if the code depends on it, but not a teacher's exercise", () => {
    const cwd = app({ "tsconfig.json": incomplete, "mine.ts": fields });
    expect(quorate(["run", "mine.ts"], { cwd }).stderr).toContain(message);
    expect(quorate(["exercise", "start", "./mine.ts"], { cwd }).stderr).toContain("must export one exercise");
  });
});
