import type { NodeId, TraceHeader } from "../../../model/index.ts";
import { ELLIPSIS } from "../../../model/plain/describe.ts";

/** What the sentence of a verdict names. */
export interface Named {
  readonly processes: readonly NodeId[];
  /** Quoted strings and numbers. */
  readonly values: readonly NamedValue[];
  /** Its words, in lower case. */
  readonly words: ReadonlySet<string>;
}

export interface NamedValue {
  readonly text: string;
  /** The word before a number, which may say what it is: `token` in "token 4". */
  readonly noun: string | undefined;
  /** Whether a text shows the value. */
  readonly isIn: (text: string) => boolean;
  /** Where a text shows it, or -1. */
  readonly placeIn: (text: string) => number;
}

/** Matches a text only as a whole, so that `p1` is not found in `p10`, nor `4` in `14` or `4.5`. */
const asWhole = (text: string, before: string): RegExp =>
  new RegExp(`(?<!${before})${RegExp.escape(text)}(?!\\w|\\.\\d)`, "g");

const valuesMax = 12;

const valuesIn = (clause: string): readonly NamedValue[] => {
  const found = [...clause.matchAll(/"((?:[^"…\\]|\\.)*)["…]|(?:([A-Za-z]+) )?(?<![\w.])(\d+(?:\.\d+)?)(?!\w)/g)];
  // A string that the sentence has cut short can't be looked up.
  const whole = found.filter(([text]) => text !== '""' && !text.endsWith(ELLIPSIS));
  const values = whole.map(([, string, noun, number]): NamedValue => {
    const text = string ?? number!;
    // Labels may join a number to a letter, as in `t2` for term 2.
    const pattern = asWhole(text, string === undefined ? "[\\d.]" : "\\w");
    return {
      text,
      noun: noun?.toLowerCase(),
      isIn: (other) => other.search(pattern) >= 0,
      placeIn: (other) => other.search(pattern),
    };
  });
  return [...new Map(values.map((value) => [`${value.noun} ${value.text}`, value])).values()].slice(0, valuesMax);
};

/** Finds the processes and values in a verdict's sentence. The property may be a user's, and gives no help. */
export const namedIn = (clause: string, { nodes }: Pick<TraceHeader, "nodes">): Named => {
  const processes: NodeId[] = [];
  // Events are found by `focusOn`, and neither a hash nor an exception's place in the source is a value of the run.
  let rest = clause.replace(/\bevent \d+\b|\bhas(?: hash)? \d{9,}|\S+:\d+(?::\d+)?/g, "");
  for (const { id, name } of nodes.toSorted((one, other) => other.name.length - one.name.length)) {
    const without = name === "" ? rest : rest.replace(asWhole(name, '[\\w"]'), "");
    if (without !== rest) processes.push(id);
    rest = without;
  }
  // The tag of a union is a name, which labels show in their own way or not at all.
  rest = rest.replace(/\bkind: "[^"]*"/g, "");
  // The names of the fields of a value, in parentheses, say nothing about the variables.
  const prose = rest.replace(/\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)/g, "");
  return { processes, values: valuesIn(rest), words: new Set(prose.toLowerCase().match(/[a-z]{4,}/g)) };
};

/** Names that protocols commonly give to what they replicate. */
export const isContent = (name: string): boolean => /^(?:data|state|store|values?)$/.test(name);

/** Whether the verdict uses a word of a variable's name: "committed" for `commitIndex`. */
export const mentions = ({ words }: Named, name: string): boolean => {
  const stems = (name.match(/[A-Za-z][a-z]{3,}/g) ?? []).map((part) => part.toLowerCase().slice(0, 4));
  return [...words].some((word) => stems.includes(word.slice(0, 4)));
};

/** Whether the verdict uses every word of a variable's name, apart from a suffix for times. */
export const spellsOut = (named: Named, name: string): boolean =>
  name
    .replace(/(?:At|Ms|Until)$/, "")
    .split(/(?=[A-Z])/)
    .every((word) => named.words.has(word.toLowerCase()));
