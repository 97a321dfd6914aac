import type { Operation } from "../scene/scene.ts";
import { abridged } from "./abridged.ts";
import type { Pen } from "./pen.ts";
import { lastVisible, type Picture, rowsMaxOf } from "./picture.ts";
import { xOf } from "./viewport.ts";
import { firstFrom } from "./visible-rows.ts";

const characterWidth = 8;

const drawOperation = (pen: Pen, picture: Picture, operation: Operation): void => {
  const { scene, viewport, playhead, lanes, marked, isPrinted } = picture;
  const { node, from, until, call, answer, text, result } = operation;
  const { palette } = pen;
  const y = lanes.clients.get(node);
  if (y === undefined || until < viewport.from) return;
  const isOver = answer !== null && until <= playhead;
  const isAtFault = marked.has(call) || marked.has(answer ?? -1);
  const left = Math.max(0, xOf(viewport, from) - 4);
  const right = Math.min(viewport.width, xOf(viewport, Math.min(until, playhead))) + 4;
  pen.ink(isAtFault ? palette.violation : palette.past, 1, isAtFault ? 1 : isOver ? 0.4 : 0.16).bar(left, right, y, 12);
  const called = `${isAtFault && answer === scene.marks.at(-1)?.event ? "✘ " : ""}${abridged(text, 40)}`;
  // In print, the operation may continue in the next strip.
  const showsResult = isOver && (!isPrinted || until <= lastVisible(picture));
  const returned = showsResult ? `→ ${abridged(result, 30)}` : "…";
  const look = isAtFault
    ? ({ colour: palette.violation, rank: 0, style: "badge" } as const)
    : { colour: palette.text, rank: 2 };
  const write = (words: string, x: number): void =>
    pen.label({ ...look, texts: [words], places: [[x, y - 17]], isLeft: true });
  const start = Math.max(left - 4, viewport.namesWidth);
  const end = right - returned.length * characterWidth;
  // The result is drawn where the operation returns, unless the bar is too short for two labels.
  const isSplit = showsResult && end - start > (called.length + 2) * characterWidth;
  write(isSplit ? called : `${called} ${returned}`, start);
  if (isSplit) write(returned, end);
};

const drawLinearization = (pen: Pen, picture: Picture): void => {
  const { scene, lanes, viewport } = picture;
  const until = lastVisible(picture);
  let before: readonly [number, number] | undefined;
  for (const { node, at } of scene.linearization) {
    const x = xOf(viewport, at);
    const y = lanes.clients.get(node);
    if (y === undefined || at < viewport.from || at > until) continue;
    if (before !== undefined) pen.ink(pen.palette.good, 1, 0.6).line([...before, x, y]);
    pen.ink(pen.palette.good).disc(x, y, 4);
    before = [x, y];
  }
};

/** Draws the operations of the clients, with their linearization points. */
export const drawHistory = (pen: Pen, picture: Picture): void => {
  const { scene, viewport, operationEnds, operationStarts } = picture;
  const first = operationEnds.firstEndingAfter(viewport.from);
  const last = firstFrom(operationStarts, lastVisible(picture));
  if (last - firstFrom(operationStarts, viewport.from) > rowsMaxOf(picture)) return;
  for (let row = first; row < last; row++) drawOperation(pen, picture, scene.operations[row]!);
  drawLinearization(pen, picture);
};
