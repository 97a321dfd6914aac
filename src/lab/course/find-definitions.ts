import { glossary } from "./glossary.ts";
import type { GlossaryEntry } from "./glossary-entry.ts";
import { type Term, type Vocabulary, withCompounds } from "./search-terms.ts";
import { isFiller, wordsOf } from "./search-words.ts";

interface Name {
  readonly entry: GlossaryEntry;
  readonly words: readonly string[];
}

const definitionsMax = 2;
/** A shorter query is more likely the start of a word that is still being typed than a term. */
const unfinishedLengthMin = 4;

const likenessOf = ({ typed, meanings }: Term, word: string): number => {
  const likeness = meanings.get(word) ?? 0;
  return likeness < 1 && typed.length < unfinishedLengthMin ? 0 : likeness;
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

/** The definitions of the term that a query names, or of both terms if it names two: `safety and liveness`. */
export const findDefinitions = (terms: readonly Term[], { stems }: Vocabulary): readonly GlossaryEntry[] => {
  const names = glossary.flatMap((entry) =>
    entry.names.map((name) => ({ entry, words: withCompounds(wordsOf(name), stems) })),
  );
  const topical = terms.filter((term) => !term.isFiller);
  // "Distributed system" consists of filler words.
  if (topical.length === 0) {
    const isAsked = ({ words }: Name): boolean =>
      words.every((word, at) => terms.at(at - words.length)?.meanings.get(word) === 1);
    return names.filter(isAsked).map(({ entry }) => entry);
  }
  const whole = named(topical, names);
  if (whole.length > 0) return whole.slice(0, definitionsMax);
  for (let at = 1; at < topical.length; at++) {
    const [[first], [second]] = [named(topical.slice(0, at), names), named(topical.slice(at), names)];
    if (first !== undefined && second !== undefined) return [...new Set([first, second])];
  }
  return [];
};
