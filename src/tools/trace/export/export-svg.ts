/*
 * Exports a trace as the studio's space-time diagram, with headings, step numbers and a legend. The file is
 * self-contained: it has no scripts, embedded fonts or external references.
 */
import type { Trace } from "../../../model/index.ts";
import { type LegendItem, legendOf } from "../diagram/legend.ts";
import type { Font } from "../diagram/pen.ts";
import { styleSheet } from "../svg/colours.ts";
import { drawStrips } from "../svg/draw-strips.ts";
import { layOutSelection } from "../svg/lay-out-selection.ts";
import { markupOf, shape } from "../svg/markup.ts";
import { type SvgOptions, selectionOf } from "../svg/selection.ts";
import { SvgPen } from "../svg/svg-pen.ts";
import { wrap } from "../text/text-line.ts";
import { oneLine } from "../view/event-text.ts";
import { captionLines, type NarratedTrace } from "../view/narration.ts";
import { renumbered } from "../view/renumbered.ts";
import { fitsSlide, summaryOf } from "../view/run-summary.ts";

/** In pixels. A summary is wrapped at the width at which its text is still readable on a slide. */
const widthMin = 700;
const slideWidth = 1_900;
const margin = 12;
const headingLinesMax = 4;

const titleFont: Font = { sizePixels: 17, weight: 600 };
const smallFont: Font = { sizePixels: 12, weight: 400 };
const captionFont: Font = { sizePixels: 14, weight: 400 };
/** As shares of a font's size. */
const lineHeight = 1.45;
const characterWidth = 0.6;

const stepItem: LegendItem = { sign: "1", text: "step (time is not to scale)", colour: "text" };

/** The texts above and below the diagram, from top to bottom. */
class Page {
  readonly pen = new SvgPen();
  readonly #width: number;
  /** Where the next part begins. */
  y = margin;

  constructor(width: number) {
    this.#width = width;
  }

  columnsIn({ sizePixels }: Font): number {
    return Math.floor((this.#width - 2 * margin) / (characterWidth * sizePixels));
  }

  writeLines(lines: readonly string[], font: Font, colour: string): void {
    const height = Math.round(lineHeight * font.sizePixels);
    for (const line of lines) {
      this.pen.ink(colour).text(line, margin, this.y + height / 2, font, this.#width - 2 * margin);
      this.y += height;
    }
  }

  writeHeading(text: string, font: Font, colour: string): void {
    if (text !== "") this.writeLines(wrap(oneLine(text), this.columnsIn(font), headingLinesMax), font, colour);
  }

  writeLegend(items: readonly LegendItem[]): void {
    const { pen } = this;
    const height = Math.round(lineHeight * smallFont.sizePixels);
    let x = margin;
    for (const { sign, text, colour } of items) {
      const signWidth = pen.widthOf(sign, smallFont) + 5;
      const width = signWidth + pen.widthOf(text, smallFont);
      if (x + width > this.#width - margin) {
        x = margin;
        this.y += height;
      }
      pen.ink(pen.palette[colour]).text(sign, x, this.y + height / 2, smallFont);
      pen.ink(pen.palette.faint).text(text, x + signWidth, this.y + height / 2, smallFont);
      x += width + 16;
    }
    this.y += height + margin;
  }
}

const svgOf = (original: NarratedTrace, options: SvgOptions, stripWidthMax: number): string => {
  const trace: NarratedTrace = { ...original, ...renumbered(original) };
  const selection = selectionOf(trace, options);
  const selected = layOutSelection(trace, selection);
  const max = selection.isSummary ? stripWidthMax - margin : Number.POSITIVE_INFINITY;
  const strips = drawStrips(selected, { min: widthMin, max });

  const width = strips.width + margin;
  const page = new Page(width);
  const { palette } = page.pen;
  page.writeHeading(selection.title, titleFont, palette.text);
  page.writeHeading(selection.subtitle, smallFont, palette.faint);
  const diagram = shape("g", { transform: `translate(0 ${page.y + margin})` }, ...strips.shapes);
  page.y += strips.height + 2 * margin;
  page.writeLegend([...legendOf(selected.scene), stepItem]);
  if (trace.narration !== undefined) {
    page.writeLines(captionLines(trace.narration, page.columnsIn(captionFont)), captionFont, palette.text);
    page.y += margin;
  }

  const parts = [
    shape("title", {}, oneLine(selection.title)),
    styleSheet(),
    shape("rect", { width: "100%", height: "100%", class: `f-${palette.background}` }),
    diagram,
    // The lines of a caption are indented with spaces.
    shape("g", { "xml:space": "preserve" }, ...page.pen.shapes),
  ];
  const size = { viewBox: `0 0 ${width} ${page.y}`, width, height: page.y };
  const about = { xmlns: "http://www.w3.org/2000/svg", class: "quorate", ...size, role: "img" };
  const lines = parts.flatMap((part) => ["\n", part]);
  return `${markupOf(shape("svg", { ...about, "font-family": palette.font }, ...lines, "\n"))}\n`;
};

/**
 * Exports a trace as an SVG document. If the trace has a violation, its description is the title. The colours follow
 * the viewer's light or dark preference, and default to light.
 */
export const exportSvg = (trace: Trace, options: SvgOptions = {}): string => svgOf(trace, options, slideWidth);

/**
 * The run's summary for a web page, in strips that are at most `width` pixels wide. Undefined for a long summary, which
 * would fill many screens.
 */
export const svgForPage = (trace: Trace, width: number): string | undefined =>
  fitsSlide(summaryOf(trace).trace) ? svgOf(trace, {}, width) : undefined;
