import type { Dice } from "../../../src/tools/simulator/faults/traitors/dice.ts";
import { proofs } from "./subject.ts";

const spoilList = (list: readonly unknown[], dice: Dice, n: number): readonly unknown[] => {
  const at = dice.below(list.length);
  if (list.length === 0) return list;
  if (dice.chance(0.75)) return list.with(at, spoil(list[at], dice, n));
  return dice.pick([list.toSpliced(at, 1), [...list, list[at]], list.with(at, list.at(at - 1))]);
};

/** A copy of a message with one small flaw. Its shape stays, and so do the signatures around the flaw. */
export const spoil = <T>(value: T, dice: Dice, n: number): T => {
  if (typeof value === "number") return Math.max(0, value + dice.pick([1, -1, n, -n])) as T;
  if (typeof value === "boolean") return !value as T;
  if (typeof value === "string")
    return ({ prepare: "pre-prepare", "pre-prepare": "prepare" }[value as string] ?? `${value}'`) as T;
  if (value instanceof Uint8Array) return proofs.forged as T;
  if (Array.isArray(value)) return spoilList(value, dice, n) as T;
  // Larger parts have more places for a flaw.
  const fields = Object.entries(value as object).flatMap((field) => {
    const isLarge = typeof field[1] === "object" && !(field[1] instanceof Uint8Array);
    return field[0] === "kind" ? [] : isLarge ? [field, field, field, field] : [field];
  });
  const [name, part] = dice.pick(fields);
  return { ...value, [name]: spoil(part, dice, n) };
};
