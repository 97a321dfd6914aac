import { type Font, Pen } from "../diagram/pen.ts";
import type { Segment } from "../diagram/picture.ts";
import { classPalette } from "./colours.ts";
import { type Attributes, type Shape, shape } from "./markup.ts";
import { widthOf } from "./text-width.ts";

/** One decimal keeps the file small, and the same on every platform. */
const rounded = (value: number): number => Math.round(10 * value) / 10;

/** The share of a font's size between the middle of its letters and their baseline. */
const baselineShare = 0.35;
/** `widthOf` estimates bold text. */
const regularShare = 0.95;

/** Collects SVG elements. Their colours are classes, so that a style sheet can switch between light and dark. */
export class SvgPen extends Pen {
  readonly shapes: Shape[] = [];
  #colour = "";
  #width = 1;
  #opacity = 1;

  constructor() {
    super(classPalette, Number.POSITIVE_INFINITY);
  }

  override ink(colour: string, width = 1, opacity = 1): this {
    this.#colour = colour;
    this.#width = width;
    this.#opacity = opacity;
    return this;
  }

  override line([fromX, fromY, toX, toY]: Segment, dashes?: readonly number[]): void {
    const d = `M${rounded(fromX)} ${rounded(fromY)}L${rounded(toX)} ${rounded(toY)}`;
    this.#add("path", { d, ...this.#stroke(dashes) });
  }

  override polygon(x: number, y: number, corners: readonly number[]): void {
    const points = corners.map((offset, at) => rounded(offset + (at % 2 === 0 ? x : y)));
    this.#add("polygon", { points: points.join(" "), ...this.#fill() });
  }

  override disc(x: number, y: number, radius: number): void {
    this.#add("circle", { cx: rounded(x), cy: rounded(y), r: radius, ...this.#fill() });
  }

  override ring(x: number, y: number, radius: number, dashes?: readonly number[]): void {
    this.#add("circle", { cx: rounded(x), cy: rounded(y), r: radius, fill: "none", ...this.#stroke(dashes) });
  }

  override rectangle(x: number, y: number, width: number, height: number, cornerRadius = 0): void {
    const box = { x: rounded(x), y: rounded(y), width: rounded(Math.max(0, width)), height: rounded(height) };
    this.#add("rect", { ...box, ...(cornerRadius > 0 && { rx: cornerRadius }), ...this.#fill() });
  }

  override text(text: string, x: number, y: number, font: Font, widthMax: number = Number.POSITIVE_INFINITY): void {
    const width = this.widthOf(text, font);
    // The viewer's font may be wider than the estimate, and text in the background's colour vanishes beside its badge.
    const mustFit = width > widthMax || this.#colour === this.palette.background;
    const attributes = {
      x: rounded(x),
      y: rounded(y + baselineShare * font.sizePixels),
      "font-size": font.sizePixels,
      ...(font.weight !== 400 && { "font-weight": font.weight }),
      ...(font.isItalic && { "font-style": "italic" }),
      ...(mustFit && { textLength: rounded(Math.min(width, widthMax)), lengthAdjust: "spacingAndGlyphs" }),
    };
    this.#add("text", { ...attributes, ...this.#fill() }, text);
  }

  override widthOf(text: string, { sizePixels, weight }: Font): number {
    return widthOf(text, sizePixels) * (weight === 400 ? regularShare : 1);
  }

  /** Adds a text that appears while the pointer rests near a point. */
  tooltip(x: number, y: number, radius: number, text: string): void {
    const area = { cx: rounded(x), cy: rounded(y), r: radius, "fill-opacity": 0 };
    this.shapes.push(shape("circle", area, shape("title", {}, text)));
  }

  #fill(): Attributes {
    return { class: `f-${this.#colour}` };
  }

  #stroke(dashes: readonly number[] | undefined): Attributes {
    return {
      class: `s-${this.#colour}`,
      ...(this.#width !== 1 && { "stroke-width": this.#width }),
      ...(dashes !== undefined && { "stroke-dasharray": dashes.join(" ") }),
    };
  }

  #add(tag: string, attributes: Attributes, ...content: readonly string[]): void {
    const opacity = this.#opacity < 1 && { opacity: this.#opacity };
    this.shapes.push(shape(tag, { ...attributes, ...opacity }, ...content));
  }
}
