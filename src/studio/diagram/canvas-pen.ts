import type { Palette } from "../../tools/trace/diagram/palette.ts";
import { type Font, Pen } from "../../tools/trace/diagram/pen.ts";
import type { Segment } from "../../tools/trace/diagram/picture.ts";

const labelsMax = 160;

/** The colours that an element inherits, so that they follow the page's theme. */
export const paletteOf = (element: Element): Palette => {
  const style = getComputedStyle(element);
  const read = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  return {
    background: read("surface"),
    font: style.fontFamily,
    text: read("text"),
    faint: read("faint"),
    lane: read("lane"),
    message: read("message"),
    past: read("past"),
    future: read("future"),
    violation: read("violation"),
    good: read("good"),
    shade: read("shade"),
    terms: [1, 2, 3, 4, 5, 6].map((number) => read(`term-${number}`)),
  };
};

/** Draws one frame on a canvas. */
export class CanvasPen extends Pen {
  readonly #context: CanvasRenderingContext2D;
  #font: Font | undefined;

  constructor(context: CanvasRenderingContext2D, palette: Palette) {
    super(palette, labelsMax);
    this.#context = context;
    context.textBaseline = "middle";
  }

  override ink(colour: string, width = 1, opacity = 1): this {
    Object.assign(this.#context, { strokeStyle: colour, fillStyle: colour, lineWidth: width, globalAlpha: opacity });
    return this;
  }

  override line([fromX, fromY, toX, toY]: Segment, dashes?: readonly number[]): void {
    this.#context.beginPath();
    this.#context.moveTo(fromX, fromY);
    this.#context.lineTo(toX, toY);
    this.#stroke(dashes);
  }

  override polygon(x: number, y: number, corners: readonly number[]): void {
    this.#context.beginPath();
    for (let at = 0; at < corners.length; at += 2) this.#context.lineTo(x + corners[at]!, y + corners[at + 1]!);
    this.#context.fill();
  }

  override disc(x: number, y: number, radius: number): void {
    this.#circle(x, y, radius);
    this.#context.fill();
  }

  override ring(x: number, y: number, radius: number, dashes?: readonly number[]): void {
    this.#circle(x, y, radius);
    this.#stroke(dashes);
  }

  override rectangle(x: number, y: number, width: number, height: number, cornerRadius = 0): void {
    if (cornerRadius === 0) return this.#context.fillRect(x, y, width, height);
    this.#context.beginPath();
    this.#context.roundRect(x, y, width, height, cornerRadius);
    this.#context.fill();
  }

  override text(text: string, x: number, y: number, font: Font, widthMax?: number): void {
    this.#choose(font);
    this.#context.fillText(text, x, y, widthMax);
  }

  override widthOf(text: string, font: Font): number {
    this.#choose(font);
    return this.#context.measureText(text).width;
  }

  #circle(x: number, y: number, radius: number): void {
    this.#context.beginPath();
    this.#context.arc(x, y, radius, 0, 2 * Math.PI);
  }

  #stroke(dashes: readonly number[] | undefined): void {
    if (dashes !== undefined) this.#context.setLineDash(dashes);
    this.#context.stroke();
    if (dashes !== undefined) this.#context.setLineDash([]);
  }

  /** The browser parses a font whenever it is set. */
  #choose(font: Font): void {
    if (font === this.#font) return;
    this.#font = font;
    this.#context.font = `${font.isItalic ? "italic " : ""}${font.weight} ${font.sizePixels}px ${this.palette.font}`;
  }
}
