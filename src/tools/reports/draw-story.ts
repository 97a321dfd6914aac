// Draws the story of ordinary programs: calls, requests, faults and restarts, with the programs' output beside them.
import { type EventId, promptReplyPath, type Trace, type TraceEvent } from "../../model/index.ts";
import { counted } from "../../model/text/numbers.ts";
import { traceKinds } from "../trace/index.ts";
import { type DiagramOptions, drawAnnotated } from "../trace/text/diagram.ts";
import { oneLine } from "../trace/view/event-text.ts";
import { isOpaque } from "./examples/transmissions.ts";

/** An event with a row, and what its host says before the next row of the story. */
interface Row {
  readonly event: TraceEvent;
  readonly remarks: string[];
}

const remarksMax = 4;
const remarkLengthMax = 160;

const rowsOf = (events: readonly TraceEvent[], marked: ReadonlySet<EventId>): readonly Row[] => {
  const rows: Row[] = [];
  /** The hosts that act in the last row. */
  let actors: readonly (number | undefined)[] = [];
  for (const event of events) {
    const { id, kind, node, peer, path, name = "" } = event;
    if (kind === "send") continue;
    const last = rows.at(-1);
    if (path === promptReplyPath) {
      const at = rows.findLastIndex((row) => row.event.kind === "deliver");
      rows[at] = { ...rows[at]!, event: { ...rows[at]!.event, name } };
      actors = [node, peer];
    } else if ((kind === "note" || kind === "answer") && !marked.has(id) && last !== undefined && actors.includes(node))
      last.remarks.push(name);
    else {
      rows.push({ event, remarks: [] });
      actors = [node];
    }
  }
  return rows;
};

const isFault = ({ kind, name = "" }: TraceEvent): boolean =>
  ["crash", "recover", "fault", "pause"].includes(kind) || (kind === "drop" && name.includes("reset"));

/** A message is routine if one host sends its text to another more often than this. */
const repeatsMax = 5;

const requestOf = ({ name = "" }: TraceEvent): string => name.split(" → ")[0]!;

/** The rows of messages between programs that are repeated and have no remark. */
const routineOf = (rows: readonly Row[], test: number | undefined): readonly Row[] => {
  const messages = rows.filter(
    ({ event: { kind, node, peer } }) => kind === "deliver" && node !== test && peer !== test,
  );
  const keyOf = ({ event }: Row): string => `${event.peer} ${event.node} ${requestOf(event)}`;
  const counts = new Map<string, number>();
  for (const row of messages) counts.set(keyOf(row), (counts.get(keyOf(row)) ?? 0) + 1);
  return messages.filter((row) => row.remarks.length === 0 && counts.get(keyOf(row))! > repeatsMax);
};

/** The rows of a crash loop after its second round: a program starts again, and exits as it did before. */
const crashLoopsOf = (rows: readonly Row[]): readonly Row[] => {
  const latest = new Map<
    number | undefined,
    { readonly start?: Row; readonly exit?: string; readonly rounds: number }
  >();
  return rows.flatMap((row) => {
    const { kind, node, name = "" } = row.event;
    const { start, exit, rounds } = latest.get(node) ?? { rounds: 0 };
    if (kind === "recover") latest.set(node, { ...latest.get(node), start: row, rounds });
    if (kind !== "crash") return [];
    const isRepeat = name === exit && /^exits with [1-9]/.test(name);
    latest.set(node, { exit: name, rounds: isRepeat ? rounds + 1 : 1 });
    return isRepeat && rounds >= 2 && start !== undefined ? [start, row] : [];
  });
};

/** By row: why it is left out of a story that is too long. Marked rows always stay. */
const foldsOf = (rows: readonly Row[], marked: ReadonlySet<EventId>, rowsMax: number): ReadonlyMap<Row, string> => {
  const folds = new Map<Row, string>();
  if (rows.length <= rowsMax) return folds;
  const fold = (row: Row, why: string): unknown => folds.has(row) || marked.has(row.event.id) || folds.set(row, why);
  const firstCall = rows.findIndex(({ event }) => event.kind === "call");
  for (const row of rows.slice(0, Math.max(0, firstCall))) fold(row, "before the first call");
  for (const row of rows) if (isOpaque(row.event) && row.remarks.length === 0) fold(row, "of binary data");
  for (const row of routineOf(rows, rows[firstCall]?.event.node)) fold(row, `of ${oneLine(requestOf(row.event))}`);
  for (const row of crashLoopsOf(rows)) fold(row, "of further failed starts");
  // Up to half of the room is for the latest faults, and the rest for the latest of the other rows.
  const left = rows.filter((row) => !folds.has(row));
  const chosen = new Set([
    ...left.filter(({ event }) => marked.has(event.id)),
    ...left.filter(({ event }) => isFault(event)).slice(-rowsMax / 2),
  ]);
  for (const row of left.toReversed()) if (chosen.size < rowsMax) chosen.add(row);
  for (const row of left) if (!chosen.has(row)) fold(row, "from earlier");
  return folds;
};

const reasonsMax = 6;

const foldsText = (folds: ReadonlyMap<Row, string>): string => {
  const counts = new Map<string, number>();
  for (const why of folds.values()) counts.set(why, (counts.get(why) ?? 0) + 1);
  const sorted = [...counts].sort(([, one], [, other]) => other - one);
  const others = sorted.splice(reasonsMax).reduce((sum, [, count]) => sum + count, 0);
  const lines = [...sorted, ...(others > 0 ? [["of other kinds", others] as const] : [])];
  const list = lines.map(([why, count]) => `  ${counted(count, "row")} ${why}\n`).join("");
  return `\nNot shown: ${counted(folds.size, "row")}. --trace FILE saves them all.\n${list}`;
};

const remarksOf = ({ remarks }: Row) => {
  const more =
    remarks.length > remarksMax + 1 ? [`and ${remarks.length - remarksMax} more lines`] : remarks.slice(remarksMax);
  return [...remarks.slice(0, remarksMax), ...more].map((text) => ({
    text: oneLine(text.slice(0, remarkLengthMax)),
    isKept: true,
  }));
};

/** Draws a story up to the last of the `marks`, or whole if there are none. */
export const drawStory = (
  { header, events }: Trace,
  marks: readonly EventId[],
  drawing: DiagramOptions,
  rowsMax: number,
): string => {
  const marked = new Set(marks);
  const last = marks.length === 0 ? Number.POSITIVE_INFINITY : Math.max(...marks);
  const told = events.filter(({ id }) => id <= last);
  const rows = rowsOf(told, marked);
  const folds = foldsOf(rows, marked, rowsMax);
  const shown = rows.filter((row) => !folds.has(row));
  const sends = told.filter(({ kind }) => kind === "send");
  const drawn = [...shown.map(({ event }) => event), ...sends].sort((one, other) => one.id - other.id);
  const diagram = drawAnnotated(
    { header, events: drawn },
    {
      ...drawing,
      marked,
      only: new Set(shown.map(({ event }) => event.id)),
      kinds: new Set(traceKinds),
      rowsMax: Number.POSITIVE_INFINITY,
    },
    { lanes: [], changes: new Map(shown.map((row) => [row.event.id, remarksOf(row)])) },
  );
  return folds.size === 0 ? diagram : diagram + foldsText(folds);
};
