/*
 * Wraps a wide diagram into stacked strips, like lines of text. Each strip is one frame of the studio's diagram, so an
 * arrow that leaves one strip continues in the next.
 */
import { drawScene } from "../diagram/draw-scene.ts";
import { namesWidthIn } from "../diagram/lane-names.ts";
import { lanesOf } from "../diagram/lanes.ts";
import { indexOf, type Picture } from "../diagram/picture.ts";
import type { Viewport } from "../diagram/viewport.ts";
import { drawSteps, drawTooltips } from "./draw-steps.ts";
import type { SelectedScene } from "./lay-out-selection.ts";
import { type Shape, shape } from "./markup.ts";
import { SvgPen } from "./svg-pen.ts";

/** The strips, and their combined size. */
export interface Strips {
  readonly width: number;
  readonly height: number;
  readonly shapes: readonly Shape[];
}

/** The bounds for the width of a strip, in pixels. */
export interface Widths {
  readonly min: number;
  readonly max: number;
}

/** The widths of a column in pixels, among which a short run gets the one that shows most of its labels. */
const columnWidths = [70, 90, 115, 145, 180];
/** A longer run is drawn only once, with the usual width. */
const shortRunEventsMax = 300;
const usualColumnWidth = 115;

/** Pixels between two strips. */
const stripGap = 16;

/** The columns that have something to draw. The scene's first column is empty unless the run begins with an action. */
const columnsOf = ({ scene, events, positionOf }: SelectedScene): { first: number; count: number } => {
  const first = positionOf(events[0]?.id ?? -1);
  return { first, count: Math.max(1, scene.end - first) };
};

/** The last strip has half a column more, for the labels of its last events. */
const viewportsOf = (selected: SelectedScene, columnWidth: number, { min, max }: Widths): readonly Viewport[] => {
  const namesWidth = namesWidthIn(selected.scene, min);
  const { first, count: columns } = columnsOf(selected);
  const stripCount = Math.max(1, Math.ceil(columns / Math.floor((max - namesWidth) / columnWidth - 0.5)));
  const stripColumns = Math.ceil(columns / stripCount);
  const scale = Math.max(columnWidth, (min - namesWidth) / (stripColumns + 0.5));
  return Array.from({ length: Math.ceil(columns / stripColumns) }, (_, strip) => {
    const from = first + strip * stripColumns - 0.4;
    const isLast = (strip + 1) * stripColumns >= columns;
    return { from, scale, namesWidth, width: Math.round(namesWidth + (stripColumns + (isLast ? 0.5 : 0)) * scale) };
  });
};

const picturesOf = (selected: SelectedScene, columnWidth: number, widths: Widths): readonly Picture[] => {
  const { scene, marked } = selected;
  const lanes = lanesOf(scene, [...scene.processes.keys()], "printed");
  const still = { playhead: Number.POSITIVE_INFINITY, selection: null, highlighted: null, divergence: null };
  const whole = { ...indexOf(scene), ...still, scene, lanes, marked, isPrinted: true };
  return viewportsOf(selected, columnWidth, widths).map((viewport) => ({ ...whole, viewport }));
};

interface DrawnStrip {
  readonly picture: Picture;
  readonly pen: SvgPen;
  /** The characters of labels that found no room. */
  readonly leftOut: number;
}

const drawStrip = (picture: Picture, selected: SelectedScene): DrawnStrip => {
  const pen = new SvgPen();
  const leftOut = drawScene(pen, picture, () => drawSteps(pen, picture, selected));
  return { picture, pen, leftOut };
};

/** Columns are narrower than usual only if the run then fits into one strip. */
const columnWidthsFor = (selected: SelectedScene, widths: Widths): readonly number[] => {
  if (selected.events.length > shortRunEventsMax) return [usualColumnWidth];
  const widestInOneStrip = columnWidths.findLast((width) => viewportsOf(selected, width, widths).length === 1);
  const least = Math.min(usualColumnWidth, widestInOneStrip ?? usualColumnWidth);
  return columnWidths.filter((width) => width >= least);
};

/** Draws the narrowest strips that show the most text. */
const clearestStrips = (selected: SelectedScene, widths: Widths): readonly DrawnStrip[] => {
  let best: readonly DrawnStrip[] = [];
  let fewest = Number.POSITIVE_INFINITY;
  for (const columnWidth of columnWidthsFor(selected, widths)) {
    const strips = picturesOf(selected, columnWidth, widths).map((picture) => drawStrip(picture, selected));
    const leftOut = strips.reduce((sum, strip) => sum + strip.leftOut, 0);
    if (leftOut >= fewest) continue;
    best = strips;
    fewest = leftOut;
    if (fewest === 0) break;
  }
  return best;
};

export const drawStrips = (selected: SelectedScene, widths: Widths): Strips => {
  const strips = clearestStrips(selected, widths);
  const { lanes, viewport } = strips.at(-1)!.picture;
  const shapes = strips.map(({ picture, pen }, at) => {
    drawTooltips(pen, picture, selected);
    if (at > 0) pen.ink(pen.palette.lane).rectangle(0, 0, picture.viewport.width, 1);
    const frame = { y: at * (lanes.height + stripGap), width: picture.viewport.width, height: lanes.height };
    return shape("svg", frame, ...pen.shapes.flatMap((part) => ["\n", part]));
  });
  return { width: viewport.width, height: strips.length * (lanes.height + stripGap) - stripGap, shapes };
};
