/** A part of a text. It has a term if it is that term's first occurrence. */
export interface TextPart {
  readonly text: string;
  readonly term?: string;
}

/** Matches a term in the singular or the plural, with spaces or hyphens between its words. */
const sourceOf = (term: string): string =>
  `${term
    .trim()
    .split(/[\s-]+/)
    .map((word) => RegExp.escape(word))
    .join("[\\s-]+")
    .replace(/y$/i, "(?:y|ies)")}(?:e?s)?`;

/** Whether a text is just this term, in any case, and in the singular or the plural. */
export const isTerm = (text: string, term: string): boolean => new RegExp(`^${sourceOf(term)}$`, "iu").test(text);

const partsAround = (part: TextPart, term: string): readonly TextPart[] | undefined => {
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}-])${sourceOf(term)}(?![\\p{L}\\p{N}-])`, "iu");
  const match = part.term === undefined ? pattern.exec(part.text) : null;
  if (match === null) return undefined;
  const after = part.text.slice(match.index + match[0].length);
  return [{ text: part.text.slice(0, match.index) }, { text: match[0], term }, { text: after }];
};

/** Splits a text at the first occurrence of each term. A longer term wins: `commit index` is not also `commit`. */
export const splitAtTerms = (text: string, terms: readonly string[]): readonly TextPart[] => {
  let parts: readonly TextPart[] = [{ text }];
  for (const term of [...new Set(terms)].filter((one) => one.trim() !== "").sort((a, b) => b.length - a.length)) {
    const splits = parts.map((part) => partsAround(part, term));
    const at = splits.findIndex((split) => split !== undefined);
    if (at >= 0) parts = parts.toSpliced(at, 1, ...splits[at]!);
  }
  return parts.filter((part) => part.text !== "");
};

/** The terms that occur in a text, in the order of the text. */
export const termsIn = (text: string, terms: readonly string[]): readonly string[] =>
  splitAtTerms(text, terms).flatMap(({ term }) => term ?? []);
