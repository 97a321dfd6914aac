import type { Box } from "./shapes.ts";

export interface Segment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** The area that two boxes share. */
export const overlapOf = (one: Box, other: Box): number =>
  Math.max(0, Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x)) *
  Math.max(0, Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y));

export const along = ({ x1, y1, x2, y2 }: Segment, share: number): readonly [x: number, y: number] => [
  x1 + (x2 - x1) * share,
  y1 + (y2 - y1) * share,
];

const samples = Array.from({ length: 25 }, (_, at) => at / 24);

/** The share of a segment that a box hides. */
const hiddenShare = (segment: Segment, { x, y, width, height }: Box): number =>
  samples.filter((share) => {
    const [atX, atY] = along(segment, share);
    return atX >= x && atX <= x + width && atY >= y && atY <= y + height;
  }).length / samples.length;

/** Any overlap with another arrow has a cost, however small, because the label could be mistaken for that arrow's. */
const crossingCost = (share: number): number => (share === 0 ? 0 : 5 + 60 * share);

/** Puts labels, one after the other, where they hide least. */
export class LabelPlacer {
  /** Boxes that a label hides only if that costs less than a poor place. */
  avoided: readonly Box[] = [];
  readonly #labels: Box[] = [];
  readonly #area: Box;
  readonly #segments: readonly Segment[];
  readonly #taken: Box[];

  /** @param taken The boxes of dots and arrowheads, which labels should not hide. */
  constructor(area: Box, segments: readonly Segment[], taken: readonly Box[]) {
    this.#area = area;
    this.#segments = segments;
    this.#taken = [...taken];
  }

  /** Takes a box as it is, unless it is out of view or hides a label. Returns whether it did. */
  keep(box: Box): boolean {
    const isInView = overlapOf(box, this.#area) > box.width * box.height - 1;
    if (!isInView || this.#labels.some((other) => overlapOf(box, other) > box.width)) return false;
    this.#take(box);
    return true;
  }

  /** Whether a box hides no label, dot or arrowhead. */
  isClear(box: Box): boolean {
    return this.#taken.every((other) => overlapOf(box, other) <= box.width / 2);
  }

  /** Chooses among boxes, of which the earlier ones are preferred. A label may hide its `own` arrow. */
  place(wanted: readonly Box[], own?: Segment): Box {
    const costOf = (box: Box, rank: number): number =>
      rank +
      this.#taken.reduce((sum, other) => sum + 3 * overlapOf(box, other), 0) +
      this.avoided.reduce((sum, other) => sum + (overlapOf(box, other) > 0 ? 25 : 0), 0) +
      this.#segments.reduce((sum, other) => sum + (other === own ? 0 : crossingCost(hiddenShare(other, box))), 0);
    const [best] = wanted
      .map((box) => this.#inView(box))
      .map((box, rank) => ({ box, cost: costOf(box, rank) }))
      .sort((one, other) => one.cost - other.cost);
    this.#take(best!.box);
    return best!.box;
  }

  /** Places a label that can be left out, unless it would hide something. */
  placeIfClear(wanted: readonly Box[], own?: Segment): Box | undefined {
    const clear = wanted.filter((box) => this.isClear(this.#inView(box)));
    return clear.length === 0 ? undefined : this.place(clear, own);
  }

  #inView(box: Box): Box {
    const { x, y, width, height } = this.#area;
    return {
      ...box,
      x: Math.max(x, Math.min(box.x, x + width - box.width)),
      y: Math.max(y, Math.min(box.y, y + height - box.height)),
    };
  }

  #take(box: Box): void {
    this.#taken.push(box);
    this.#labels.push(box);
  }
}
