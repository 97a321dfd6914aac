import { aFunction, aText, checkFields, type Expected, optional } from "../../model/arguments/check-argument.ts";

const aVersion: Expected = { words: "a number", accepts: (value) => typeof value === "number" };

const aSlicing: Expected = {
  words: "an object with view, slice and restore",
  accepts: (value) => ["view", "slice", "restore"].every((name) => typeof Object(value)[name] === "function"),
};
const neededOnVolume = { hash: aFunction, slicing: aSlicing, checkpointing: aSlicing };

/** Validates a state machine at run time, for callers in JavaScript. @throws ArgumentError. */
export const checkMachine = (call: string, machine: unknown, isOnVolume = false): void =>
  checkFields(
    call,
    machine,
    {
      name: aText,
      version: aVersion,
      init: aFunction,
      apply: aFunction,
      query: aFunction,
      hash: optional(aFunction),
      migrate: optional(aFunction),
      ...(isOnVolume && neededOnVolume),
    },
    isOnVolume
      ? `${call}((volume) => ({ name: "notes", version: 1, init, apply, query, hash, slicing, checkpointing }))`
      : `${call}({ name: "counter", version: 1, init, apply, query })`,
  );
