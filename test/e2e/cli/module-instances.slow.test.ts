import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { type Files, writeFiles } from "../../support/project.ts";
import { quorate, scratchFolder } from "./command.ts";

const scratch = scratchFolder();
afterAll(() => rmSync(scratch, { recursive: true }));

const requiring = 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url);';
const asReplica = ["up", "--data", "data", "--machine"];
let projects = 0;

/** Appends a statement that throws `result` to the first file, loads that file, and returns stderr. */
const messagesOf = (args: readonly string[], files: Files, env: NodeJS.ProcessEnv = {}): string => {
  const cwd = join(scratch, `${++projects}`);
  const [path, text] = Object.entries(files)[0]!;
  writeFiles(cwd, { ...files, [path]: `${text}\nthrow new Error("<" + result + ">");` });
  return quorate([...args, path], { cwd, env }).stderr;
};

describe.each([
  ["a replica", asReplica],
  ["a simulation", ["run"]],
])("in %s", (_, args) => {
  it.each(["mjs", "ts"])("computed import() and require() load one instance of each .%s module", (end) => {
    const plugin = `import { add } from "./count.${end}"; add();`;
    const files = {
      [`main.${end}`]: `${requiring} import { count } from "./count.${end}";
require("./first.${end}");
for (const name of ["first", "inner", "second", "second"]) await import("./" + name + ".${end}");
require("./second.${end}");
const result = [count, require("./count.${end}").count];`,
      [`count.${end}`]: "export let count = 0; export const add = () => count++;",
      [`first.${end}`]: `import "./inner.${end}"; ${plugin}`,
      [`inner.${end}`]: plugin,
      [`second.${end}`]: plugin,
    };
    expect(messagesOf(args, files)).toContain("<3,3>");
  });

  it("import and require share one instance of CommonJS and JSON modules, even for exports that Node cannot detect", () => {
    const files = {
      "main.ts": `${requiring} import { a, b as c } from "./a.cjs"; import typed from "./b.cts";
import json, { list } from "./c.json";
const result = [a === require("./a.cjs").a, c, typed === require("./b.cts"), json === require("./c.json"),
  list === json.list, require("./d").data === json];`,
      "a.cjs": "Object.assign(exports, { a: [], b: true });",
      "b.cts": "export = [];",
      "c.json": '{ "list": [] }',
      "d.ts": 'import "quorate"; export { default as data } from "./c.json";',
    };
    expect(messagesOf(args, files)).toContain("<true,true,true,true,true,true>");
  });

  it("tsconfig.json decides on class fields, decorators and aliases, and unused imports don't run", () => {
    const compilerOptions = { target: "es2021", experimentalDecorators: true, paths: { fees: ["./own.ts"] } };
    const files = {
      "main.ts": `import { unused } from "./plugin.ts"; import { source } from "fees";
let decorated; const note = (_: object, name: string) => { decorated = name; };
class State { owner?: string; n = 0; @note method() {} }
export const result = [Object.keys(new State()), decorated, source];`,
      "plugin.ts": 'throw new Error("ran"); export const unused = 1;',
      "own.ts": 'export const source = "alias";',
      "node_modules/fees/index.js": 'exports.source = "package";',
      "tsconfig.json": JSON.stringify({ compilerOptions }),
    };
    expect(messagesOf(args, files)).toContain("<n,method,alias>");
  });

  it("a required ES module can import what an imported one can", () => {
    const files = {
      "main.ts": 'export const result = require("./a").result;',
      "a.ts": 'import { network } from "quorate"; import { b } from "./b"; export const result = [typeof network, b];',
      "b.ts": "export enum Kind { One = 1 } export const b = Kind.One;",
    };
    expect(messagesOf(args, files)).toContain("<function,1>");
  });
});

