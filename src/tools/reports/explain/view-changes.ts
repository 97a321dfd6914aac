// Describes a step by what it changed in the scenario's views.

import type { Cell, StateView } from "../../simulator/index.ts";
import { oneLine } from "../../trace/view/event-text.ts";
import type { Change } from "./change-text.ts";

/** What the views say about one process: the cells of its rows in tables, and its lists. */
export interface Facts {
  readonly cells: ReadonlyMap<string, string>;
  readonly lists: ReadonlyMap<string, readonly Cell[]>;
}

/** The name of a list is its title without a remark in parentheses. */
const nameOf = (title: string): string => title.replace(/ \(.*/, "").toLowerCase();

export const cellText = ({ text, detail }: Cell): string =>
  detail === undefined || detail === "" ? text : `${text} ${detail}`;

/** Undefined if no table has a row for the process. */
export const factsOf = (views: readonly StateView[], process: string): Facts | undefined => {
  const cells = new Map<string, string>();
  const lists = new Map<string, readonly Cell[]>();
  const isOwn = ({ name }: { readonly name: string }): boolean => name === process;
  for (const view of views) {
    if (view.kind === "lists") lists.set(nameOf(view.title), view.rows.find(isOwn)?.items ?? []);
    if (view.kind !== "table") continue;
    for (const [at, cell] of view.rows.find(isOwn)?.cells.entries() ?? []) cells.set(view.columns[at]!, cellText(cell));
  }
  return cells.size === 0 ? undefined : { cells, lists };
};

const changeOf = (name: string, sign: string, value: string, text: string): Change => ({
  pattern: `${name} ${sign}`,
  name,
  source: "view",
  value,
  text: oneLine(text),
});

/** A list of at least this many items may be a window on a longer one. */
const windowMin = 6;

/** The `text` of an item identifies it, and its `detail` may change. */
const listChanges = (name: string, before: readonly Cell[], after: readonly Cell[]): readonly Change[] => {
  const old = new Map(before.map((item) => [item.text, item]));
  const kept = new Set(after.map(({ text }) => text));
  const isWindow = after.length >= Math.max(windowMin, before.length);
  const scrolled = isWindow ? before.findIndex(({ text }) => kept.has(text)) : 0;
  const listed = (sign: string, items: readonly string[]): readonly Change[] =>
    items.length === 0 ? [] : [changeOf(name, sign, items.join(", "), `${name} ${sign} ${items.join(", ")}`)];
  const removed = before.slice(Math.max(0, scrolled)).flatMap(({ text }) => (kept.has(text) ? [] : text));
  // A log that is compacted loses its start, which must not look like the loss of its latest entries.
  const losesStart =
    removed.length > 1 &&
    kept.has(before.at(-1)!.text) &&
    removed[0] === before[0]!.text &&
    removed.at(-1) === before[removed.length - 1]!.text;
  const added = after.filter(({ text }) => !old.has(text));
  const updated = after.filter(({ text, detail }) => old.has(text) && old.get(text)!.detail !== detail);
  return [
    ...(losesStart ? listed("drops all up to", removed.slice(-1)) : listed("-=", removed)),
    ...listed("+=", added.map(cellText)),
    ...updated.map((item) => changeOf(name, "=", cellText(item), `${name}: ${cellText(item)}`)),
  ];
};

/** Words, such as a role, come first, and then the lists. Numbers come last, since they mostly follow from those. */
export const viewChanges = (before: Facts, after: Facts): readonly Change[] => {
  const cells = [...after.cells].flatMap(([name, value]) => {
    const old = before.cells.get(name);
    return old === value ? [] : changeOf(name, "=", value, `${name}: ${old ?? "–"} → ${value}`);
  });
  const lists = [...new Set([...before.lists.keys(), ...after.lists.keys()])].flatMap((name) =>
    listChanges(name, before.lists.get(name) ?? [], after.lists.get(name) ?? []),
  );
  const isWord = ({ value }: Change): boolean => /^[a-z]/i.test(value);
  return [...cells.filter(isWord), ...lists, ...cells.filter((cell) => !isWord(cell))];
};
