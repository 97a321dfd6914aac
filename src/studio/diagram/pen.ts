import { abridged } from "./abridged.ts";
import type { Palette } from "./palette.ts";
import type { Segment } from "./picture.ts";
import type { Viewport } from "./viewport.ts";

/** A text that is drawn where it covers no other. */
export interface Label {
  /** The first of these that fits is drawn. */
  readonly texts: readonly string[];
  /** Centres to try. */
  readonly places: readonly (readonly [x: number, y: number])[];
  readonly colour: string;
  /** Lower ranks get their place first. */
  readonly rank: number;
  readonly style?: "bold" | "italic" | "badge";
  /** If true, the places are positions of the label's left edge instead of its centre. */
  readonly isLeft?: boolean;
}

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

const labelHeight = 16;
const labelsMax = 160;
const fonts = { plain: "400 11.5px", bold: "600 12px", italic: "italic 11px", badge: "600 12px" } as const;

/** Draws the shapes of one frame, and its labels on top of them. */
export class Pen {
  readonly context: CanvasRenderingContext2D;
  readonly palette: Palette;
  readonly #labels: Label[] = [];
  readonly #clear: Box[] = [];

  constructor(context: CanvasRenderingContext2D, palette: Palette) {
    this.context = context;
    this.palette = palette;
  }

  /** Sets colour, line width and opacity. */
  ink(colour: string, width = 1, opacity = 1): this {
    Object.assign(this.context, { strokeStyle: colour, fillStyle: colour, lineWidth: width, globalAlpha: opacity });
    return this;
  }

  line([fromX, fromY, toX, toY]: Segment, dashes?: readonly number[]): void {
    const { context } = this;
    if (dashes !== undefined) context.setLineDash(dashes);
    context.beginPath();
    context.moveTo(fromX, fromY);
    context.lineTo(toX, toY);
    context.stroke();
    if (dashes !== undefined) context.setLineDash([]);
  }

  /** Fills the polygon with these corners, relative to a point. */
  shape(x: number, y: number, corners: readonly number[]): void {
    this.context.beginPath();
    for (let at = 0; at < corners.length; at += 2) this.context.lineTo(x + corners[at]!, y + corners[at + 1]!);
    this.context.fill();
  }

  /** Draws an arrow head, `before` pixels from the end of a line. */
  head([fromX, fromY, toX, toY]: Segment, before = 1): void {
    const length = Math.hypot(toX - fromX, toY - fromY) || 1;
    const [x, y] = [(toX - fromX) / length, (toY - fromY) / length];
    this.shape(toX - x * before, toY - y * before, [
      0,
      0,
      3.5 * y - 9 * x,
      -9 * y - 3.5 * x,
      -3.5 * y - 9 * x,
      3.5 * x - 9 * y,
    ]);
  }

  cross(x: number, y: number, size: number): void {
    this.line([x - size, y - size, x + size, y + size]);
    this.line([x - size, y + size, x + size, y - size]);
  }

  circle(x: number, y: number, radius: number, paint: "fill" | "stroke" = "fill"): void {
    this.context.beginPath();
    this.context.arc(x, y, radius, 0, 2 * Math.PI);
    this.context[paint]();
  }

  dashedCircle(x: number, y: number, radius: number): void {
    this.context.setLineDash([2, 2]);
    this.circle(x, y, radius, "stroke");
    this.context.setLineDash([]);
  }

  /** Draws a horizontal bar with rounded ends, centred on `y`. */
  bar(from: number, until: number, y: number, height: number): void {
    this.context.beginPath();
    this.context.roundRect(from, y - height / 2, until - from, height, 4);
    this.context.fill();
  }

  text(text: string, x: number, y: number, font: string = fonts.plain, widthMax?: number): void {
    this.context.font = `${font} ${this.palette.font}`;
    this.context.textBaseline = "middle";
    this.context.fillText(text, x, y, widthMax);
  }

  label(label: Label): void {
    this.#labels.push(label);
  }

  /** Keeps labels off a symbol. */
  keepClear(x: number, y: number): void {
    if (this.#clear.length < labelsMax) this.#clear.push({ x: x - 2, y, width: 4 });
  }

  /** Draws the labels that find a place within the viewport. */
  finish(viewport: Viewport): void {
    const taken = [...this.#clear];
    for (const label of this.#labels.sort((a, b) => a.rank - b.rank).slice(0, labelsMax))
      this.#place(label, taken, viewport);
  }

  #place({ texts, places, colour, style, isLeft }: Label, taken: Box[], viewport: Viewport): void {
    const { namesWidth, width: right } = viewport;
    const { background, font } = this.palette;
    const isFree = ({ x, y, width }: Box): boolean =>
      taken.every(
        (other) => Math.abs(other.y - y) >= labelHeight || x >= other.x + other.width || other.x >= x + width,
      );
    this.context.font = `${fonts[style ?? "plain"]} ${font}`;
    const widthOf = (text: string): number => this.context.measureText(text).width + 10;
    // In a narrow window even the shortest text may be wider than the lanes.
    const last = texts.at(-1) ?? "";
    const fitting = Math.floor((0.9 * last.length * (right - namesWidth)) / widthOf(last));
    for (const text of fitting < last.length ? [...texts, abridged(last, fitting)] : texts) {
      const width = widthOf(text);
      if (width > right - namesWidth) continue;
      const box = places
        .filter(([x]) => x >= namesWidth && x <= right)
        .map(([x, y]) => ({ x: Math.max(namesWidth, Math.min(right - width, isLeft ? x : x - width / 2)), y, width }))
        .find(isFree);
      if (box === undefined) continue;
      taken.push(box);
      if (style === "badge") this.ink(colour).bar(box.x, box.x + width, box.y, labelHeight + 2);
      else this.ink(background, 1, 0.85).bar(box.x + 3, box.x + width - 3, box.y, labelHeight - 2);
      this.ink(style === "badge" ? background : colour).text(text, box.x + 5, box.y + 0.5, fonts[style ?? "plain"]);
      return;
    }
  }
}
