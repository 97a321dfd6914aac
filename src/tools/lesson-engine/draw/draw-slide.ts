import { markupOf, type Shape, shape } from "../../trace/svg/markup.ts";
import { widthOf } from "../../trace/svg/text-width.ts";
import type { Frame, PerformedLesson } from "../frame.ts";
import { drawFigure } from "./draw-figure.ts";
import { drawViews } from "./draw-views.ts";
import { layOutScenes } from "./lay-out-scene.ts";
import { printPalette as palette } from "./palette.ts";
import { type Drawing, moved, stacked, svgOf, type TextStyle, text, wrapped } from "./shapes.ts";

const width = 1280;
const margin = 32;
const figureWidth = 740;

const paragraph = (content: string, style: TextStyle): Drawing => {
  const lines = wrapped(content, (width - 2 * margin) / widthOf("x", style.size));
  const pitch = style.size * 1.45;
  const shapes = lines.map((line, at) => text(line, 0, (at + 0.5) * pitch, { ...style, anchor: "start" }));
  return { width, height: lines.length * pitch, shapes };
};

/** The names of events keep their colours, and stay on one line. */
const drawCaption = ({ caption }: Frame): Drawing => {
  const size = 17;
  const pitch = 25;
  const words = caption.flatMap(({ text: content, tone }) =>
    (tone === undefined ? content.split(/(?<= )/) : [content]).map((word) => ({ word, tone })),
  );
  const lines: Shape[][] = [[]];
  let x = 0;
  for (const { word, tone } of words) {
    const isFull = x + widthOf(word, size) > width - 2 * margin && !/^[ ,.:;]/.test(word);
    if (isFull) lines.push([]);
    x = (isFull ? 0 : x) + widthOf(word, size);
    lines.at(-1)!.push(shape("tspan", tone === undefined ? {} : { fill: palette[tone], "font-weight": 700 }, word));
  }
  const shapes = lines.map((spans, at) => ({
    ...text("", 0, (at + 0.5) * pitch, { size, fill: palette.text, anchor: "start" }),
    children: spans,
  }));
  return { width, height: lines.length * pitch, shapes };
};

/** One step as an SVG file: its title, caption, figure, state and verdict. */
export const slideOf = (lesson: PerformedLesson, frame: Frame): string => {
  const { verdict } = frame;
  const title = `${lesson.title}: ${frame.title}${frame.condition === undefined ? "" : ` (${frame.condition})`}`;
  const figure = drawFigure(layOutScenes([frame.figure], { width: figureWidth, height: 460 })[0]!, palette);
  const views = drawViews(frame.views, frame.viewsBefore, width - figureWidth - 3 * margin, palette);
  const pictures = [moved(figure, 0, 0), moved(views, figureWidth + margin, 8)];
  const fill = { holds: palette.good, violated: palette.bad, pending: palette.amber }[verdict?.outcome ?? "holds"];
  const page = stacked(
    [
      paragraph(title, { size: 24, fill: palette.text, isBold: true }),
      drawCaption(frame),
      { width, height: Math.max(figure.height, views.height + 8), shapes: pictures },
      ...(verdict === undefined
        ? []
        : [paragraph(verdict.story ?? verdict.sentence, { size: 15, fill, isBold: true })]),
      paragraph(frame.legend, { size: 13, fill: palette.plain }),
    ],
    12,
  );
  const height = page.height + 2 * margin;
  const shapes = [
    shape("title", {}, title),
    shape("rect", { width, height, fill: palette.surface }),
    moved(page, margin, margin),
  ];
  return `${markupOf(svgOf({ width, height, shapes }))}\n`;
};
