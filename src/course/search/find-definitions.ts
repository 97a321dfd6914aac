import { glossary } from "../lab/syllabus/glossary.ts";
import type { GlossaryEntry } from "../lab/syllabus/glossary-entry.ts";
import { isFiller, wordsOf } from "./search-words.ts";
import type { QueryWord } from "./text-index.ts";

/** The glossary's answer to a query. */
export interface Definitions {
  readonly entries: readonly GlossaryEntry[];
  /** Whether the query is a single term of the glossary, whose words mean something else when they stand alone. */
  readonly isOneTerm: boolean;
}

const definitionsMax = 2;
/** A shorter query is more likely the start of a word that is still being typed than a term. */
const unfinishedLengthMin = 4;

const means = ({ typed, meanings }: QueryWord, word: string): boolean =>
  typed === word || (typed.length >= unfinishedLengthMin && meanings.includes(word));

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

const names = glossary.flatMap((entry) => entry.names.map((name) => ({ entry, words: wordsOf(name) })));

const entriesOf = (some: readonly { readonly entry: GlossaryEntry }[]): readonly GlossaryEntry[] => [
  ...new Set(some.map(({ entry }) => entry)),
];

/** The entries whose name is just these words, with or without its spaces and filler words. */
const named = (topical: readonly QueryWord[]): readonly GlossaryEntry[] => {
  const joined = topical.map(({ typed }) => typed).join("");
  const isNamed = ({ words }: (typeof names)[number]): boolean => {
    const own = words.filter((word) => !isFiller(word));
    return (
      own.join("") === joined || (own.length === topical.length && own.every((word, at) => means(topical[at]!, word)))
    );
  };
  return entriesOf(names.filter(isNamed));
};

/** The entries of two names that together have all these words. They may share one: `Lamport and vector clocks`. */
const covering = (topical: readonly QueryWord[]): readonly GlossaryEntry[] => {
  const placeOf = (word: string): number => topical.findIndex((one) => means(one, word));
  const present = names
    .map(({ entry, words }) => ({ entry, places: words.filter((word) => !isFiller(word)).map(placeOf) }))
    .filter(({ places }) => places.length > 0 && !places.includes(-1))
    .toSorted((one, other) => other.places.length - one.places.length);
  const choices = [...present.map((one) => [one]), ...present.flatMap((one) => present.map((other) => [one, other]))];
  const choice = choices.find((some) => new Set(some.flatMap(({ places }) => places)).size === topical.length) ?? [];
  return entriesOf(choice.toSorted((one, other) => sum(one.places) - sum(other.places)));
};

/** The definitions of the term that a query names, or of both terms if it names two: `safety and liveness`. */
export const findDefinitions = (query: readonly QueryWord[]): Definitions => {
  const topical = [...new Map(query.map((word) => [word.typed, word])).values()].filter((word) => !word.isFiller);
  // "Distributed system" consists of filler words.
  if (topical.length === 0) {
    const asked = query.map(({ typed }) => typed).join(" ");
    const term = asked.replace(/^((an?|are|define|definition|explain|is|meaning|of|the|what) )*/, "");
    return { entries: entriesOf(names.filter(({ words }) => words.join(" ") === term)), isOneTerm: false };
  }
  const whole = named(topical);
  const isOneTerm = whole.length > 0;
  return { entries: isOneTerm ? whole.slice(0, definitionsMax) : covering(topical), isOneTerm };
};
