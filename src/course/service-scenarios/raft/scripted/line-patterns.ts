import { assert, type NodeId } from "../../../../model/index.ts";

/**
 * The values parsed from a line of a script. For example, the pattern `S proposes WORDS` and the line `s1 proposes a b`
 * give `s: 0` and `words: ["a", "b"]`. Fields that the pattern does not use are -1, 0 or empty.
 */
export interface Placeholders {
  readonly s: NodeId;
  readonly to: NodeId;
  readonly list: readonly NodeId[];
  readonly others: readonly NodeId[];
  readonly n: number;
  readonly words: readonly string[];
  readonly kind: string;
}

/** The syntax of one kind of script line, such as `S crashes`, and its handler. Words in capitals are placeholders. */
export interface LinePattern<T> {
  readonly form: string;
  readonly handler: T;
}

const server = "s\\d+";
const patterns: { readonly [part: string]: string } = {
  S: `(?<s>${server})`,
  TO: `(?<to>${server})`,
  LIST: `(?<list>${server}(?: ${server})*)`,
  OTHERS: `(?<others>${server}(?: ${server})*)`,
  N: "(?<n>\\d+)",
  WORDS: "(?<words>.+)",
  KIND: "(?<kind>[A-Z]\\w+)",
};

const compiled = new Map<string, RegExp>();

const patternOf = (form: string): RegExp =>
  compiled.getOrInsertComputed(
    form,
    () => new RegExp(`^${form.replace(/\b[A-Z]+\b/g, (part) => patterns[part] ?? part)}$`),
  );

const nodeOf = (name: string | undefined): NodeId => (name === undefined ? -1 : Number(name.slice(1)) - 1);
const nodesOf = (names: string | undefined): NodeId[] => (names === undefined ? [] : names.split(" ").map(nodeOf));

/** Finds the first pattern that matches a line, and parses the placeholders. Throws if none matches. */
export const parseLine = <T>(
  line: string,
  forms: readonly LinePattern<T>[],
): { readonly handler: T; readonly parts: Placeholders } => {
  for (const { form, handler } of forms) {
    const groups = patternOf(form).exec(line)?.groups;
    if (groups === undefined && !patternOf(form).test(line)) continue;
    const { s, to, list, others, n, words, kind } = groups ?? {};
    const parts = {
      s: nodeOf(s),
      to: nodeOf(to),
      list: nodesOf(list),
      others: nodesOf(others),
      n: Number(n ?? 0),
      words: words?.split(" ") ?? [],
      kind: kind ?? "",
    };
    return { handler, parts };
  }
  assert(false, `"${line}" is not a valid line of a script`);
};
