import { positionText } from "../../tools/trace/diagram/axis.ts";
import { drawScene } from "../../tools/trace/diagram/draw-scene.ts";
import type { Pen } from "../../tools/trace/diagram/pen.ts";
import { arrowOf, type Picture, rowsMaxOf } from "../../tools/trace/diagram/picture.ts";
import { xOf } from "../../tools/trace/diagram/viewport.ts";
import { CanvasPen, paletteOf } from "./canvas-pen.ts";
import { type Cut, crossingOf } from "./cut.ts";

/** The head of an arrow that the user drags, and the positions between which the model lets it arrive. */
export interface Drag {
  readonly row: number;
  readonly to: number;
  readonly earliest: number;
  readonly latest: number;
}

/** A picture with what the user drags across it. */
export interface EditablePicture extends Picture {
  readonly drag: Drag | null;
  readonly cut: Cut | null;
}

/** The message that the user drags, and when the model allows it to arrive. */
const drawDrag = (pen: Pen, picture: EditablePicture): void => {
  const { scene, viewport, drag } = picture;
  const arrow = drag === null ? null : arrowOf(picture, drag.row);
  if (drag === null || arrow === null) return;
  const [fromX, fromY, , toY] = arrow;
  const toX = xOf(viewport, drag.to);
  const colour = pen.palette.past;
  pen
    .ink(colour, 1, 0.2)
    .bar(xOf(viewport, drag.earliest), Math.min(viewport.width, xOf(viewport, drag.latest)), toY, 20);
  pen.ink(colour, 2.5).line([fromX, fromY, toX, toY]);
  pen.disc(toX, toY, 6);
  pen.label({
    texts: [`deliver at ${positionText(scene, drag.to)}`],
    places: [[toX, toY - 22]],
    colour,
    rank: 0,
    style: "badge",
  });
};

/** A cut through the run; red and dashed, with the messages at fault, if it is inconsistent. */
const drawCut = (pen: Pen, picture: EditablePicture): void => {
  const { scene, lanes, viewport, cut } = picture;
  if (cut === null) return;
  const { orphans } = crossingOf(scene, cut);
  pen.ink(orphans.size === 0 ? pen.palette.good : pen.palette.violation, 2.5);
  for (const row of [...orphans].slice(0, rowsMaxOf(picture))) {
    const arrow = arrowOf(picture, row);
    if (arrow !== null) pen.line(arrow);
  }
  const points = [...lanes.processes].map(([node, y]) => [xOf(viewport, cut.get(node)!), y] as const);
  for (const [at, point] of points.entries()) {
    pen.line([...(points[at - 1] ?? point), ...point], orphans.size === 0 ? undefined : [7, 5]);
    pen.disc(...point, 8);
  }
};

/** Draws one frame, in the colours of the page. */
export const drawFrame = (context: CanvasRenderingContext2D, picture: EditablePicture): void => {
  const pen = new CanvasPen(context, paletteOf(context.canvas));
  drawScene(pen, picture, () => {
    drawDrag(pen, picture);
    drawCut(pen, picture);
  });
};
