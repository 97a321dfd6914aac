import { editDistance } from "../index.ts";

/**
 * The edit distance from a word to an id such as `family/name`. Matching only the part after the slash counts almost as
 * much as matching the whole id.
 */
const unlikeness = (word: string, id: string): number => {
  const whole = editDistance(word, id);
  const name = editDistance(word, id.slice(id.indexOf("/") + 1));
  return id.includes(word) && word.length > 1 ? 0.5 : Math.min(whole, name + 0.5);
};

/** The id that was probably meant; undefined if none is similar. */
export const nearest = (word: string, ids: readonly string[]): string | undefined => {
  let best: { readonly id: string; readonly far: number } | undefined;
  for (const id of ids) {
    const far = unlikeness(word.slice(0, 200).toLowerCase(), id);
    if (best === undefined || far < best.far) best = { id, far };
  }
  return best !== undefined && word !== "" && best.far <= Math.max(2.5, Math.min(word.length, best.id.length) * 0.4)
    ? best.id
    : undefined;
};

/** Quotes a word in a message, shortened. */
export const quoteBack = (word: string): string => JSON.stringify(word.length > 60 ? `${word.slice(0, 60)}…` : word);
