import type { Change } from "./change-text.ts";
import { heldPattern } from "./disk-text.ts";
import { depthOf } from "./link-layers.ts";
import { isContent, mentions, type Named } from "./named.ts";
import type { Step } from "./run-steps.ts";

/** Names of variables that hold a reading of a clock, which the diagram's time column already tells. */
export const isTime = (name: string): boolean => /(?:At|Ms|Us|Since|Until)$/.test(name);

/** What each layer of a stack costs its variables in rank. The top module is the one that the property is about. */
export const layerRank = 3;

/** Above the rank of any variable. */
const viewRank = 100;

/** Returns a function that orders the changes of a row. A row has room for a few, so the most telling come first. */
export const changeRanking = (
  steps: readonly Step[],
  named: Named,
  port: string,
): ((changes: readonly Change[]) => Change[]) => {
  const counts = new Map<string, number>();
  for (const { changes } of steps)
    for (const pattern of new Set(changes.map((change) => change.pattern)))
      counts.set(pattern, (counts.get(pattern) ?? 0) + 1);
  const rankOf = ({ pattern, name, source, value, module = "" }: Change): number => {
    // The changes in views are in order already.
    if (source === "view") return viewRank;
    if (pattern === heldPattern) return -viewRank;
    const shown = named.values.filter(({ isIn }) => isIn(value));
    // A small number occurs in many variables by chance.
    const isDistinct = shown.some(({ text }) => !/^\d$/.test(text));
    return (
      (isDistinct ? 4 : 0) +
      (mentions(named, pattern) ? 2 + Math.min(1, shown.length) : 0) +
      (source === "disk" || isContent(name) ? 2 : 0) +
      (isTime(name) ? -2 : 0) +
      // A word in quotes is usually a role or a phase.
      (/^"[a-z -]+"$/.test(value) ? 2.5 : 0) +
      1 / counts.get(pattern)! -
      layerRank * depthOf(module, port) -
      pattern.split(".").length / 4
    );
  };
  return (changes) =>
    changes
      .map((change) => ({ change, rank: rankOf(change) }))
      .sort((one, other) => other.rank - one.rank)
      .map(({ change }) => change);
};
