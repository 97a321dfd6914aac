import { isFiller, plainWords, stemOf, typosIn, wordsOf } from "./search-words.ts";

/** The words of all texts that are searched. */
export interface Vocabulary {
  /** Each word with its stem. */
  readonly stems: ReadonlyMap<string, string>;
  /** Neighbouring words, by their letters without spaces: `splitbrain`. */
  readonly phrases: ReadonlyMap<string, readonly string[]>;
}

/** A word of a query. */
export interface Term {
  readonly typed: string;
  readonly isFiller: boolean;
  /** The words of the vocabulary that it may mean, each with a likeness above 0 and at most 1. */
  readonly meanings: ReadonlyMap<string, number>;
}

const queryLengthMax = 200;
const phraseWordsMax = 3;
const prefixLengthMin = 3;
const likeness = { same: 1, stem: 0.85, prefix: 0.9, typo: 0.9 } as const;

/** Collects the words of texts. */
export const vocabularyOf = (texts: readonly (readonly string[])[]): Vocabulary => {
  const phrases = new Map<string, readonly string[]>();
  for (const words of texts)
    for (let from = 0; from < words.length; from++)
      for (let to = from + 2; to <= Math.min(words.length, from + phraseWordsMax); to++)
        phrases.set(words.slice(from, to).join(""), words.slice(from, to));
  return { stems: new Map([...new Set(texts.flat())].map((word) => [word, stemOf(word)])), phrases };
};

/** The candidates with the fewest typos. */
const nearestTo = (typed: string, candidates: Iterable<string>): readonly string[] => {
  const near = [...candidates].map((word) => ({ word, typos: typosIn(typed, word) ?? Infinity }));
  const fewest = Math.min(...near.map(({ typos }) => typos));
  return fewest === Infinity ? [] : near.filter(({ typos }) => typos === fewest).map(({ word }) => word);
};

/** A known word is taken as it is. Only an unknown one may be unfinished or misspelled. */
const meaningsOf = (word: string, isLast: boolean, { stems }: Vocabulary): ReadonlyMap<string, number> => {
  const meanings = new Map<string, number>();
  const add = (meant: string, share: number): void => {
    for (const [other, stem] of stems)
      if (stem === stemOf(meant))
        meanings.set(other, Math.max(meanings.get(other) ?? 0, share * (other === meant ? 1 : likeness.stem)));
  };
  add(word, likeness.same);
  if (stems.has(word) || isFiller(word)) return meanings;
  if (isLast || word.length >= prefixLengthMin)
    for (const other of stems.keys()) if (other.startsWith(word)) meanings.set(other, likeness.prefix);
  if (meanings.size === 0) for (const other of nearestTo(word, stems.keys())) add(other, likeness.typo);
  return meanings;
};

/** Splits a word that the texts write as several: `multipaxos`. */
const split = (word: string, { stems, phrases }: Vocabulary): readonly string[] =>
  stems.has(word) || isFiller(word) ? [word] : (phrases.get(word) ?? [word]);

/** Reads a query. Spaces may be missing or extra, and the last word may be unfinished. */
export const termsOf = (query: string, vocabulary: Vocabulary): readonly Term[] => {
  const typed = plainWords(query.slice(0, queryLengthMax)).split(" ");
  const terms = new Map<string, Term>();
  for (let at = 0; at < typed.length; at++) {
    const pair = typed.slice(at, at + 2).join(" ");
    const [joined = ""] = wordsOf(pair.replace(" ", ""));
    const isOneWord =
      pair.includes(" ") && vocabulary.stems.has(joined) && !vocabulary.phrases.has(wordsOf(pair).join(""));
    const text = isOneWord ? pair : typed[at]!;
    if (isOneWord) at++;
    for (const word of (isOneWord ? [joined] : wordsOf(text)).flatMap((one) => split(one, vocabulary))) {
      const meanings = meaningsOf(word, at === typed.length - 1, vocabulary);
      const isMisspelledFiller = meanings.size > 0 && [...meanings.keys()].every(isFiller);
      terms.set(word, { typed: text, isFiller: isFiller(word) || isMisspelledFiller, meanings });
    }
  }
  return [...terms.values()];
};
