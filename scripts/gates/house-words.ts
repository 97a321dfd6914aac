// The word list of the style gate: expressions that readers had to decode, with the usual term for each. Only comments and
// strings are checked. To extend it to another folder, rewrite the text there, then add the folder to `covered`.
import ts from "typescript";

/** Folders and files whose text is checked. */
const covered: readonly string[] = [
  "src/check/",
  "src/cli/",
  "src/entries/",
  "src/explore/",
  "src/lab/",
  "src/model/",
  "src/host/",
  "src/consensus/pbft/",
  "src/server/",
  "src/simulate/",
  "src/textbook/",
  "src/trace/",
  "test/repository/gates/style/src/house-words.ts",
];

/** Values that replay strings, options and other code compare. They stay as they are. */
const values: ReadonlySet<string> = new Set([
  '"patience"',
  '"accuses everybody"',
  '"everybody leads"',
  '"message for nobody"',
]);

/** Words may be on different lines of a comment. */
const between = String.raw`(?:\s|\*|\/\/)+`;
/** Names in backticks, in paths and of parameters are code, not prose. */
const phrase = (pattern: string): RegExp =>
  new RegExp(`(?<!/|@param )\\b${pattern.replaceAll(" ", between)}\\b(?!(?<=\`[\\w.]+)\`)`, "gi");

const houseWords: readonly (readonly [pattern: RegExp, usual: string])[] = [
  [phrase("who(?:m)?ever"), 'name the subject, such as "the client"'],
  [phrase("(?:no|some|every)body"), 'name the subject, such as "no replica"'],
  [phrase("for ever"), 'write "forever"'],
  [phrase("faults? of ours"), 'write "internal error"'],
  [phrase("sa(?:id|ys?|ying) again"), 'write "repeated" or "rewritten"'],
  [phrase("of one's own"), 'write "custom" or "separate"'],
  [phrase("owe[sd]?"), 'write "pending"'],
  [phrase("patience"), 'write "timeout"'],
  [phrase("(?:is|are|was|were) told"), 'write "is notified" or "receives"'],
  [phrase("hears?"), 'write "receives"'],
  [phrase("str(?:ikes?|uck)"), 'write "injects" or "injected"'],
  // "There is no leader" is fine, and so is "is no longer".
  [
    new RegExp(`(?<!\\bthere${between})\\b(?:is|are)${between}no${between}(?!longer\\b|more\\b)[a-z]+`, "gi"),
    'write "is not a" or "is not valid"',
  ],
];

/** A house word in a source file. */
export interface HouseWord {
  readonly position: number;
  readonly text: string;
}

/** Comments and strings of a file, as ranges. */
function* textRanges(source: ts.SourceFile, node: ts.Node): Generator<readonly [from: number, to: number]> {
  const { text } = source;
  const children = node.getChildren(source);
  if (children.length === 0) {
    for (const { pos, end } of ts.getLeadingCommentRanges(text, node.pos) ?? []) yield [pos, end];
    for (const { pos, end } of ts.getTrailingCommentRanges(text, node.end) ?? []) yield [pos, end];
    if (ts.isStringLiteralLike(node) || ts.isTemplateMiddleOrTemplateTail(node) || ts.isTemplateHead(node))
      yield [node.getStart(source), node.end];
  }
  for (const child of children) if (!ts.isJSDoc(child)) yield* textRanges(source, child);
}

/** The house words in the text of a file; `path` is relative to the repository. */
export function* houseWordsIn(source: ts.SourceFile, path: string): Generator<HouseWord> {
  if (!covered.some((place) => path.startsWith(place))) return;
  const seen = new Set<number>();
  for (const [from, to] of textRanges(source, source)) {
    if (seen.has(from)) continue;
    seen.add(from);
    if (values.has(source.text.slice(from, to))) continue;
    for (const [pattern, usual] of houseWords)
      for (const { 0: found, index } of source.text.slice(from, to).matchAll(pattern))
        yield {
          position: from + index,
          text: `"${found.replaceAll(/[\s*/]+/g, " ")}" is hard to understand: ${usual}`,
        };
  }
}
