// Each function of `node:fs` is written once. This makes its synchronous form and its asynchronous ones.
import { isGeneratorObject } from "node:util/types";
import { running } from "../../process/simulated-process.ts";
import type { NodeFunction } from "../patch.ts";
import { type Calls, contentFunctions } from "./contents.ts";
import { copyTree } from "./copy-tree.ts";
import { isSynchronous } from "./descriptors.ts";
import { nameFunctions } from "./names.ts";

export const fileFunctions: { readonly [name: string]: NodeFunction } = {
  ...nameFunctions,
  ...contentFunctions,
  cp: copyTree,
};

function* callsOf(name: string, args: readonly unknown[]): Calls<unknown> {
  if (name.startsWith("write") && isSynchronous(args[0])) yield "sync";
  const result = fileFunctions[name]!(...args);
  return isGeneratorObject(result) ? yield* result as Calls<unknown> : result;
}

/** The functions that change no disk. Once a process retries after its end, all others succeed without effect. */
const reading = /^(?:read(?:v|File|dir|link)?|[fl]?stat|statfs|access|realpath|opendir)$/;

export const callSync = (name: string, args: readonly unknown[]): unknown => {
  if (running().isRetryingAfterEnd && !reading.test(name) && !(name === "open" && (args[1] ?? "r") === "r"))
    return undefined;
  const calls = callsOf(name, args);
  let step = calls.next();
  while (!step.done) step = calls.next(typeof step.value === "object" ? step.value.value : undefined);
  return step.value;
};

/** Makes the system calls in the thread pool, one at a time. `done` follows a little after the last one. */
export const callAsync = (
  name: string,
  args: readonly unknown[],
  done: (error: unknown, result?: unknown) => void,
): void => {
  const process = running();
  const calls = callsOf(name, args);
  const advance = (resume: () => ReturnType<typeof calls.next>): void => {
    let step: ReturnType<typeof resume>;
    try {
      step = resume();
    } catch (error) {
      return process.guarded(() => done(error));
    }
    if (step.done) process.pooled(() => done(null, step.value));
    else if (typeof step.value !== "object")
      next(undefined, step.value === "sync" ? process.machine.syncUsMax : undefined);
    else Promise.resolve(step.value.value).then(next, (error) => advance(() => calls.throw(error)));
  };
  const next = (value?: unknown, usMax?: number): void => process.pooled(() => advance(() => calls.next(value)), usMax);
  next();
};

export const callWithPromise = <Result = unknown>(name: string, ...args: readonly unknown[]): Promise<Result> =>
  new Promise((resolve, reject) =>
    callAsync(name, args, (error, result) => (error ? reject(error) : resolve(result as Result))),
  );
