import { isFiller, isInFillerPhrase, plainWords, stemOf, typosIn, wordsOf } from "./search-words.ts";

/** The words of all texts that are searched. */
export interface Vocabulary {
  /** Each word with its stem. */
  readonly stems: ReadonlyMap<string, string>;
  /** Sequences of adjacent words, keyed by their spelling without spaces, such as `splitbrain`. */
  readonly phrases: ReadonlyMap<string, readonly string[]>;
}

/** A word of a query. */
export interface Term {
  readonly typed: string;
  readonly isFiller: boolean;
  /** The words of the vocabulary that it may mean, each with a likeness above 0 and at most 1. */
  readonly meanings: ReadonlyMap<string, number>;
}

type KnownWords = Pick<ReadonlySet<string>, "has">;

const queryLengthMax = 200;
const phraseWordsMax = 3;
const prefixLengthMin = 3;
export const likeness = { same: 1, stem: 0.85, prefix: 0.9, typo: 0.9 } as const;

/** Whether two adjacent words join into a known word: true for `time out`, but not for `a round`. */
const isCompound = (first: string, second: string | undefined, known: KnownWords): boolean =>
  second !== undefined && !isFiller(first) && known.has(first + second);

/**
 * Joins two adjacent words if another text writes them as one word, so that a query in either spelling finds both
 * texts.
 */
export const withCompounds = (words: readonly string[], known: KnownWords): readonly string[] => {
  const joined: string[] = [];
  for (let at = 0; at < words.length; at++)
    joined.push(isCompound(words[at]!, words[at + 1], known) ? words[at]! + words[++at]! : words[at]!);
  return joined;
};

/** Collects the words of texts. */
export const vocabularyOf = (written: readonly string[]): Vocabulary => {
  const separate = written.map(wordsOf);
  const known = new Set(separate.flat());
  const texts = separate.map((words) => withCompounds(words, known));
  const phrases = new Map<string, readonly string[]>();
  for (const words of texts)
    for (let from = 0; from < words.length; from++)
      for (let to = from + 2; to <= Math.min(words.length, from + phraseWordsMax); to++)
        phrases.set(words.slice(from, to).join(""), words.slice(from, to));
  // Captions use single letters as names, and "B reads" must not make "bread" a known word.
  for (const [spelling, words] of phrases) if (words.some((word) => word.length === 1)) phrases.delete(spelling);
  return { stems: new Map([...new Set(texts.flat())].map((word) => [word, stemOf(word)])), phrases };
};

/** The candidates with the fewest typos. */
const nearestTo = (typed: string, candidates: Iterable<string>): readonly string[] => {
  const near = [...candidates].map((word) => ({ word, typos: typosIn(typed, word) ?? Infinity }));
  const fewest = Math.min(...near.map(({ typos }) => typos));
  return fewest === Infinity ? [] : near.filter(({ typos }) => typos === fewest).map(({ word }) => word);
};

/** The vocabulary words that a typed word may mean. Only an unknown word is treated as unfinished or misspelled. */
const meaningsOf = (word: string, isLast: boolean, { stems }: Vocabulary): ReadonlyMap<string, number> => {
  const meanings = new Map<string, number>();
  const add = (meant: string, share: number): void => {
    const meantStem = stemOf(meant);
    for (const [other, stem] of stems)
      if (stem === meantStem)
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
  const spelled = typed.flatMap(wordsOf);
  const words = withCompounds(spelled, vocabulary.stems).flatMap((word) => split(word, vocabulary));
  return [...new Set(words)].map((word) => {
    const meanings = meaningsOf(word, word === words.at(-1), vocabulary);
    const isMisspelledFiller = meanings.size > 0 && [...meanings.keys()].every(isFiller);
    const isOffTopic = isFiller(word) || isMisspelledFiller || isInFillerPhrase(words, words.lastIndexOf(word));
    return { typed: typed[spelled.indexOf(word)] ?? word, isFiller: isOffTopic, meanings };
  });
};
