// Tells which appended items an answer has.
import type { RegisterAccess } from "../specifications/register-view.ts";
import { Interner } from "./transitions.ts";

export type HasItem = (item: unknown) => boolean;

export const itemsOfList = (list: readonly unknown[]): HasItem => {
  const items = new Interner<unknown>();
  for (const item of list) items.idOf(item);
  const { size } = items;
  return (item) => items.idOf(item) < size;
};

/** The appended items among some updates. */
const appendedBy = (updates: readonly (RegisterAccess | undefined)[]): readonly unknown[] =>
  updates.flatMap((access) => (access?.kind === "append" ? [access.item] : []));

/** The values that appends may extend. */
const basesOf = (initial: unknown, updates: readonly (RegisterAccess | undefined)[]): readonly unknown[] => [
  initial,
  ...updates.flatMap((access) => (access?.kind === "write" || access?.kind === "update" ? [access.value] : [])),
];

/** The items that occur in any split of `text` into a base and appended items. Undefined if there is no split. */
const itemsInSplits = (
  text: string,
  initial: unknown,
  updates: readonly (RegisterAccess | undefined)[],
): Set<string> | undefined => {
  const items = new Set(appendedBy(updates).map((item) => `${item}`));
  const lengths = [...new Set([...items].map(({ length }) => length))];
  const isBoundary = new Uint8Array(text.length + 1);
  for (const base of ["", ...basesOf(initial, updates)])
    if (typeof base === "string" && text.startsWith(base)) isBoundary[base.length] = 1;
  const found = new Set<string>();
  for (let at = 0; at <= text.length; at++) {
    if (isBoundary[at] === 0) continue;
    for (const length of lengths) {
      const item = text.slice(at, at + length);
      if (item.length !== length || !items.has(item)) continue;
      found.add(item);
      isBoundary[at + length] = 1;
    }
  }
  return isBoundary[text.length] === 1 ? found : undefined;
};

/**
 * `"15;"` doesn't show that `"5;"` was appended. So the string is split into a written value and appended items, in every
 * possible way. `updates` are all that may precede the read. If they can't explain the string, any substring counts.
 */
export const itemsOfString = (
  text: string,
  initial: unknown,
  updates: readonly (RegisterAccess | undefined)[],
): HasItem => {
  const found = itemsInSplits(text, initial, updates);
  return (item) => found?.has(`${item}`) ?? text.includes(`${item}`);
};

/** Whether a string or a list can only have come about with `append`, which is one of `updates`. */
export const needsAppend = (
  answer: string | readonly unknown[],
  initial: unknown,
  updates: readonly (RegisterAccess | undefined)[],
  append: number,
): boolean => {
  const others = updates.toSpliced(append, 1);
  if (typeof answer === "string")
    return itemsInSplits(answer, initial, updates) !== undefined && !itemsInSplits(answer, initial, others);
  const [item] = appendedBy([updates[append]]);
  return itemsOfList(answer)(item) && !itemsOfList([...basesOf(initial, others).flat(), ...appendedBy(others)])(item);
};
