import MiniSearch, { type SearchResult } from "minisearch";
import { isFiller, isInFillerPhrase, termsOf, wordsOf } from "./search-words.ts";
import { nearestTo } from "./typos.ts";

/** A text about an item, and how well it identifies the item: 1 for its name, less for a description. */
export type WeightedText = readonly [text: string, weight: number];

/** Something that a search can find. */
export interface SearchEntry<Item> {
  readonly item: Item;
  readonly texts: readonly WeightedText[];
}

/** A word of a query. */
export interface QueryWord {
  readonly typed: string;
  readonly isFiller: boolean;
  /** The word itself, or what it means if it is unfinished or misspelled. Empty if the texts have no such word. */
  readonly meanings: readonly string[];
}

export interface Match<Item> {
  readonly item: Item;
  readonly score: number;
  /** Whether its texts have each word of the query that is not a filler. */
  readonly hasAllWords: boolean;
}

const queryLengthMax = 200;
const prefixLengthMin = 3;
/** A *phrase* is a pair of words of the query. It is a *compound* if some text writes it as one word. */
const boosts = { filler: 0.1, phrase: 0.3, compound: 2 } as const;
/** An item's best text counts fully, and the next two add this share. That breaks ties between equal names. */
const repeatShare = 0.2;

/** Adjacent words without their space. They match `splitbrain`, and favour texts that have the query's phrases. */
const pairsOf = (words: readonly string[]): string[] =>
  words.slice(1).flatMap((second, at) => (words[at]!.length > 1 && !isFiller(words[at]!) ? [words[at] + second] : []));

/** `Lamport and vector clocks` also has the phrase `Lamport clocks`. */
const phrasesOf = (words: readonly string[]): readonly string[] => {
  const shortened = words.join(" ").replace(/ (?:and|or|vs|versus) \S+/, "");
  return [...pairsOf(words), ...pairsOf(shortened.split(" "))];
};

/** A word counts in its own form and in its stem, so that the form of the query ranks first. */
const allTermsOf = ({ meanings }: QueryWord): readonly string[] => meanings.flatMap((word) => termsOf(word, "words"));

/** The options for a query that consists of terms. */
const asGiven = { tokenize: (term: string) => [term], processTerm: (term: string) => term };

/** MiniSearch multiplies by the number of terms that match, but one word of a query may be three terms here. */
const scoreOf = ({ score, queryTerms }: SearchResult): number => score / queryTerms.length;

/** Ranks items by their texts with MiniSearch, in which each text is a document. */
export class TextIndex<Item> {
  readonly #texts: readonly { readonly item: Item; readonly weight: number; readonly words: readonly string[] }[];
  readonly #words: ReadonlySet<string>;
  readonly #index = new MiniSearch({
    fields: ["words", "pairs"],
    tokenize: (text) => text.split(" "),
    processTerm: (word, field) => (field === "pairs" ? word : termsOf(word, field)),
  });

  constructor(entries: readonly SearchEntry<Item>[]) {
    this.#texts = entries.flatMap(({ item, texts }) =>
      texts.map(([text, weight]) => ({ item, weight, words: wordsOf(text) })),
    );
    this.#words = new Set(this.#texts.flatMap(({ words }) => words));
    for (const [id, { words }] of this.#texts.entries())
      this.#index.add({ id, words: words.join(" "), pairs: pairsOf(words).join(" ") });
  }

  /** Reads a query. The last word may be unfinished. */
  read(query: string): readonly QueryWord[] {
    const words = wordsOf(query.slice(0, queryLengthMax));
    return words.map((typed, at) => {
      const meanings = this.#meaningsOf(typed, at === words.length - 1);
      const meansFiller = meanings.length > 0 && meanings.every(isFiller);
      return { typed, meanings, isFiller: meansFiller || isInFillerPhrase(words, at) };
    });
  }

  /** The items that have some word of a query, the best one first. Equal ones keep the order of the entries. */
  find(query: readonly QueryWord[]): readonly Match<Item>[] {
    const topical = query.some((word) => !word.isFiller) ? query.filter((word) => !word.isFiller) : query;
    // A query of mostly unknown words is about something else.
    if (2 * topical.filter(({ meanings }) => meanings.length === 0).length > topical.length) return [];
    const phrases = phrasesOf(query.map(({ typed }) => typed));
    const boostsByTerm = new Map([
      ...phrases.map((phrase) => [phrase, this.#words.has(phrase) ? boosts.compound : boosts.phrase] as const),
      ...query.flatMap((word) => allTermsOf(word).map((term) => [term, word.isFiller ? boosts.filler : 1] as const)),
    ]);
    const matches = [...this.#resultsByItem(boostsByTerm)].flatMap(([item, results]) => {
      const terms = new Set(results.flatMap((result) => result.terms));
      const isFound = (word: QueryWord): boolean =>
        allTermsOf(word).some((term) => terms.has(term)) ||
        phrases.some((phrase) => phrase.includes(word.typed) && terms.has(phrase));
      const [best = 0, second = 0, third = 0] = results.map(scoreOf).toSorted((one, other) => other - one);
      const shareFound = topical.filter(isFound).length / topical.length;
      const score = shareFound * (best + repeatShare * (second + third));
      return shareFound > 0 ? [{ item, score, hasAllWords: shareFound === 1 }] : [];
    });
    return matches.toSorted((one, other) => other.score - one.score);
  }

  #resultsByItem(boostsByTerm: ReadonlyMap<string, number>): ReadonlyMap<Item, readonly SearchResult[]> {
    const results = this.#index.search(
      { combineWith: "OR", queries: [...boostsByTerm.keys()] },
      {
        ...asGiven,
        boostTerm: (term) => boostsByTerm.get(term)!,
        boostDocument: (id) => this.#texts[id]!.weight,
      },
    );
    const byItem = new Map<Item, SearchResult[]>(this.#texts.map(({ item }) => [item, []]));
    for (const result of results) byItem.get(this.#texts[result.id]!.item)!.push(result);
    return byItem;
  }

  /** Only an unknown word is treated as unfinished or misspelled. */
  #meaningsOf(typed: string, isLast: boolean): readonly string[] {
    if (this.#words.has(typed) || isFiller(typed)) return [typed];
    const words = [...this.#words];
    const completed = isLast || typed.length >= prefixLengthMin ? words.filter((word) => word.startsWith(typed)) : [];
    if (completed.length > 0) return completed;
    const isOtherForm = this.#index.search({ queries: termsOf(typed, "words") }, asGiven).length > 0;
    return isOtherForm ? [typed] : nearestTo(typed, words);
  }
}
