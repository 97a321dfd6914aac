// Draws the story of ordinary programs: calls, requests, faults and restarts, with the programs' output beside them.
import { type EventId, promptReplyPath, type Trace, type TraceEvent } from "../../model/index.ts";
import { counted } from "../../model/text/numbers.ts";
import { traceKinds } from "../trace/index.ts";
import { type DiagramOptions, drawAnnotated } from "../trace/text/diagram.ts";
import { oneLine, pauseEndMs } from "../trace/view/event-text.ts";
import { repetitionsIn, rowsThatFit, tallyOf } from "../trace/view/fold-rows.ts";
import { storyFactsOf, storyMarks } from "../trace/view/story-facts.ts";

/** An event with a row, and what its host says before the next row of the story. */
interface Row {
  readonly event: TraceEvent;
  readonly remarks: string[];
  /** The calls that change names on a disk, each with the number of remarks before it. */
  readonly diskCalls: { readonly text: string; readonly after: number }[];
}

/** The rows around a fault show the request that it hit, and the retry. */
const rowsBeforeFault = 3;
const rowsAfterFault = 4;
/** More equal calls are a loop of retries. */
const equalCallsMax = 4;
const remarksMax = 4;
const diskCallsMax = 4;
const remarkLengthMax = 160;
const statementLengthMax = 90;
const subjectLengthMax = 60;

/** A request and its prompt reply as one event: `POST /charge {"order":7} → 200 "ok"`. */
const withReply = (request: TraceEvent, reply: TraceEvent): TraceEvent => {
  const { request: line = "", head } = storyFactsOf(reply);
  return {
    ...request,
    name: request.name + reply.name!.slice(line.length),
    data: { ...storyFactsOf(request), head },
  };
};

/** A row cuts a long text. So the parameters and the result of a long statement become its first remark. */
const rowOf = (event: TraceEvent): Row => {
  const { kind, name = "" } = event;
  const { statement = name } = storyFactsOf(event);
  if (kind !== "deliver" || name === statement || name.length <= statementLengthMax)
    return { event, remarks: [], diskCalls: [] };
  return { event: { ...event, name: statement }, remarks: [name.slice(statement.length).trim()], diskCalls: [] };
};

const isRemark = (event: TraceEvent): boolean =>
  event.kind === "answer" || (event.kind === "note" && storyFactsOf(event).isClose !== true);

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
      rows[at] = { ...rows[at]!, event: withReply(rows[at]!.event, event) };
      actors = [node, peer];
    } else if (isRemark(event) && !marked.has(id) && last !== undefined && actors.includes(node)) {
      if (storyFactsOf(event).isDiskCall) last.diskCalls.push({ text: name, after: last.remarks.length });
      else last.remarks.push(name);
    } else {
      rows.push(rowOf(event));
      actors = [node];
    }
  }
  return rows;
};

const isFault = (event: TraceEvent): boolean =>
  ["crash", "recover", "fault", "pause"].includes(event.kind) || storyFactsOf(event).isReset === true;

