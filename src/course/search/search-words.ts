// What a word is, for the search of the course and for that of the site. VitePress sends `wordsOf` and `termsOf` to the
// browser as text, so these two can use nothing else from this file.

/** The words of a text: lower case, singular, American, and with digits spelled out. A paper's figure is one word. */
export const wordsOf = (text: string): string[] => {
  const numerals = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
  return text
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/\p{M}|['’]s\b/gu, "")
    .replaceAll(/ *\+ */g, "+")
    .replaceAll(/\bfigure\s+(?=\d)/g, "figure")
    .split(/[^\p{L}\p{N}+]+/u)
    .filter((word) => word !== "")
    .map((word) => {
      if (/^\d$/.test(word)) return numerals[Number(word)]!;
      const american = word.replace(/(?<=.{3})is(?=e[sd]?$|a[bt]|ing$)/, "iz").replace(/(?<=.{3})our/, "or");
      if (word.length < 4 || /(?:[isu]|paxo)s$/.test(word)) return american;
      return american.replace(/ies$/, "y").replace(/(?<=ss|sh|tch)es$|s$/, "");
    });
};

/**
 * The terms under which MiniSearch stores a word of a `field`, or looks for a word of a query. A query needs only the
 * stem, which is the same for `detector` and `detection`. Words without meaning have no terms.
 */
export const termsOf = (word: string, field?: string): string[] => {
  if (/^(an?|the|of|to|in|is|are|do|doe|how|what|i|my|and|between)$/.test(word)) return [];
  const stem = word
    // `Serializable` names a property, which has nothing to do with `serialization`.
    .replace(/izab(?:le|ility)$/, "izab")
    .replace(/(?<=.{4})(?:[ai]bility|[ai]ble|ation|ated?|enc[ey]|ent|anc[ey]|ant|ion|ing|ity|ous|ed|or|ly|e|y)$/, "");
  return field === undefined || stem === word ? [stem] : [stem, word];
};

/** Words that occur in questions about any topic. They break ties, but a match on these words alone is not a result. */
const fillers: ReadonlySet<string> = new Set(
  `about algorithm as at be by can challenge chapter computing concept course define
  definition demo describe diagram difference distributed during exam example explain explained
  explanation for from if intro introduction it kind lecture lesson main make me mean meaning
  mechanism method need note on or paper please possible problem proof property protocol result
  scenario should show simple simulation slide system that their theorem there this tutorial type
  understand use used using versus visualization vs we when which who why with work would you`.split(/\s+/),
);

export const isFiller = (word: string): boolean => fillers.has(word) || termsOf(word).length === 0;

const fillerPhrase = /^(?:key (?:challenge|concept|difference|idea|problem|property)|what happen)$/;

/** Whether a topical word is only part of the question here, as `key` is in `the key problems`. */
export const isInFillerPhrase = (words: readonly string[], at: number): boolean =>
  [at - 1, at].some((from) => fillerPhrase.test(`${words[from]} ${words[from + 1]}`));
