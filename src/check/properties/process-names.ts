import type { NodeId } from "../../model/index.ts";

/** Characters that no text has: between them stand the ids of processes. */
const [begin, end] = ["\uE000", "\uE001"];

/**
 * Processes in the clause of a property, shown by their names: `${processNames(2)} waits` becomes "id3 waits". A clause with
 * such names is otherwise left as it is.
 */
export const processNames = (...nodes: readonly NodeId[]): string => `${begin}${nodes.join()}${end}`;

const marked = /\uE000([\d,]*)\uE001/g;
const spoken = /\b([Pp]rocess) (\d+)\b(?!(?:,| and|, and) \d)/g;

/** "process p2", but "client 2": a name of several words says what the process is. */
const described = (word: string, name: string): string => (name.includes(" ") ? name : `${word} ${name}`);

/**
 * A clause with the names of the diagram. Without `processNames` the words "process 2" are taken for a process of this run,
 * unless the clause also numbers one that there is not: then its numbers mean something else.
 */
export const withNames = (clause: string, names: readonly string[]): string => {
  const nameOf = (id: string): string => names[Number(id)] ?? id;
  if (clause.includes(begin)) return clause.replace(marked, (_, ids: string) => ids.split(",").map(nameOf).join(", "));
  const isOfThisRun = [...clause.matchAll(spoken)].every(([, , id]) => names[Number(id)] !== undefined);
  return isOfThisRun ? clause.replace(spoken, (_, word: string, id: string) => described(word, nameOf(id))) : clause;
};
