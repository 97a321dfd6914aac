import { equal } from "../../../../model/index.ts";
import { forgeAt } from "./forgery.ts";
import { isList, type Part, placesOf, withItems } from "./message-parts.ts";
import { type Means, mutated } from "./mutations.ts";

/*
 * A *near miss* is a lie that changes one place of a real message, and a *sweep* builds near misses for every place.
 * Sweeps are needed for messages that are large and occur only once in a run, such as the one that starts a view. A few
 * random lies about such a message would leave most of the receiver's checks untested.
 */

/** The places that a sweep changes: only the lengths of lists, or every value. */
export type Sweep = "lists" | "values";

/**
 * Variants of a list with items missing or repeated. A receiver that validates each item may still fail to check that
 * the list is complete and has no duplicates.
 */
const resized = ({ value }: Part): readonly unknown[] => {
  if (!isList(value)) return [];
  const items = [...value];
  if (items.length === 0) return [];
  const ofSeveral = items.length === 1 ? [] : [items.slice(0, -1), items.slice(1), [...items.slice(0, -1), items[0]]];
  return [...ofSeveral, [], [...items, items[0]]].map((other) => withItems(value, other));
};

const attemptsMax = 4;

/** Retries until the value differs, since a mutation may return its input and leave this place untested. */
const changed = (part: Part, means: Means): unknown => {
  let { value } = part;
  for (let attempt = 0; attempt < attemptsMax && equal(value, part.value); attempt++) value = mutated(part, means);
  return value;
};

/** Lies that each differ from `message` in one place. */
export const nearMisses = (message: unknown, sweep: Sweep, means: Means): readonly unknown[] =>
  placesOf(message)
    .flatMap((parts) => {
      const part = means.dice.pick(parts);
      if (sweep === "lists") return resized(part).map((value) => forgeAt(part, value, means, 0).body);
      return part.parent === null ? [] : [forgeAt(part, changed(part, means), means).body];
    })
    .filter((lie) => !equal(lie, message));
