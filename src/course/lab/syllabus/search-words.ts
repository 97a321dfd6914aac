import { editDistance } from "../../../model/index.ts";

/** Lower case, without accents, punctuation and double spaces: `Two-Phase commit` is `two phase commit`. */
export const plainWords = (text: string): string =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/\p{M}|['’]s\b/gu, "")
    .replaceAll(/ *\+ */g, "+")
    .replaceAll(/[^\p{L}\p{N}+]+/gu, " ")
    .trim();

/** Words that occur in questions about any topic. They break ties, but a match on these words alone is not a result. */
const fillers: ReadonlySet<string> = new Set(
  `a about algorithm an and are as at be between by can challenge chapter computing concept course define
  definition demo describe diagram difference distributed do doe during exam example explain explained
  explanation for from how i if in intro introduction is it kind lecture lesson main make me mean meaning
  mechanism method need note of on or paper please possible problem proof property protocol result
  scenario should show simple simulation slide system that the their theorem there this to tutorial type
  understand use used using versus visualization vs we what when which who why with work would you`.split(/\s+/),
);

export const isFiller = (word: string): boolean => fillers.has(word);

const fillerPhrase = /^(?:key (?:challenge|concept|difference|idea|problem|property)|what happen)$/;

/** Whether a topical word is only part of the question here, as `key` is in `the key problems`. */
export const isInFillerPhrase = (words: readonly string[], at: number): boolean =>
  [at - 1, at].some((from) => fillerPhrase.test(`${words[from]} ${words[from + 1]}`));

const numerals = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/** One spelling of a word: singular, American, and with a digit spelled out. */
const spellingOf = (word: string): string => {
  if (/^\d$/.test(word)) return numerals[Number(word)]!;
  const american = word.replace(/(?<=.{3})is(?=e[sd]?$|a[bt]|ing$)/, "iz").replace(/(?<=.{3})our/, "or");
  if (word.length < 4 || /(?:[isu]|paxo)s$/.test(word)) return american;
  return american.replace(/ies$/, "y").replace(/(?<=ss|sh|tch)es$|s$/, "");
};

/** The words of a text, as the search compares them. */
export const wordsOf = (text: string): readonly string[] =>
  plainWords(text)
    .split(" ")
    .filter((word) => word !== "")
    .map(spellingOf);

/** The stem of a word, which is the same for `detector` and `detection`, for example. */
export const stemOf = (word: string): string =>
  word
    // `Serializable` names a property, which has nothing to do with `serialization`.
    .replace(/izab(?:le|ility)$/, "izab")
    .replace(/(?<=.{4})(?:[ai]bility|[ai]ble|ation|ated?|enc[ey]|ent|anc[ey]|ant|ion|ing|ity|ous|ed|or|ly|e|y)$/, "");

const typosMax = (word: string): number => (word.length < 4 ? 0 : word.length < 8 ? 1 : 2);

/** Whether two neighbouring letters changed places, which is one typo and two edits. */
const isSwapped = (typed: string, word: string): boolean => {
  const at = [...typed].findIndex((letter, place) => letter !== word[place]);
  return at >= 0 && typed.slice(0, at) + typed[at + 1] + typed[at] + typed.slice(at + 2) === word;
};

/** The number of typos that turn `word` into `typed`, or undefined if the two differ too much to be the same word. */
export const typosIn = (typed: string, word: string): number | undefined => {
  if (Math.abs(typed.length - word.length) > typosMax(typed)) return undefined;
  if (typed.length > 2 && isSwapped(typed, word)) return 1;
  // In a short word, a different first letter is not a typo: `rust` does not mean `trust`.
  if (typed.length < 6 && typed[0] !== word[0]) return undefined;
  const typos = editDistance(typed, word);
  return typos <= typosMax(typed) ? typos : undefined;
};
