import { isMap, isSet, isUint8Array } from "../../../model/plain/realm.ts";

/*
 * Properties store event ids in order to report them in a violation. In a search, real ids would distinguish states
 * that differ only in the length of their history. Properties therefore receive ids from a reserved numeric range, and
 * after each step the ids in a property's state are replaced by their ranks. This keeps only their relative order.
 */

/** The start of the reserved range. */
const bandStart = 0x10_0000_0000_0000;
const bandEnd = bandStart + 0x100_0000;

const isRank = (value: unknown): value is number => typeof value === "number" && value >= bandStart && value < bandEnd;

const visit = (value: unknown, found: number[]): void => {
  // Offsets are small integers, which V8 stores in arrays without boxing.
  if (isRank(value)) found.push((value - bandStart) | 0);
  if (typeof value !== "object" || value === null) return;
  if (Array.isArray(value)) for (const item of value) visit(item, found);
  else if (value.constructor !== Object && (isMap(value) || isSet(value))) visit([...value], found);
  else if (!ArrayBuffer.isView(value)) for (const key in value) visit(value[key as keyof typeof value], found);
};

const renamed = (value: unknown, ranks: ReadonlyMap<number, number>): unknown => {
  if (isRank(value)) return ranks.get(value) ?? value;
  if (typeof value !== "object" || value === null || isUint8Array(value)) return value;
  const again = (part: unknown): unknown => renamed(part, ranks);
  if (Array.isArray(value)) return value.map(again);
  if (isMap(value)) return new Map([...value].map(([key, item]) => [again(key), again(item)]));
  if (isSet(value)) return new Set([...value].map(again));
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, again(item)]));
};

/** The id of the next event for a property whose state holds `remembered` event ids. */
export const rankAt = (remembered: number): number => bandStart + remembered;

/** Replaces the event ids in a value with their ranks, and counts the distinct ids. */
export const ranked = (value: unknown): { readonly value: unknown; readonly count: number } => {
  const found: number[] = [];
  visit(value, found);
  if (found.every((rank, at) => rank === at)) return { value, count: found.length };
  const ranks = [...new Set(found)];
  const count = ranks.length;
  if (ranks.every((rank) => rank < count)) return { value, count };
  ranks.sort((a, b) => a - b);
  return { value: renamed(value, new Map(ranks.map((rank, at) => [rankAt(rank), rankAt(at)]))), count };
};
