import { readFileSync, realpathSync } from "node:fs";
import { basename } from "node:path";
import { pathToFileURL } from "node:url";
import vm from "node:vm";
import type { Exercise } from "../../lab/exercises/exercise.ts";
import { declaredExercise, type HandInExports, handInScenario, stackOf } from "../../lab/exercises/hand-in.ts";
import { findExercise } from "../../lab/exercises/index.ts";
import { withoutVariables } from "../../lab/exercises/without-variables.ts";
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
} from "../../model/index.ts";
import type { AnyScenario } from "../../simulate/index.ts";
import { hashOfProgram } from "../user-files/build-bundle.ts";
import { withEsbuild } from "../user-files/esbuild-service.ts";
import { loadError } from "../user-files/load-error.ts";
import { closedRealm } from "./closed-realm.ts";

/** What a hand-in may import, besides types: the means to write a protocol, but no finished one. */
const toolkit = { among, assert, byKey, channel, clone, equal, majorityOf, many, network, shared, stack };

export const toolNames: readonly string[] = Object.keys(toolkit);

const allowedText = `a hand-in is one file, and imports only types and ${toolNames.join(", ")} from "quorate".`;

/** The functions are frozen copies, so they can't hold data. */
const library = new Proxy(
  Object.freeze(
    Object.fromEntries(
      Object.entries(toolkit).map(([name, tool]) => [
        name,
        Object.freeze((...args: unknown[]) => Reflect.apply(tool, undefined, args)),
      ]),
    ),
  ),
  {
    get: (tools, name: string) => {
      if (Object.hasOwn(tools, name)) return tools[name];
      throw new Error(`it uses "${String(name)}" of quorate, but ${allowedText}`);
    },
  },
);

const importOf = Object.freeze((specifier: string): unknown => {
  if (specifier === "quorate") return library;
  throw new Error(`it imports "${specifier}", but ${allowedText}`);
});

/** The exercise for which a file is a hand-in, or undefined. */
export const exerciseOf = (path: string): Exercise | undefined =>
  findExercise(declaredExercise(readFileSync(path, "utf8")));

/** Returns a function that runs the file's top level each time that it is called. */
const compile = async (path: string, realm: vm.Context): Promise<() => HandInExports> => {
  const { code } = await withEsbuild(({ transform }) =>
    transform(readFileSync(path, "utf8"), {
      sourcefile: basename(path),
      loader: "ts",
      format: "cjs",
      target: "es2023",
      sourcemap: "inline",
      sourcesContent: false,
      logLevel: "silent",
      banner: '(function (require, module) { "use strict";',
      footer: "})",
    }),
  );
  const run = vm.runInContext(code, realm, { filename: pathToFileURL(path).href }) as (
    require: typeof importOf,
    module: { exports: HandInExports },
  ) => void;
  return () => {
    const module = { exports: {} };
    run(importOf, module);
    return module.exports;
  };
};

/** The exercise's scenario with the stacks of a hand-in, and the hash of the file. Throws a usage error. */
export const loadHandIn = async (
  exercise: Exercise,
  path: string,
): Promise<{ readonly scenario: AnyScenario; readonly hash: string }> => {
  const real = realpathSync(path);
  const realm = closedRealm();
  try {
    const evaluate = await compile(real, realm);
    const stacks = exercise.roles.map((role) => [role, withoutVariables(() => stackOf(evaluate(), role))] as const);
    return { scenario: handInScenario(exercise, Object.fromEntries(stacks)), hash: await hashOfProgram(real, []) };
  } catch (thrown) {
    throw loadError(basename(path), thrown);
  }
};