it("a path without an extension means TypeScript in a project, and JavaScript in a package", () => {
  const files = {
    "main.ts": 'import own from "./a"; import theirs from "words/a"; const result = [own, theirs];',
    "a.ts": 'export default "ts";',
    "a.js": 'module.exports = "js";',
    "node_modules/words/a.ts": 'export default "ts";',
    "node_modules/words/a.js": 'module.exports = "js";',
  };
  expect(messagesOf(asReplica, files)).toContain("<ts,js>");
});

it("a type can be re-exported without `type`, and values in the same export stay live bindings", () => {
  const files = {
    "main.ts": 'import { count, add } from "./index"; add(); const result = count;',
    "index.ts": 'export { Shape as Form, count, add } from "./all";',
    "all.ts": 'export * from "./count";',
    "count.ts": "export type Shape = 1; export let { count } = { count: 0 }, add = () => count++;",
  };
  expect(messagesOf(asReplica, files)).toContain("<1>");
});

describe("a replica's loader", () => {
  const esm = { "package.json": '{ "type": "module" }' };

  it("a JavaScript state machine runs exactly as in Node, even without esbuild", () => {
    const files = {
      "main.mjs": `import sloppy from "./sloppy.cjs"; import one from "./a.mjs?1"; import two from "./a.mjs?2";
let early; try { early = late; } catch (error) { early = error.name; } const late = 1;
const result = [sloppy, one === two, early, typeof require, (a)=>a+0x1];`,
      "sloppy.cjs": "Object.freeze({}).a = 1; module.exports = 010;",
      "a.mjs": "export default {};",
    };
    const messages = messagesOf(asReplica, files, { ESBUILD_BINARY_PATH: "/bin/false" });
    expect(messages).toContain("<8,false,ReferenceError,undefined,(a)=>a+0x1>");
  });

  it("does not mistake an ES module that mentions `exports` for CommonJS, and imports non-ASCII names", () => {
    const files = {
      "main.ts": 'import "./a.ts"; import "./b.ts"; import { größe } from "./c.cjs"; const result = [mode, größe];',
      "a.ts": 'try { Object.freeze({ exports: 1 }).exports = 2; } catch { globalThis.mode = "strict"; }',
      "b.ts": 'import "node:fs"; globalThis.text = await `\nmodule.exports = 1`;',
      "c.cjs": "exports.größe = 2;",
    };
    expect(messagesOf(asReplica, { ...files, ...esm })).toContain("<strict,2>");
  });

  it.each(["index.ts", "a.cjs"])("refuses a misspelt name from %s", (file) => {
    const files = {
      "main.ts": `import { limt } from "./${file}"; const result = limt;`,
      "index.ts": 'export { limt } from "./a.ts";',
      "a.ts": "export const limit = 1;",
      "a.cjs": "exports.limit = 1;",
    };
    expect(messagesOf(asReplica, { ...files, ...esm })).toMatch(/export.*limt/s);
  });

  it("awaits the imports of an ES module that also assigns module.exports", () => {
    const files = {
      "main.ts": 'import "./a.ts"; export const result = globalThis.value;',
      "a.ts":
        'import { v } from "./b.ts"; globalThis.value = v; if (typeof module !== "undefined") module.exports = v;',
      "b.ts": "export const v = await 1;",
    };
    expect(messagesOf(asReplica, { ...files, ...esm })).toContain("<1>");
  });

  it("provides the names of CommonJS, unless the file declares them", () => {
    const files = { "main.ts": `${requiring} export const result = [typeof require("node:os"), Boolean(__dirname)];` };
    expect(messagesOf(asReplica, files)).toContain("<object,true>");
  });

  it.each(["", "--no-strip-types"])(
    "runs no file as the main module, and keeps names, with the options %j",
    (options) => {
      const files = {
        "main.ts":
          "new Map(); const f = () => { class Map {} return Map.name; };\nexport const result = [require.main === module, f()];",
      };
      expect(messagesOf(asReplica, files, { NODE_OPTIONS: options })).toContain("<false,Map>");
    },
  );
});
