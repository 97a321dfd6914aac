import { displayWidth } from "../text/text-line.ts";
import { shorterLabels } from "../view/shorter-labels.ts";
import { type Shape, shape } from "./markup.ts";
import { type OccupancyGrid, samplePoints } from "./occupancy-grid.ts";
import { type Colour, direction, type LabelParts, labelWithBackground, type Point, px } from "./svg-shapes.ts";

/** Font size and average character width of arrow labels. */
const ARROW_FONT = 11;
const ARROW_CHARACTER = 5.9;
/** Baseline offsets of a label above and below its arrow. */
const SIDES = [-5, 13];
/** Candidate positions of a label's centre, as fractions of the arrow's length, best first. */
const POSITIONS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.45, 0.55, 0.35, 0.65, 0.26, 0.74, 0.16, 0.84];
/** Minimum distance between a label and the ends of its arrow. */
const END_CLEARANCE = 10;

/**
 * Places a label along an arrow, greedily. It tries the forms of the text from longest to shortest, each at several
 * positions on both sides, and takes the first that overlaps nothing. If none fits, the arrow gets no label.
 */
export const arrowLabel = (
  from: Point,
  to: Point,
  caption: string,
  role: Colour,
  occupied: OccupancyGrid,
): LabelParts | null => {
  const { cos, sin, length } = direction(from, to);
  // Keep the text running left to right, whichever way the arrow points.
  const turn = cos < 0 ? -1 : 1;
  const [right, down] = [cos * turn, sin * turn];
  for (const shown of shorterLabels(caption)) {
    const half = (displayWidth(shown) * ARROW_CHARACTER) / 2;
    for (const place of POSITIONS) {
      if (half > length * Math.min(place, 1 - place) - END_CLEARANCE) continue;
      for (const side of SIDES) {
        const middle = { x: from.x + cos * length * place, y: from.y + sin * length * place };
        const centre = side - ARROW_FONT / 3;
        const end = (by: number): Point => ({
          x: middle.x + right * by - down * centre,
          y: middle.y + down * by + right * centre,
        });
        const points = samplePoints(end(-half), end(half));
        if (!occupied.isFree(points)) continue;
        occupied.occupy(points);
        const matrix = [right, down, -down, right].map((value) => `${Math.round(value * 1000) / 1000}`).join(" ");
        const rotated = (part: Shape): Shape =>
          shape("g", { transform: `matrix(${matrix} ${px(middle.x)} ${px(middle.y)})` }, part);
        const unrotated = labelWithBackground({ x: 0, y: side }, shown, ARROW_FONT, role, "middle");
        return { background: rotated(unrotated.background), text: rotated(unrotated.text) };
      }
    }
  }
  return null;
};
