import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** File contents by relative path. */
export type Files = { readonly [path: string]: string };

/** Writes files below a folder. */
export const writeFiles = (folder: string, files: Files): void => {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
};

/** A scenario that violates its property, with the text that `./words` exports as the reason. */
export const quotingScenario = `import {
  AnyScenario, // a type (without "type")
  network, property, scenario, stack,
} from "quorate";
/*
import "./gone.ts";
*/
import { words } from "./words.js";
const module = { name: "mine", source: "test", init: () => ({}), upon: { request: { go: (s, io) => io.up.done() }, links: { deliver() {} } } };
export const mine: AnyScenario = scenario({ id: "my/words", title: words, parameters: {},
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  setup: () => ({ faults: { crashes: 0 },
    processes: [{ name: "a", stack: stack(module, { links: network() }) }],
    workload: () => [{ node: 0, calls: [{ request: "go", args: [] }] }],
    properties: [property({ id: "Q", name: words, kind: "safety", text: words, init: () => ({}), on(s, { kind, event }, report) {
      report.premise(); if (kind === "indication") report.violated(words, event); } })] }) });
`;

/** A typical TypeScript project. Each import style contributes one word of `ordinaryWords`. */
export const ordinaryProject: Files = {
  "package.json": '{ "type": "commonjs", "imports": { "#own": "./lib/own.js" } }',
  "tsconfig.json": '{ "extends": "./base.json", /* a comment */ }',
  "base.json": '{ "compilerOptions": { "paths": { "@/*": ["./lib/*"] } } }',
  "mine.ts": quotingScenario,
  "words.ts": `import { network } from "quorate";
import { Kind, Shape } from "./lib";
import { Named } from "@/aliased";
import own from "#own";
import data from "./data.json";
import typed from "./data.json" with { type: "json" };
import old from "./old.cjs";
import { common } from "common";
import { modern, network as theirs } from "modern";
const { lazy }: Shape = await import("./lib/lazy");
export const words = [Kind.One, Named.name, own, data.a, typed.b, old.word, common, modern, lazy,
  theirs === network && old.network === network].join(" ");`,
  "lib/index.ts": 'export { Kind, Shape } from "./kind";',
  "lib/kind.ts": 'export enum Kind { One = "Enum" }\nexport interface Shape { lazy: string }\nexport class Named {}',
  "lib/aliased.tsx": "const same = (it: unknown) => it;\n@same export class Named { constructor(readonly a: 1) {} }",
  "lib/own.ts": 'export default "own";',
  "lib/lazy.ts": 'export const lazy = "lazy";',
  "data.json": '{ "a": "json", "b": "typed" }',
  "old.cts": 'import quorate = require("quorate");\nexport = { word: "cts", network: quorate.network };',
  "node_modules/common/index.js": 'try { require("optional"); } catch {}\nmodule.exports = require("./inner");',
  "node_modules/common/inner.js": 'typeof navigator, Date.now(), new Date(); exports.common = "common";',
  "node_modules/modern/package.json": '{ "type": "module", "exports": { "import": "./main.js" } }',
  "node_modules/modern/main.js":
    'export { network } from "quorate";\nexport const modern = Math.random() === 0.5 && "modern";',
};

export const ordinaryWords = "Enum Named own json typed cts common modern lazy true";
