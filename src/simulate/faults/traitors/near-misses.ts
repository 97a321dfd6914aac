import { equal } from "../../../model/index.ts";
import { forgeAt } from "./forgery.ts";
import { isList, type Part, placesOf, withItems } from "./message-parts.ts";
import { type Means, mutated } from "./mutations.ts";

/*
 * Lies that go through all places of a message. A message such as the start of a view is large and comes once in a run,
 * so a few random lies would leave most of the receiver's checks untested.
 */

/** The places that a sweep changes: only the lengths of lists, or every value. */
export type Sweep = "lists" | "values";

/** A receiver that checks each item of a list may still fail to check that all are there, and each only once. */
const resized = ({ value }: Part): readonly unknown[] => {
  if (!isList(value)) return [];
  const items = [...value];
  if (items.length === 0) return [];
  const shorter = items.length === 1 ? [[]] : [items.slice(0, -1), items.slice(1), []];
  const repeated = items.length === 1 ? [...items, ...items] : [...items.slice(0, -1), items[0]];
  return [...shorter, repeated].map((changed) => withItems(value, changed));
};

/** Lies that each differ from `message` in one place. */
export const nearMisses = (message: unknown, sweep: Sweep, means: Means): readonly unknown[] =>
  placesOf(message)
    .flatMap((parts) => {
      const part = means.dice.pick(parts);
      if (sweep === "lists") return resized(part).map((value) => forgeAt(part, value, means, 0).body);
      return part.parent === null ? [] : [forgeAt(part, mutated(part, means), means).body];
    })
    .filter((lie) => !equal(lie, message));
