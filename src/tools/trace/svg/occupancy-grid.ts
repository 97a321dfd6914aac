import type { Point } from "./svg-shapes.ts";

/** Points closer than this, in pixels, count as overlapping. */
const CLEARANCE = 12;
/** A cell is as large as the clearance, so any overlapping point lies in the same or an adjacent cell. */
const CELL = CLEARANCE;

/** Samples a text's centre line densely enough that no other text can cross it undetected. */
export const samplePoints = (from: Point, to: Point): readonly Point[] => {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const steps = Math.max(1, Math.ceil(Math.sqrt(dx * dx + dy * dy) / (CLEARANCE / 2)));
  return Array.from({ length: steps + 1 }, (_, at) => ({
    x: from.x + (dx * at) / steps,
    y: from.y + (dy * at) / steps,
  }));
};

/** A spatial hash of the points that labels and markers occupy, for collision checks. */
export class OccupancyGrid {
  readonly #cells = new Map<string, Point[]>();

  /** Whether none of the points overlaps an occupied one. */
  isFree(points: readonly Point[]): boolean {
    return points.every((point) => this.#near(point).every((other) => distance(point, other) >= CLEARANCE));
  }

  occupy(points: readonly Point[]): void {
    for (const point of points) {
      const cell = cellOf(point, 0, 0);
      const occupants = this.#cells.get(cell);
      if (occupants === undefined) this.#cells.set(cell, [point]);
      else occupants.push(point);
    }
  }

  #near(point: Point): readonly Point[] {
    const steps = [-1, 0, 1];
    return steps.flatMap((right) => steps.flatMap((down) => this.#cells.get(cellOf(point, right, down)) ?? []));
  }
}

const distance = (one: Point, other: Point): number =>
  Math.sqrt((one.x - other.x) * (one.x - other.x) + (one.y - other.y) * (one.y - other.y));

const cellOf = ({ x, y }: Point, right: number, down: number): string =>
  `${Math.floor(x / CELL) + right} ${Math.floor(y / CELL) + down}`;
