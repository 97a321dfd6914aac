import type { NodeId } from "../../../model/index.ts";

/** Private-use characters that delimit a list of process ids in a message. */
const begin = "\uE000";
const end = "\uE001";

/**
 * A placeholder for process names in a violation message: `${processNames(2)} waits` is displayed as "id3 waits" if
 * process 2 is named id3. The rest of such a message is left unchanged.
 */
export const processNames = (...nodes: readonly NodeId[]): string => `${begin}${nodes.join()}${end}`;

const placeholder = /\uE000([\d,]*)\uE001/g;
const processPhrase = /\b([Pp]rocess) (\d+)\b(?!(?:,| and|, and) \d)/g;

/**
 * Puts `word` before a name, as in "process p2". A name with a space, such as "client 2", already says what it is and
 * stays unchanged.
 */
const described = (word: string, name: string): string => (name.includes(" ") ? name : `${word} ${name}`);

/**
 * Replaces process ids in a message with the names used in the diagram. If the message has no `processNames`
 * placeholder, phrases like "process 2" are replaced instead, provided that all their numbers are ids of this run.
 * The message is a property's own, and users' properties rely on both forms.
 */
export const withNames = (clause: string, names: readonly string[]): string => {
  const nameOf = (id: string): string => names[Number(id)] ?? id;
  if (clause.includes(begin))
    return clause.replace(placeholder, (_, ids: string) => ids.split(",").map(nameOf).join(", "));
  const isOfThisRun = [...clause.matchAll(processPhrase)].every(([, , id]) => names[Number(id)] !== undefined);
  return isOfThisRun
    ? clause.replace(processPhrase, (_, word: string, id: string) => described(word, nameOf(id)))
    : clause;
};
