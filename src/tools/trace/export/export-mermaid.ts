/*
 * Exports a trace as a Mermaid sequence diagram. Mermaid draws only horizontal arrows. So if a sender takes other steps
 * while its message is in transit, the send becomes a note and the delivery a dotted arrow with the same label.
 */
import type { Trace } from "../../../model/index.ts";
import { originOf } from "../text/diagram.ts";
import { truncate, wrap } from "../text/text-line.ts";
import { kindsDrawn } from "../view/diagram-kinds.ts";
import { type ArrowRow, type DiagramRow, diagramRows } from "../view/diagram-rows.ts";
import { eventText, oneLine } from "../view/event-text.ts";
import { type NarratedTrace, type Narration, narratedPart } from "../view/narration.ts";
import { type TraceView, viewOf } from "../view/trace-view.ts";

/** By default, Mermaid rejects sources of more than 50,000 characters. */
const LENGTH_MAX = 49_000;
const TEXT_LENGTH_MAX = 100;

/**
 * Matches the characters that must be escaped: all but a safe set. In Mermaid, `#` and `;` end a text, `<` and `&` are
 * HTML, `%` may start a directive, `$` starts a formula, and a colon without a following space may form a keyword.
 */
const RESERVED = /[^\p{L}\p{N}\p{M} .,(){}[\]"'=/|!?+*_:…✕-]|:(?! )/gu;

const escaped = (text: string): string =>
  truncate(text, TEXT_LENGTH_MAX).replace(RESERVED, (found) => `#${found.codePointAt(0)};`);

const participant = (node: number): string => `p${node}`;

const arrowLine = (row: ArrowRow, number: string, text: string): string => {
  const dotted = row.line === "late" || row.line === "unsent" ? "-" : "";
  const head = row.event.kind === "deliver" ? ">>" : "x";
  const how = row.line === "again" ? "again: " : row.line === "unsent" ? `${originOf(row)}: ` : "";
  const label = row.label === undefined ? "" : `${row.label} `;
  return `${participant(row.from)}-${dotted}${head}${participant(row.to)}: ${escaped(`${number}${label}${how}${text}`)}`;
};

const rowLine = (row: DiagramRow, view: TraceView): string => {
  const number = row.number === undefined ? "" : `(${row.number}) `;
  const text = eventText(row.event, view, TEXT_LENGTH_MAX);
  const note = (nodes: string, words: string): string =>
    `Note over ${nodes}: ${escaped(`${number}${words}` || "note")}`;
  const { nodes } = view.header;
  switch (row.kind) {
    case "arrow":
      return arrowLine(row, number, text);
    case "mark":
      return note(participant(row.node), `${row.event.kind === "crash" ? "✕ " : ""}${text}`);
    case "band":
      return note(`${participant(nodes[0]!.id)},${participant(nodes.at(-1)!.id)}`, text);
    case "sends": {
      const names = row.to.map((node) => oneLine(view.nameOf(node))).join(", ");
      return note(participant(row.from), `${row.label ?? "in flight"} to ${names}: ${text}`);
    }
  }
};

/** Returns a function that yields each caption once, as a note before the first row of its part. */
const captionNotes = (
  narration: Narration | undefined,
  { header: { nodes } }: TraceView,
): ((event: number) => readonly string[]) => {
  const { captions = [], excerpt } = narration ?? {};
  const pending = [
    ...captions.map(({ text }, at) => ({ text, after: captions[at - 1]?.last ?? -1 })),
    ...(excerpt === undefined ? [] : [{ text: `Not drawn: ${excerpt.omitted}.`, after: Number.MAX_SAFE_INTEGER }]),
  ];
  const over = `${participant(nodes[0]!.id)},${participant(nodes.at(-1)!.id)}`;
  return (event) =>
    pending
      .splice(0, pending.filter(({ after }) => after < event).length)
      .map(({ text }) => `Note over ${over}: ${wrap(oneLine(text), 60, 12).map(escaped).join("<br/>")}`);
};

const headLines = ({ header }: TraceView): readonly string[] => [
  "sequenceDiagram",
  `%% ${escaped(oneLine(`${header.scenario}, seed ${header.seed}`))}`,
  ...header.nodes.map(({ id, name }) => `participant ${participant(id)} as ${escaped(oneLine(name)) || "-"}`),
];

/**
 * Exports a trace as Mermaid source of at most 50,000 characters; a final note counts the rows that did not fit. The
 * rows and their numbers are those of the default text diagram.
 */
export const exportMermaid = (trace: Trace): string => {
  const { narration } = trace as NarratedTrace;
  const view = viewOf(narratedPart(trace));
  const lines = [...headLines(view)];
  if (trace.header.nodes.length === 0) return `${lines.join("\n")}\n`;
  const rows = diagramRows(view, { kinds: kindsDrawn, only: undefined, marked: new Set() });
  const notesBefore = captionNotes(narration, view);
  let length = lines.reduce((sum, line) => sum + line.length + 1, 0);
  for (const [index, row] of rows.entries()) {
    const line = [...notesBefore(row.event.id), rowLine(row, view)].join("\n");
    length += line.length + 1;
    if (length > LENGTH_MAX) {
      const rest = `… and ${rows.length - index} more rows, omitted because of Mermaid's size limit`;
      lines.push(`Note over ${participant(trace.header.nodes[0]!.id)}: ${escaped(rest)}`);
      return `${lines.join("\n")}\n`;
    }
    lines.push(line);
  }
  lines.push(...notesBefore(Number.POSITIVE_INFINITY));
  return `${lines.join("\n")}\n`;
};
