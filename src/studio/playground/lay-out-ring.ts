/* Where the processes of a cluster stand: in a ring, unless the lesson places them. */
import type { Room } from "../../tools/lesson-engine/draw/grid.ts";
import type { Scenery } from "../../tools/lesson-engine/place.ts";

export interface Position {
  readonly x: number;
  readonly y: number;
}

export interface Ring extends Room {
  readonly scenery: Scenery;
  readonly places: readonly Position[];
  readonly radius: number;
  readonly size: number;
  /** The height of the row of small boxes at each process; 0 if there is none. */
  readonly stripHeight: number;
}

/** The ring is open at the top: the first lane is at the upper left, and the last at the upper right. */
export const ringOf = (states: readonly { readonly strip?: unknown }[], scenery: Scenery, room: Room): Ring => {
  const lanes = states.length;
  const { width, height } = room;
  const size = width < 520 ? 11.5 : lanes <= 3 && height >= 380 ? 16 : 14;
  const radius = size * (lanes > 6 ? 2 : 2.5);
  const angles = Array.from({ length: lanes }, (_, lane) => -Math.PI / 2 - ((lane + 0.5) * 2 * Math.PI) / lanes);
  const spread = (values: readonly number[], middle: number, half: number): readonly number[] => {
    const least = Math.min(...values);
    const most = Math.max(...values);
    return values.map((value) =>
      most - least < 1e-6 ? middle : middle + half * ((2 * (value - least)) / (most - least) - 1),
    );
  };
  // A strip needs a line, so the name and the role then share one.
  const stripHeight = states.some(({ strip }) => strip !== undefined) ? size * 1.45 : 0;
  const halfHeight = height / 2 - radius - 3.1 * size - 4 - stripHeight / 4;
  const xs = spread(
    angles.map(Math.cos),
    width / 2,
    Math.min(width / 2 - size * (width < 520 ? 4 : 9), halfHeight * 2.3),
  );
  const ys = spread(angles.map(Math.sin), height / 2, halfHeight);
  const margin = radius + size * (width < 520 ? 0.8 : 2);
  const places = scenery.places.map(({ at }, lane) =>
    at === undefined
      ? { x: xs[lane]!, y: ys[lane]! }
      : { x: margin + at[0] * (width - 2 * margin), y: height / 2 + (2 * at[1] - 1) * halfHeight },
  );
  return { ...room, scenery, radius, size, stripHeight, places };
};

/** A point on the way from one rim to the other. Each direction has its own side of the link. */
export const pointOn = ({ places, radius }: Ring, from: number, to: number, share: number, aside = 7): Position => {
  const one = places[from]!;
  const other = places[to]!;
  const length = Math.hypot(other.x - one.x, other.y - one.y);
  const cos = (other.x - one.x) / length;
  const sin = (other.y - one.y) / length;
  const way = radius + share * (length - 2 * radius);
  return { x: one.x + way * cos - aside * sin, y: one.y + way * sin + aside * cos };
};
