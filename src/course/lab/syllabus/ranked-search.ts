import { type Term, type Vocabulary, withCompounds } from "./search-terms.ts";
import { isFiller, wordsOf } from "./search-words.ts";

/** A text about an item, and how well it identifies the item: 1 for its name, less for a description. */
export type WeightedText = readonly [text: string, weight: number];

/** Something that a search can find. */
export interface SearchEntry<Item> {
  readonly item: Item;
  readonly texts: readonly WeightedText[];
}

interface Field {
  readonly words: readonly string[];
  readonly weight: number;
}

/** A term, and how much it says about the topic: a rare word says more than a common one. */
interface WeightedTerm extends Term {
  readonly weight: number;
}

const fillerWeight = 0.1;
/**
 * If several fields contain a word, the best field counts fully and the next two add this share of their weight. That
 * breaks ties between entries with the same name.
 */
const repeatShare = 0.1;
/** A match is listed only if its score is at least this fraction of the best score. */
const shareOfBestMin = 0.55;
/** The lowest score that is listed. A lower score means that only a stray word of a description matches. */
const scoreMin = 0.2;

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

const likenessIn = ({ words }: Field, { meanings }: Term): number =>
  words.reduce((best, word) => Math.max(best, meanings.get(word) ?? 0), 0);

const has = (fields: readonly Field[], term: Term): boolean => fields.some((field) => likenessIn(field, term) > 0);

/** The weighted share of the query that is matched. */
const shareOf = (terms: readonly WeightedTerm[], match: (term: Term) => number): number =>
  sum(terms.map((term) => term.weight * match(term))) / sum(terms.map(({ weight }) => weight));

/** How closely a query equals a field, from 0 to 1. It is 1 if the query has all of the field's words and no others. */
const sameness = (field: Field, terms: readonly WeightedTerm[]): number => {
  const sizeOf = (word: string): number => (isFiller(word) ? fillerWeight : 1);
  const asked = field.words.filter((word) => terms.some(({ meanings }) => meanings.has(word)));
  if (asked.length === 0) return 0;
  return (sum(asked.map(sizeOf)) / sum(field.words.map(sizeOf))) * shareOf(terms, (term) => likenessIn(field, term));
};

const bestAndRepeats = (values: readonly number[]): number => {
  const [best = 0, next = 0, third = 0] = values.toSorted((a, b) => b - a);
  return best + repeatShare * (next + third);
};

const scoreOf = (fields: readonly Field[], terms: readonly WeightedTerm[]): number => {
  const covered = shareOf(terms, (term) =>
    bestAndRepeats(fields.map((field) => field.weight * likenessIn(field, term))),
  );
  return covered === 0 ? 0 : covered + bestAndRepeats(fields.map((field) => field.weight * sameness(field, terms)));
};

/** A search that ranks its results, and forgives extra words, typos and other forms of a word. */
export class RankedSearch<Item> {
  readonly #entries: readonly { readonly item: Item; readonly fields: readonly Field[] }[];

  /** @param vocabulary Has at least the words of the entries. Queries must be read with the same vocabulary. */
  constructor(entries: readonly SearchEntry<Item>[], { stems }: Vocabulary) {
    this.#entries = entries.map(({ item, texts }) => ({
      item,
      fields: texts.map(([text, weight]) => ({ words: withCompounds(wordsOf(text), stems), weight })),
    }));
  }

  /** The best match comes first. Equal matches keep the order of the entries. */
  find(all: readonly Term[], needs: "some words" | "all words" = "some words"): readonly Item[] {
    const topical = all.filter((term) => !term.isFiller);
    const isKnown = (term: Term): boolean => this.#entries.some(({ fields }) => has(fields, term));
    const terms = all.filter(isKnown).map((term) => this.#weighted(term));
    const isAbout = (fields: readonly Field[]): boolean =>
      needs === "all words"
        ? topical.length > 0 && topical.every((term) => has(fields, term))
        : (topical.length > 0 ? topical : all).some((term) => has(fields, term));
    const scored = this.#entries
      .filter(({ fields }) => isAbout(fields))
      .map(({ item, fields }) => ({ item, score: scoreOf(fields, terms) }))
      .toSorted((a, b) => b.score - a.score);
    // The more words of a query are unknown, the more likely the query is off topic, so a match needs a higher score.
    const knownShare = 1 - topical.filter((term) => !isKnown(term)).length / Math.max(1, topical.length);
    const needed = Math.max(scoreMin / knownShare, shareOfBestMin * (scored[0]?.score ?? 0));
    return scored.filter(({ score }) => score >= needed).map(({ item }) => item);
  }

  /**
   * Weights a term by inverse document frequency, times the weight of the best field that contains it. So a word that
   * occurs only in descriptions counts little.
   */
  #weighted(term: Term): WeightedTerm {
    if (term.isFiller) return { ...term, weight: fillerWeight };
    const matches = this.#entries
      .map(({ fields }) => Math.max(...fields.map((field) => (likenessIn(field, term) > 0 ? field.weight : 0))))
      .filter((weight) => weight > 0);
    // Use a fourth root instead of the usual logarithm, because the last digits of a logarithm differ between
    // JavaScript engines.
    const rarity = Math.sqrt(Math.sqrt(this.#entries.length / matches.length));
    return { ...term, weight: Math.max(...matches) * rarity };
  }
}
