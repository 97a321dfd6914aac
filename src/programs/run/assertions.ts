// Finds the assertions of a system's file that no run reaches. Such a check can't fail.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import type { Remarks } from "../../tools/simulator/campaign/box-summary.ts";
import { modules } from "../modules/module-set.ts";
import { placeOf } from "../modules/stack-traces.ts";
import type { System } from "../system.ts";

/** The calls of `assert` in a system's file. */
export interface Assertions {
  /** As in `shop.system.ts:12`. */
  readonly places: readonly string[];
  /** Whether the file has other tests, to which some of the places may belong. */
  readonly areShared: boolean;
  /** Whether no word of the file suggests a check. */
  readonly areMissing: boolean;
}

const heading = "Assertions that never run";
/** Each look takes a stack trace. A run with more of them claims nothing. */
const looksMax = 2_000;

const importsAssert =
  /(?:import assert\b|strict as assert\b|\bassert = require).*["'](?:node:)?assert(?:\/strict)?["']/;
/** Leaves out comments, and the assertions that are meant not to be reached. */
const callsAssert = /^(?!\s*\/?\*)(?:(?!\/\/ ).)*?(?<![\w.])assert(?:\.(?!fail\b)[a-z]\w*)*\((?!false\b)/;

/** A check may also be in a file that this one imports, or have a name that is imported from `node:assert`. */
const suggestsCheck = /\b(?:assert|expect)[.(]|\b(?:throw|linearizable)\b|from ["']\.|\} from ["'](?:node:)?assert/;

/** In the compiled form of an ES module, `assert` reads as `$import0$.default` or `$import0$.strict`. */
export const mayAssert = (test: System["test"]): boolean =>
  /assert|\$import\d+\$\.(?:default|strict)\b/.test(String(test));

export const assertionsIn = (file: string, areShared: boolean): Assertions => {
  const text = readFileSync(file, "utf8");
  // With a source map, stack traces have the lines of another file.
  const lines = importsAssert.test(text) && !text.includes("# sourceMappingURL=") ? text.split("\n") : [];
  return {
    places: lines.flatMap((line, at) => (callsAssert.test(line) ? `${basename(file)}:${at + 1}` : [])),
    areShared,
    areMissing: !suggestsCheck.test(text),
  };
};

/** `assert` quotes the line of its caller, so no function may come between the two. These traps only look. */
const watched = (assert: object, look: () => void): object =>
  new Proxy(assert, {
    get(target, name) {
      look();
      const value = Reflect.get(target, name);
      return name === "strict" ? watched(value, look) : value;
    },
    get apply() {
      look();
      return undefined as never;
    },
  });

/** Watches `node:assert` in the running process. Call the returned function if the test passes. */
export const watchAssertions = ({ places, areShared, areMissing }: Assertions, remarks: Remarks): (() => void) => {
  if (areMissing) return () => remarks.add("The system's file has no assert, expect or throw");
  if (places.length === 0) return () => undefined;
  const unseen = new Set(places);
  let looks = 0;
  const look = (): void => {
    if (unseen.size === 0) return;
    const isSeen = unseen.delete(placeOf(new Error()));
    looks++;
    if ((isSeen && areShared) || looks === looksMax) unseen.clear();
  };
  const own = modules();
  const builtin = own.builtin.bind(own);
  own.builtin = (name) => (/^assert(\/strict)?$/.test(name) ? watched(builtin(name) as object, look) : builtin(name));
  return () => {
    for (const place of places) remarks.add(heading, place, unseen.has(place) ? place : null);
  };
};
