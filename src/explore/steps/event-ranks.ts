import { isMap, isSet, isUint8Array } from "../../model/plain/realm.ts";

/*
 * Properties remember events by their numbers, to name those at fault. In a search a number would tell apart states that
 * differ only in how many steps led to them. So a property sees numbers from a band that nothing else uses, and between
 * two events those that it still remembers are numbered again, in their order: what came before what is kept, no more.
 */

/** The first number of the band. */
const bandStart = 0x10_0000_0000_0000;
const bandEnd = bandStart + 0x100_0000;

const isRank = (value: unknown): value is number => typeof value === "number" && value >= bandStart && value < bandEnd;

const visit = (value: unknown, found: number[]): void => {
  // Without the start of the band they are small integers, which an array holds without boxing them.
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

/** The number of the next event for a property that remembers so many. */
export const rankAt = (remembered: number): number => bandStart + remembered;

/** A value with the events that it remembers numbered again from the first of the band, and how many they are. */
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
