import { editDistance } from "../../model/index.ts";

/** Lower case, without accents, punctuation and double spaces: `Two-Phase commit` is `two phase commit`. */
export const plainWords = (text: string): string =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}+]+/gu, " ")
    .trim();

/** As many letters may be wrong as a typing mistake makes in a word of this length. */
const mistakesMax = (word: string): number => (word.length < 4 ? 0 : word.length < 8 ? 1 : 2);

const singular = (word: string): string => (word.length > 3 ? word.replace(/s$/, "") : word);

/** How closely the words of a question must be those of a text. */
export type Closeness = "same" | "words" | "misspelled";

const isMeant = (asked: string, word: string, closeness: Closeness): boolean =>
  singular(word) === singular(asked) ||
  (asked.length > 3 && word.startsWith(asked)) ||
  (closeness === "misspelled" && editDistance(asked, word) <= mistakesMax(asked));

/** Whether a text, as a whole, was meant and misspelled. */
export const isNearly = (asked: string, text: string): boolean => {
  const [joined, whole] = [asked, text].map((one) => plainWords(one).replaceAll(" ", "")) as [string, string];
  return editDistance(joined, whole) <= mistakesMax(joined);
};

/** Whether a text has what was asked for. Spaces do not count where the whole is compared: `splitbrain`. */
export const hasWords = (asked: string, text: string, closeness: Closeness): boolean => {
  const [question, answer] = [plainWords(asked), plainWords(text)];
  if (question === "") return false;
  const [joined, whole] = [question.replaceAll(" ", ""), answer.replaceAll(" ", "")];
  if (singular(joined) === singular(whole)) return true;
  if (closeness === "same") return false;
  if (closeness === "misspelled" && isNearly(asked, text)) return true;
  const words = answer.split(" ");
  return question.split(" ").every((one) => words.some((word) => isMeant(one, word, closeness)));
};
