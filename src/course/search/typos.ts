import { editDistance } from "../../model/index.ts";

const typosMax = (word: string): number => (word.length < 4 ? 0 : word.length < 8 ? 1 : 2);

/** Whether two neighbouring letters changed places, which is one typo and two edits. */
const isSwapped = (typed: string, word: string): boolean => {
  const at = [...typed].findIndex((letter, place) => letter !== word[place]);
  return at >= 0 && typed.slice(0, at) + typed[at + 1] + typed[at] + typed.slice(at + 2) === word;
};

/** The number of typos that turn `word` into `typed`. It is infinite if the two differ too much to be the same word. */
const typosIn = (typed: string, word: string): number => {
  if (Math.abs(typed.length - word.length) > typosMax(typed)) return Infinity;
  if (typed.length > 2 && isSwapped(typed, word)) return 1;
  // In a short word, a different first letter is not a typo: `rust` does not mean `trust`.
  if (typed.length < 6 && typed[0] !== word[0]) return Infinity;
  const typos = editDistance(typed, word);
  return typos <= typosMax(typed) ? typos : Infinity;
};

/** The words of which `typed` is the least bad misspelling. */
export const nearestTo = (typed: string, words: readonly string[]): readonly string[] => {
  const typos = words.map((word) => typosIn(typed, word));
  const fewest = Math.min(...typos);
  return words.filter((_, at) => fewest < Infinity && typos[at] === fewest);
};
