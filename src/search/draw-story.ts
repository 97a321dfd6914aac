// Draws the story of ordinary programs: calls, requests, faults and restarts, with the programs' output beside them.
import { type EventId, promptReplyPath, type Trace, type TraceEvent } from "../model/index.ts";
import { counted } from "../model/text/numbers.ts";
import { traceKinds } from "../trace/index.ts";
import { type DiagramOptions, drawAnnotated } from "../trace/text/diagram.ts";
import { oneLine } from "../trace/view/event-text.ts";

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

/** Binary data tells a reader least. */
const isOpaque = ({ event: { name = "" }, remarks }: Row): boolean => /\d bytes$/.test(name) && remarks.length === 0;

/** The marked rows, up to half of the room for the latest faults, and then the latest of the others. */
const chooseRows = (rows: readonly Row[], marked: ReadonlySet<EventId>, rowsMax: number): ReadonlySet<Row> => {
  if (rows.length <= rowsMax) return new Set(rows);
  const telling = rows.filter((row) => !isOpaque(row));
  const chosen = new Set([
    ...rows.filter(({ event }) => marked.has(event.id)),
    ...telling.filter(({ event }) => isFault(event)).slice(-rowsMax / 2),
  ]);
  for (const row of telling.toReversed()) if (chosen.size < rowsMax) chosen.add(row);
  return chosen;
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
  const shown = [...chooseRows(rows, marked, rowsMax)];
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
  const left = rows.length - shown.length;
  return left === 0 ? diagram : `${diagram}\nNot shown: ${counted(left, "row")}. --trace FILE saves them all.\n`;
};
