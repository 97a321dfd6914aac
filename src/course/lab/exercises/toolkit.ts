import {
  type AnyBound,
  among,
  assert,
  byKey,
  channel,
  clone,
  equal,
  majorityOf,
  many,
  network,
  renumbered,
  shared,
  stack,
} from "../../../model/index.ts";
import type { Exercise } from "../../textbook/exercise.setup.ts";
import type { HandInExports } from "./hand-in.ts";

/** What a hand-in may import, besides types: the means to write a protocol, but no finished one. */
const toolkit = { among, assert, byKey, channel, clone, equal, majorityOf, many, network, renumbered, shared, stack };

export const toolNames: readonly string[] = Object.keys(toolkit);

type Supplies = Pick<Exercise, "mayImport">;

export const suppliedSpecifiers = ({ mayImport = {} }: Supplies): readonly string[] => Object.keys(mayImport);

/** Keeps the modules that a hand-in imports. A computed `require` could otherwise use one that the grade doesn't mention. */
export const onlySupplying = ({ mayImport }: Supplies, imported: readonly string[]): Supplies => ({
  mayImport: Object.fromEntries(imported.map((name) => [name, mayImport![name]!])),
});

export const importRule = (mayImport: readonly string[]): string => {
  const supplied = mayImport.map((specifier) => `"${specifier}", `);
  return `a hand-in imports only its own files, ${supplied.join("")}and types and ${toolNames.join(", ")} from "quorate"`;
};

/** Frozen wrappers of the toolkit's functions, so that a hand-in can't store data on them. */
const tools = Object.entries(toolkit).map(
  ([name, tool]) => [name, Object.freeze((...args: unknown[]) => Reflect.apply(tool, undefined, args))] as const,
);

const suppliedStacks = new WeakMap<object, AnyBound>();

/** A hand-in gets an empty, frozen handle in place of a supplied stack, so it can neither read nor change the stack. */
const handleOf = (supplied: AnyBound): object => {
  const handle = Object.freeze({ kind: "supplied" });
  suppliedStacks.set(handle, supplied);
  return handle;
};

/** The supplied stack for which a part of a hand-in's stack stands, or undefined. */
export const suppliedStackOf = (part: object): AnyBound | undefined => suppliedStacks.get(part);

const moduleWith = (exports: readonly (readonly [string, object])[], specifier: string, rule: string): object =>
  new Proxy(Object.freeze(Object.fromEntries(exports)), {
    get: (all, name) => {
      // The code that the compiler emits for `import * as` reads `__esModule`.
      if (Object.hasOwn(all, name) || name === "__esModule") return Reflect.get(all, name);
      throw new Error(`it uses "${String(name)}" of ${specifier}, but ${rule}`);
    },
  });

/** The `require` of a hand-in. */
type Require = (specifier: unknown) => object;

const newRequire = (exercise: Supplies): Require => {
  const rule = importRule(suppliedSpecifiers(exercise));
  const modules = new Map<unknown, object>([["quorate", moduleWith(tools, "quorate", rule)]]);
  for (const [specifier, stacks] of Object.entries(exercise.mayImport ?? {})) {
    const handles = Object.entries(stacks).map(([name, supplied]) => [name, handleOf(supplied)] as const);
    modules.set(specifier, moduleWith(handles, specifier, `that module has only ${Object.keys(stacks).join(", ")}`));
  }
  return Object.freeze((specifier: unknown) => {
    const found = modules.get(specifier);
    if (found === undefined) throw new Error(`it imports "${String(specifier)}", but ${rule}`);
    return found;
  });
};

/** A hand-in is evaluated before each handler, so its `require` is built only once. */
const requires = new WeakMap<Supplies, Require>();

/** The top level of a compiled hand-in, with that of the files it imports, as a function. */
export type TopLevel = (require: Require, handOver: (exports: HandInExports) => void) => void;

/** Runs the top level of a hand-in anew, and returns its exports. Only `withoutVariables` makes their stacks runnable. */
export const evaluateHandIn = (topLevel: TopLevel, exercise: Supplies): HandInExports => {
  if (!requires.has(exercise)) requires.set(exercise, newRequire(exercise));
  let exports: HandInExports = {};
  topLevel(requires.get(exercise)!, (given) => {
    exports = given;
  });
  return exports;
};
