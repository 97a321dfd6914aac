import { glossary } from "./glossary.ts";
import type { GlossaryEntry } from "./glossary-entry.ts";
import { sum } from "./ranked-search.ts";
import { likeness, type Term, type Vocabulary, withCompounds } from "./search-terms.ts";
import { isFiller, wordsOf } from "./search-words.ts";

/** A name of a glossary entry, in the words of a vocabulary. */
export interface Name {
  readonly entry: GlossaryEntry;
  readonly words: readonly string[];
}

const definitionsMax = 2;
/** A shorter query is more likely the start of a word that is still being typed than a term. */
const unfinishedLengthMin = 4;
/** The words that may precede a term in a question about its meaning. */
const askingForMeaning = new Set("a an are define definition explain is meaning of the what".split(" "));

const likenessOf = ({ typed, meanings }: Term, word: string): number => {
  const share = meanings.get(word) ?? 0;
  return share < likeness.same && typed.length < unfinishedLengthMin ? 0 : share;
};

/** The entries whose name is just these terms, apart from filler words. Only the closest spelling counts. */
const named = (terms: readonly Term[], names: readonly Name[]): readonly GlossaryEntry[] => {
  const scores = names.map(({ words }) => {
    const topical = words.filter((word) => !isFiller(word));
    return topical.length === terms.length ? Math.min(...terms.map((term, at) => likenessOf(term, topical[at]!))) : 0;
  });
  const best = Math.max(...scores);
  return best === 0 ? [] : [...new Set(names.filter((_, at) => scores[at] === best).map(({ entry }) => entry))];
};

/**
 * The entries of one or two names that together have all these terms. The names may share a word, as in `Lamport and
 * vector clocks`. Another form of a word doesn't count: `atomic clock` is not about atomicity.
 */
const covering = (terms: readonly Term[], names: readonly Name[]): readonly GlossaryEntry[] => {
  const placeOf = (word: string): number => terms.findIndex((term) => likenessOf(term, word) > likeness.stem);
  const present = names
    .map(({ entry, words }) => ({ entry, places: words.filter((word) => !isFiller(word)).map(placeOf) }))
    .filter(({ places }) => places.length > 0 && !places.includes(-1))
    .toSorted((a, b) => b.places.length - a.places.length);
  const choices = [...present.map((one) => [one]), ...present.flatMap((one) => present.map((other) => [one, other]))];
  const choice = choices.find((some) => new Set(some.flatMap(({ places }) => places)).size === terms.length) ?? [];
  return [...new Set(choice.toSorted((a, b) => sum(a.places) - sum(b.places)).map(({ entry }) => entry))];
};

/** The glossary's answer to a query. */
export interface Definitions {
  readonly entries: readonly GlossaryEntry[];
  /** Whether the query is a single term of the glossary, whose words mean something else when they stand alone. */
  readonly isOneTerm: boolean;
}

export const glossaryNamesIn = ({ stems }: Vocabulary): readonly Name[] =>
  glossary.flatMap((entry) => entry.names.map((name) => ({ entry, words: withCompounds(wordsOf(name), stems) })));

/** The definitions of the term that a query names, or of both terms if it names two: `safety and liveness`. */
export const findDefinitions = (terms: readonly Term[], names: readonly Name[]): Definitions => {
  const topical = terms.filter((term) => !term.isFiller);
  // "Distributed system" consists of filler words.
  if (topical.length === 0) {
    const isAsked = ({ words }: Name): boolean =>
      words.every((word, at) => terms.at(at - words.length)?.meanings.get(word) === 1) &&
      terms.slice(0, -words.length).every(({ typed }) => askingForMeaning.has(typed));
    return { entries: names.filter(isAsked).map(({ entry }) => entry), isOneTerm: false };
  }
  const whole = named(topical, names);
  const isOneTerm = whole.length > 0;
  return { entries: isOneTerm ? whole.slice(0, definitionsMax) : covering(topical, names), isOneTerm };
};
