import { editDistance } from "./edit-distance.ts";

const lettersOf = (word: string): string => [...new Set(word)].sort().join("");

/**
 * Whether a name is so near to another that it can only be a slip. One edit turns a short name into another word, such
 * as `end` into `send`, so its typos must keep its letters.
 */
export const isTypoOf = (written: string, name: string): boolean => {
  if (`${written}Ms` === name) return true;
  const a = written.toLowerCase();
  const b = name.toLowerCase();
  if (Math.abs(a.length - b.length) > 2) return false;
  const distance = editDistance(a, b);
  if (lettersOf(a) === lettersOf(b)) return distance <= 2;
  return b.length > 4 && a[0] === b[0] && distance === 1;
};

/**
 * Names the first unknown field that is a typo of a known one that is absent. `mayBe` says whether the value fits the
 * known field.
 */
export const misspeltField = (
  given: object,
  known: object,
  mayBe: (value: unknown, name: string) => boolean = () => true,
): string | undefined => {
  const fields = given as { readonly [name: string]: unknown };
  for (const written of Object.keys(given)) {
    if (Object.hasOwn(known, written)) continue;
    const meant = Object.keys(known).find(
      (name) => fields[name] === undefined && isTypoOf(written, name) && mayBe(fields[written], name),
    );
    if (meant !== undefined) return `has no field "${written}"; write "${meant}"`;
  }
  return undefined;
};