const withoutConnection = (text: string): string => text.replace(/^#\d+ /, "");

const times = /\d{10,}|\d\d:\d\d:\d\d(?:\.\d+)?/g;
const changesRows = new RegExp(
  `\\b(?:INSERT|UPDATE|DELETE)\\b.*${storyMarks.result}[1-9]\\d* ${storyMarks.row}s?$`,
  "i",
);

/** A poll is routine only while its result stays the same, and a write only while its parameters do. Both may hold the time. */
const sortOfStatement = (statement: string, name: string): string => {
  const overlapAt = name.indexOf(storyMarks.overlap, statement.length);
  const whole = overlapAt < 0 ? name : name.slice(0, overlapAt);
  const resultAt = whole.indexOf(storyMarks.result, statement.length);
  const result = resultAt < 0 ? "" : whole.slice(resultAt);
  return withoutConnection(changesRows.test(whole) ? whole : statement + result).replace(times, "");
};

const sortOf = (event: TraceEvent): string => {
  const { name = "" } = event;
  const { head, request = "", statement } = storyFactsOf(event);
  if (statement !== undefined) return sortOfStatement(statement, name);
  // What precedes the request says which piece it is, or that the message is unfinished.
  return head === undefined ? name : name.slice(0, name.indexOf(request)) + head;
};

const subjectOf = (event: TraceEvent): string => {
  const { statement, request } = storyFactsOf(event);
  return oneLine(
    statement === undefined ? (request ?? event.name!) : withoutConnection(statement).slice(0, subjectLengthMax),
  );
};

/** Output often has a time or a counter. */
const withoutNumbers = (text: string): string => text.replace(/\d+/g, "");

/** Rows are of one sort if they differ only in their bodies, and in the numbers of their output. */
const sortOfRow = ({ event, remarks }: Row): string => {
  const sort = event.kind === "note" ? withoutNumbers(sortOf(event)) : sortOf(event);
  const said = remarks.map((text) => (text.startsWith(storyMarks.output) ? withoutNumbers(text) : text));
  return [event.peer, event.node, sort, ...said].join(" ");
};

/** The repetitions among the messages between programs, and among their lines of output. */
const routineOf = (rows: readonly Row[], test: number | undefined): readonly Row[] => {
  const candidates = rows.filter(
    ({ event: { kind, node, peer, name } }) =>
      (kind === "deliver" || name?.startsWith(storyMarks.output)) && node !== test && peer !== test,
  );
  return [...repetitionsIn(candidates, sortOfRow).keys()];
};

/** The repetitions in crash loops: a program starts again, and fails as it did before. Any other end breaks the loop. */
const crashLoopsOf = (rows: readonly Row[]): readonly Row[] => {
  const starts = new Map<number | undefined, Row>();
  const breaks = new Map<number | undefined, EventId>();
  const rounds = rows.flatMap((row) => {
    const { id, kind, node } = row.event;
    const { exitCode = 0 } = storyFactsOf(row.event);
    if (kind === "recover") starts.set(node, row);
    if (kind === "crash" && exitCode === 0) breaks.set(node, id);
    if (exitCode === 0) return [];
    return { sort: `${node} ${breaks.get(node)} ${exitCode}`, rows: [starts.get(node) ?? row, row] };
  });
  return [...repetitionsIn(rounds, ({ sort }) => sort).keys()].flatMap((round) => round.rows);
};

/** A pause shows its effect when its host goes on. */
const rowsNear = (rows: readonly Row[], at: number): readonly Row[] => {
  const { event: fault } = rows[at]!;
  const isResumed = ({ event }: Row): boolean =>
    event.at >= pauseEndMs(fault) && (event.node === fault.node || event.peer === fault.node);
  return [
    ...rows.slice(Math.max(0, at - rowsBeforeFault), at + 1 + rowsAfterFault),
    ...(fault.kind === "pause" ? rows.filter(isResumed).slice(0, rowsAfterFault) : []),
  ];
};

const noRoom = "for lack of room";

/** By shown row: how many of the rows up to the next shown one have no room. */
const gapsOf = (rows: readonly Row[], folds: ReadonlyMap<Row, string>): ReadonlyMap<Row | undefined, number> => {
  const gaps = new Map<Row | undefined, number>();
  let shown: Row | undefined;
  for (const row of rows) {
    if (!folds.has(row)) shown = row;
    else if (folds.get(row) === noRoom) gaps.set(shown, (gaps.get(shown) ?? 0) + 1);
  }
  return gaps;
};

/** By row: why it is left out of a story that is too long. Marked rows always stay. */
const foldsOf = (rows: readonly Row[], marked: ReadonlySet<EventId>, rowsMax: number): ReadonlyMap<Row, string> => {
  const folds = new Map<Row, string>();
  if (rows.length <= rowsMax) return folds;
  const fold = (row: Row, why: string): unknown => folds.has(row) || marked.has(row.event.id) || folds.set(row, why);
  const firstCall = rows.findIndex(({ event }) => event.kind === "call");
  for (const row of rows.slice(0, Math.max(0, firstCall))) fold(row, "before the first call");
  for (const row of rows) if (storyFactsOf(row.event).isBinary && row.remarks.length === 0) fold(row, "of binary data");
  const nearFaults = new Set(rows.flatMap(({ event }, at) => (isFault(event) ? rowsNear(rows, at) : [])));
  for (const row of routineOf(rows, rows[firstCall]?.event.node).filter((one) => !nearFaults.has(one)))
    fold(row, `of ${subjectOf(row.event)}`);
  for (const row of rows)
    if (storyFactsOf(row.event).isDiskCall && row.remarks.length === 0 && !nearFaults.has(row))
      fold(row, "of calls on disks");
  for (const row of crashLoopsOf(rows)) fold(row, "of further failed starts");
  // Up to half of the room is for the latest faults, and for what is near them.
  const left = rows.filter((row) => !folds.has(row));
  const faults = left.filter(({ event }) => isFault(event));
  const near = left.filter((row) => nearFaults.has(row) && !isFault(row.event));
  const kept = new Set([
    ...left.filter(({ event }) => marked.has(event.id)),
    ...[...near, ...faults].slice(-rowsMax / 2),
  ]);
  const repeated = repetitionsIn(rows, sortOfRow);
  const weightOf = (row: Row): number => {
    const { ordinal } = repeated.get(row) ?? {};
    return ordinal === undefined ? 2 : Number(row.event.kind === "call" && ordinal <= equalCallsMax);
  };
  const chosen = rowsThatFit(left, kept, rowsMax, weightOf);
  for (const row of left) if (!chosen.has(row)) fold(row, noRoom);
  return folds;
};

const reasonsMax = 6;

const foldsText = (folds: ReadonlyMap<Row, string>): string => {
  const { named, others } = tallyOf(folds.values(), reasonsMax);
  const lines = [...named, ...(others > 0 ? [["of other kinds", others] as const] : [])];
  const list = lines.map(([why, count]) => `  ${counted(count, "row")} ${why}\n`).join("");
  return `\nNot shown: ${counted(folds.size, "row")}. --trace FILE saves them all.\n${list}`;
};

/** A program's reason to give up comes after its banners: it is the first line that tells of an error, or the last. */
const gistOf = (lines: readonly string[]): readonly string[] => {
  if (lines.length <= 3) return lines;
  const last = lines.length - 1;
  const error = lines.findIndex((line) => /error|fail|fatal/i.test(line));
  const telling = lines.filter((_, at) => at === error || at === last);
  return [`and ${lines.length} more lines, among them:`, ...telling];
};

/** The remarks, with the calls on disks between them. Those that don't fit are counted. */
const withDiskCalls = ({ remarks, diskCalls }: Row): readonly string[] => {
  const shown = diskCalls
    .slice(0, diskCallsMax)
    .map(({ text, after }) => ({ text, after: Math.min(after, remarksMax + 1) }));
  const more = diskCalls.length - shown.length;
  const textAfter = (count: number): readonly string[] => {
    const texts = shown.filter(({ after }) => after === count).map(({ text }) => text);
    const rest = more > 0 && shown.at(-1)!.after === count ? ` and ${counted(more, "more call")}` : "";
    return texts.length === 0 ? [] : [texts.join(", ") + rest];
  };
  const kept = [...remarks.slice(0, remarksMax), ...gistOf(remarks.slice(remarksMax))];
  return [...kept.flatMap((remark, at) => [...textAfter(at), remark]), ...textAfter(kept.length)];
};

const remarksOf = (row: Row, gap = 0) =>
  [...withDiskCalls(row), ...(gap === 0 ? [] : [`(then ${counted(gap, "row")} not shown)`])].map((text) => ({
    text: oneLine(text.slice(0, remarkLengthMax)),
    isKept: true,
  }));

const stackText = (events: readonly TraceEvent[]): string => {
  const frames = events.flatMap((event) => storyFactsOf(event).stack ?? []);
  return frames.length === 0 ? "" : `${frames.map((frame) => `    at ${oneLine(frame)}\n`).join("")}\n`;
};

/** Draws a story up to the last of the `marks`, or whole if there are none. The stack of a violation comes first. */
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
  const gaps = gapsOf(rows, folds);
  // A statement appears once, where it takes effect.
  const sends = told.filter((event) => event.kind === "send" && storyFactsOf(event).statement === undefined);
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
    { lanes: [], changes: new Map(shown.map((row) => [row.event.id, remarksOf(row, gaps.get(row))])) },
  );
  return stackText(told) + diagram + (folds.size === 0 ? "" : foldsText(folds));
};
