import { isObject } from "../../../model/arguments/check-argument.ts";
import { isMap, isSet, isUint8Array } from "../../../model/plain/realm.ts";

/** Draws a whole number below its argument. */
export type Below = (count: number) => number;

const repeatsMax = 300;

export const pick = <T>(items: readonly T[], below: Below): T => items[below(items.length)]!;

/** A list with one item dropped, repeated, moved or changed. */
export const alteredList = <T>(items: readonly T[], below: Below, change: (item: T) => T): readonly T[] => {
  if (items.length === 0) return items;
  const from = below(items.length);
  const to = below(items.length + 1);
  const item = items[from]!;
  return pick(
    [
      () => items.toSpliced(from, 1),
      () => items.toSpliced(to, 0, item),
      () => items.toSpliced(to, 0, change(item)),
      // This exceeds the usual bounds on a queue or on retries.
      () => (below(4) > 0 ? items : items.toSpliced(to, 0, ...Array.from({ length: repeatsMax }, () => item))),
      () => items.toSpliced(from, 1).toSpliced(to, 0, item),
      () => items.with(from, change(item)),
    ],
    below,
  )();
};

/** A copy of plain data with one part changed. A string may become any of the `strings`. */
export const altered = (value: unknown, below: Below, strings: readonly string[]): unknown => {
  const change = (part: unknown): unknown => altered(part, below, strings);
  const changeAll = (items: Iterable<unknown>): readonly unknown[] => alteredList([...items], below, change);
  if (typeof value === "boolean") return !value;
  if (typeof value === "number") return pick([value + 1, value - 1, 0, -1, value + 1e6], below);
  if (typeof value === "bigint") return value + 1n;
  if (typeof value === "string") return pick([`${value}'`, ...strings], below);
  if (isMap(value)) return new Map(alteredList([...value], below, ([key, one]) => [key, change(one)]));
  if (isSet(value)) return new Set(changeAll(value));
  if (Array.isArray(value)) return changeAll(value);
  if (isUint8Array(value)) return Uint8Array.of(...value.subarray(0, 100), 0);
  if (!isObject(value)) return pick([0, 1, ...strings], below);
  const names = Object.keys(value);
  if (names.length === 0) return value;
  const name = pick(names, below);
  return { ...value, [name]: change(value[name]) };
};
