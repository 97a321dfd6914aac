import {
  among,
  assert,
  byKey,
  channel,
  clone,
  equal,
  majorityOf,
  many,
  network,
  shared,
  stack,
} from "../../../model/index.ts";
import type { HandInExports } from "./hand-in.ts";

/** What a hand-in may import, besides types: the means to write a protocol, but no finished one. */
const toolkit = { among, assert, byKey, channel, clone, equal, majorityOf, many, network, shared, stack };

export const toolNames: readonly string[] = Object.keys(toolkit);

export const importRule: string = `a hand-in is one file, and imports only types and ${toolNames.join(", ")} from "quorate"`;

/** Frozen wrappers of the toolkit's functions, so that a hand-in can't store data on them. */
const tools: { readonly [name: string | symbol]: unknown } = Object.freeze(
  Object.fromEntries(
    Object.entries(toolkit).map(([name, tool]) => [
      name,
      Object.freeze((...args: unknown[]) => Reflect.apply(tool, undefined, args)),
    ]),
  ),
);

const library = new Proxy(tools, {
  get: (_, name) => {
    // The code that the compiler emits for `import * as` reads `__esModule`.
    if (Object.hasOwn(tools, name) || name === "__esModule") return tools[name];
    throw new Error(`it uses "${String(name)}" of quorate, but ${importRule}`);
  },
});

/** The `require` of a hand-in. */
const requireToolkit: (specifier: unknown) => object = Object.freeze((specifier: unknown) => {
  if (specifier === "quorate") return library;
  throw new Error(`it imports "${String(specifier)}", but ${importRule}`);
});

/** The top level of a compiled hand-in, as a function. */
export type TopLevel = (require: typeof requireToolkit, handOver: (exports: HandInExports) => void) => void;

/** Runs the top level of a hand-in anew, and returns its exports. */
export const evaluateHandIn = (topLevel: TopLevel): HandInExports => {
  let exports: HandInExports = {};
  topLevel(requireToolkit, (given) => {
    exports = given;
  });
  return exports;
};
