// Says where two states differ, if a verdict only says that they do.

import { diffPlain, type NodeId } from "../../../model/index.ts";
import type { TraceView } from "../../trace/index.ts";
import { numberText } from "../../trace/view/scalar-text.ts";
import { pathText, valueLabel } from "./change-text.ts";
import { isContent, mentions, type Named } from "./named.ts";
import { keyOf, labelOf, type Variable } from "./process-image.ts";
import { isTime } from "./rank-changes.ts";
import type { StateLog } from "./state-log.ts";

/** A property reports only a clause, which may be a user's. A miss costs the comparison, and changes no verdict. */
const speaksOfDifference = /\b(?:differ|diverge)\w*\b(?! in | by )|\bhas hash\b|\bnot (?:the same|equal)\b/i;
const differencesMax = 4;
const valueWidth = 60;

interface Side {
  readonly name: string;
  readonly variables: readonly Variable[];
}

/** The states after two marked events, or else the final states of two processes that the verdict names. */
const sidesOf = (log: StateLog, { processes }: Named, { nameOf }: TraceView): readonly Side[] => {
  const marks = log.atMarks();
  if (marks.length === 2)
    return marks.map(([{ node, at }, variables]) => ({ name: `${nameOf(node!)} at ${numberText(at)} ms`, variables }));
  return processes.length === 2
    ? processes.map((node: NodeId) => ({ name: nameOf(node), variables: log.variablesOf(node) }))
    : [];
};

/** Sentences on the first differences; none if the verdict is not about two states. */
export const comparisonOf = (clause: string, log: StateLog, named: Named, view: TraceView): readonly string[] => {
  const [one, other] = speaksOfDifference.test(clause) ? sidesOf(log, named, view) : [];
  if (one === undefined || other === undefined) return [];
  const counterparts = new Map(other.variables.map((variable) => [keyOf(variable), variable]));
  // Processes differ in much that is no fault, such as their roles. So the likely subjects of the verdict come first.
  const rankOf = ({ name }: Variable): number => Number(mentions(named, name)) + 2 * Number(isContent(name));
  const candidates = one.variables.filter(({ name }) => !isTime(name)).sort((a, b) => rankOf(b) - rankOf(a));
  const differences = candidates.flatMap((variable) =>
    diffPlain(variable.value, counterparts.get(keyOf(variable))?.value).map((part) => ({ variable, ...part })),
  );
  if (differences.length === 0) return [];
  const lines = differences.slice(0, differencesMax).map(({ variable, path, before, after }) => {
    const [first, second] = [before, after].map(
      (value) => valueLabel(value, variable.name, view.header, valueWidth).text,
    );
    return `${pathText(labelOf(variable, one.variables), path)}: ${first} against ${second}`;
  });
  const more = differences.length > differencesMax ? ["and more"] : [];
  return [`Where ${one.name} and ${other.name} differ:`, ...lines, ...more];
};
