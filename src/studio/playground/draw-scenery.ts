/* What lies behind the processes of a cluster: a map, and the frames of its areas. */
import { type Box, text } from "../../tools/lesson-engine/draw/shapes.ts";
import { type Shape, shape } from "../../tools/trace/svg/markup.ts";
import { pagePalette as palette } from "../lesson/page-palette.ts";
import { type Ring, ringOf } from "./lay-out-ring.ts";

/** A dashed line with round caps draws a run of dots, so a map is one short path. */
const drawMap = ({ scenery: { map }, width, height }: Ring): readonly Shape[] => {
  if (map.length === 0) return [];
  const across = width / Math.max(...map.map(({ length }) => length));
  const down = height / map.length;
  const runs = map.flatMap((row, at) =>
    [...row.matchAll(/#+/g)].map(
      ({ index, 0: dots }) => `M${(index + 0.5) * across} ${(at + 0.5) * down}h${(dots.length - 0.5) * across}`,
    ),
  );
  const dots = {
    "stroke-width": 0.7 * Math.min(across, down),
    "stroke-dasharray": `0 ${across}`,
    "stroke-linecap": "round",
  };
  return [shape("path", { d: runs.join(""), stroke: palette.shade, ...dots })];
};

/** An area with its frame, and the room of its name. */
interface Area {
  readonly name: string;
  readonly frame: Box;
  readonly label: Box;
}

export const areasOf = ({ scenery, places, radius, size, width, height, stripHeight }: Ring): readonly Area[] =>
  [...new Set(scenery.places.flatMap(({ area }) => area ?? []))].map((name) => {
    const members = places.filter((_, lane) => scenery.places[lane]!.area === name);
    const xs = members.map(({ x }) => x);
    const ys = members.map(({ y }) => y);
    const aside = radius + size;
    const caption = radius + 3.1 * size + stripHeight / 4;
    const isAbove = Math.min(...ys) < height / 2 - 1;
    const left = Math.max(1, Math.min(...xs) - aside);
    const right = Math.min(width - 1, Math.max(...xs) + aside);
    const top = Math.max(1, Math.min(...ys) - (isAbove ? caption : aside));
    const bottom = Math.min(height - 1, Math.max(...ys) + (isAbove ? aside : caption));
    const frame: Box = { x: left, y: top, width: right - left, height: bottom - top };
    const label: Box = {
      x: isAbove ? left : right - 7 * size,
      y: isAbove ? bottom : top - 1.6 * size,
      width: 7 * size,
      height: 1.6 * size,
    };
    return { name, frame, label };
  });

const drawScenery = (ring: Ring): readonly Shape[] => [
  ...drawMap(ring),
  ...areasOf(ring).flatMap(({ name, frame, label }) => [
    shape("rect", {
      ...frame,
      rx: 22,
      fill: palette.blue,
      "fill-opacity": 0.06,
      stroke: palette.lane,
      "stroke-dasharray": "5 4",
    }),
    text(name, label.x + label.width / 2, label.y + label.height / 2, {
      size: ring.size,
      fill: palette.plain,
      isBold: true,
    }),
  ]),
];

/** The parts of a cluster's picture that stay the same from frame to frame. */
export interface Backdrop {
  readonly ring: Ring;
  readonly background: readonly Shape[];
}

export const backdropOf = (...layout: Parameters<typeof ringOf>): Backdrop => {
  const ring = ringOf(...layout);
  return { ring, background: drawScenery(ring) };
};
