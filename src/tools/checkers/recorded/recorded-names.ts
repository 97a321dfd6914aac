/*
 * The checkers have one name for each function, such as `put`. Reports use the name that the history has instead, such
 * as `write`, because that is the one the user knows.
 */

import { standardName } from "../formats/function-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import { processNoun } from "../process-text.ts";

/** Standard names of the same function. The abbreviations `r` and `w` are left out: reports spell them out. */
const synonyms: readonly (readonly string[])[] = [
  ["read", "get"],
  ["write", "put"],
  ["add", "broadcast"],
  ["delete"],
  ["cas"],
  ["acquire"],
  ["release"],
];

/** A quoted value, which must stay as it is, or a function's name where it begins a call. */
const callOrText = new RegExp(
  String.raw`"(?:[^"\\]|\\.)*"|(?<![\w-])[a-z]+(?=\(| →| of ${processNoun})|(?<=^|^\[.*\] )[a-z]+$`,
  "g",
);

/** Returns a function that renames the calls in a text. A function with several names in the history keeps its own. */
export const renamingOf = ({ operations }: RecordedHistory): ((text: string) => string) => {
  const recorded = new Set<string>();
  for (const { name } of operations) if (name !== undefined) recorded.add(name);
  const names = new Map<string, string>();
  for (const group of synonyms) {
    const [name, other] = [...recorded].filter((one) => group.includes(standardName(one)));
    if (name === undefined || other !== undefined) continue;
    for (const standard of group) if (standard !== name) names.set(standard, name);
  }
  return names.size === 0 ? (text) => text : (text) => text.replace(callOrText, (word) => names.get(word) ?? word);
};
