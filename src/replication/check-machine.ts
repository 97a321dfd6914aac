import { aFunction, aText, checkFields, type Expected, optional } from "../model/arguments/check-argument.ts";

const aVersion: Expected = { words: "a number", accepts: (value) => typeof value === "number" };

/** Validates a state machine at run time, for callers in JavaScript. @throws ArgumentError. */
export const checkMachine = (call: string, machine: unknown): void =>
  checkFields(
    call,
    machine,
    { name: aText, version: aVersion, init: aFunction, apply: aFunction, query: aFunction, hash: optional(aFunction) },
    `${call}({ name: "counter", version: 1, init, apply, query })`,
  );
