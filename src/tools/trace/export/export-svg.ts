/*
 * Exports a trace as an SVG space-time diagram, with one horizontal lane per node and time running to the right. The
 * file is self-contained: it has no scripts, embedded fonts or external references.
 */

import type { Trace, TraceEvent } from "../../../model/index.ts";
import { markupOf, type Shape, shape } from "../svg/markup.ts";
import { eventLabel, eventShape } from "../svg/svg-events.ts";
import { CHARACTER_WIDTH, MARGIN_TOP } from "../svg/svg-layout.ts";
import { messageArrow, unlandedArrow } from "../svg/svg-messages.ts";
import { type Scene, type SvgOptions, sceneOf } from "../svg/svg-scene.ts";
import { hatch, line, patch, style, text } from "../svg/svg-shapes.ts";
import { CUT_OFFSET, splitIntoStrips } from "../svg/svg-strips.ts";
import { displayWidth, truncate, wrap } from "../text/text-line.ts";
import { oneLine } from "../view/event-text.ts";
import { captionLines, type NarratedTrace, narratedPart } from "../view/narration.ts";
import { fitsSlide, summaryOf } from "../view/run-summary.ts";
import { sentenceOf } from "../view/violation-focus.ts";

/** Wide enough for the legend. */
const WIDTH_MIN = 700;
const TITLE_LINES_MAX = 4;
const TITLE_LINE = 23;
const TITLE_CHARACTER = 9.8;
const CAPTION_LINE = 20;
const CAPTION_CHARACTER = 7.6;
/** Height that the layout leaves free above the first lane's labels. */
const HEAD_HEIGHT = 24;

const laneNames = ({ view, layout }: Scene): readonly Shape[] =>
  view.header.nodes.map(({ id, name }) => {
    const at = { x: layout.marginLeft - 18, y: layout.y(id) + 5 };
    return text(at, truncate(oneLine(name), 30), "text", { "text-anchor": "end", "font-weight": 600, "font-size": 15 });
  });

const laneLines = ({ view, layout }: Scene): readonly Shape[] =>
  view.header.nodes.map(({ id }) => {
    const y = layout.y(id);
    return line({ x: layout.marginLeft - 8, y }, { x: layout.end, y }, "lane", { "stroke-width": 1.5 });
  });

/** The x coordinate of the node's next event that satisfies `ends`, or the right edge if there is none. */
const intervalEnd = (start: TraceEvent, ends: (event: TraceEvent) => boolean, { drawn, layout }: Scene): number => {
  const end = drawn.find((event) => event.id > start.id && event.node === start.node && ends(event));
  return end === undefined ? layout.end : layout.x(end);
};

/** Shades the interval that an event starts: a lane's downtime or pause, or a partition across all lanes. */
const band = (event: TraceEvent, scene: Scene): readonly Shape[] => {
  const { layout } = scene;
  const { kind, name = "", node } = event;
  const x = layout.x(event);
  if (kind === "crash" && node !== undefined) {
    return hatch(x, layout.y(node) - 9, intervalEnd(event, (other) => other.kind === "recover", scene) - x, 18, "loss");
  }
  if (name.endsWith(" end") || (kind !== "pause" && !(kind === "fault" && name.startsWith("partition")))) return [];
  const end = intervalEnd(event, (other) => other.kind === kind && other.name === name.replace("begin", "end"), scene);
  const [top, height] =
    node === undefined ? [MARGIN_TOP - 26, layout.height - MARGIN_TOP - 40] : [layout.y(node) - 9, 18];
  const ink = kind === "pause" ? "timer" : "fault";
  return [patch({ x, y: top }, end - x, height, ink, 0.12)];
};

const axis = ({ layout }: Scene): readonly Shape[] => {
  const y = layout.height - 34;
  const isWhole = layout.ticks.every(({ at }) => Number.isInteger(at));
  let free = 0;
  const marks = layout.ticks.flatMap(({ at, x }) => {
    const caption = isWhole ? `${at}` : at.toFixed(1);
    if (x < free) return [];
    free = x + 7 * caption.length + 10;
    return [
      line({ x, y: y - 14 }, { x, y: y - 9 }, "faint"),
      text({ x, y: y + 3 }, caption, "faint", { "font-size": 10, "text-anchor": "middle" }),
    ];
  });
  return [
    text({ x: layout.marginLeft - 18, y: y + 3 }, "ms", "faint", { "font-size": 10, "text-anchor": "end" }),
    ...marks,
  ];
};

const legendOf = ({ marked, drawn, landed }: Scene): string =>
  [
    "● delivered · ◆ timeout · ■ request · □ indication · ✕ lost, or crashed until ▲ · ‖ paused",
    ...(drawn.some(({ kind, id, node, peer }) => kind === "send" && node !== peer && !landed.has(id))
      ? ["┄ in transit"]
      : []),
    ...(marked.size > 0 ? ["red ring: violation"] : []),
    "time not to scale",
  ].join(" · ");

/** The elements from back to front. All label backgrounds precede all label texts, so no background hides a text. */
const layersOf = (scene: Scene): readonly Shape[] => {
  const { drawn, landed } = scene;
  const arrows = drawn
    .filter(({ kind }) => kind === "deliver" || kind === "drop")
    .map((event) => messageArrow(event, scene));
  const unlanded = drawn
    .filter(({ kind, id }) => kind === "send" && !landed.has(id))
    .map((event) => unlandedArrow(event, scene));
  const caption = [
    ...[...arrows, ...unlanded].map((arrow) => arrow.label),
    ...drawn.map((event) => eventLabel(event, scene)),
  ].filter((label) => label !== null);
  return [
    ...drawn.flatMap((event) => band(event, scene)),
    ...laneLines(scene),
    ...laneNames(scene),
    ...[...arrows, ...unlanded].flatMap(({ lines }) => lines),
    ...caption.map(({ background }) => background),
    ...drawn.flatMap((event) => eventShape(event, scene)),
    ...caption.map((each) => each.text),
    ...axis(scene),
  ];
};

/** The x coordinates of the ticks at which the diagram can be split without cutting through a label. */
const cutPositions = ({ drawn, layout }: Scene): readonly number[] => {
  const caption = drawn.flatMap((event) => {
    const label = layout.labels.get(event.id);
    const from = layout.x(event);
    return label === undefined ? [] : [{ from, to: from + displayWidth(label.text) * CHARACTER_WIDTH }];
  });
  return layout.ticks
    .map(({ x }) => x)
    .filter((x) => caption.every(({ from, to }) => x - CUT_OFFSET < from || x - CUT_OFFSET > to));
};

/** The wrapped title and the subtitle, with their total height. */
const headings = (
  title: string,
  subtitle: string,
  width: number,
): { readonly parts: readonly Shape[]; readonly height: number } => {
  const lines = wrap(oneLine(title), Math.floor((width - 32) / TITLE_CHARACTER), TITLE_LINES_MAX);
  const titles = lines.map((caption, at) =>
    text({ x: 16, y: 28 + at * TITLE_LINE }, caption, "text", { "font-size": 17, "font-weight": 600 }),
  );
  const bottom = 28 + lines.length * TITLE_LINE;
  const below =
    subtitle === "" ? [] : [text({ x: 16, y: bottom - 2 }, oneLine(subtitle), "faint", { "font-size": 12 })];
  return { parts: [...titles, ...below], height: bottom + (subtitle === "" ? -TITLE_LINE : 0) };
};

/** Selects the events to draw: those that the options request, or the run's summary if no option is set. */
const selectScene = (
  trace: Trace,
  options: SvgOptions,
  fitsLabels: boolean,
): { readonly scene: Scene; readonly title: string; readonly subtitle: string; readonly isSummary?: boolean } => {
  const { scenario, seed, violation } = trace.header;
  const { narration } = trace as NarratedTrace;
  if (narration !== undefined) {
    const scene = sceneOf(narratedPart(trace), { marked: new Set(violation?.events) }, true);
    return {
      scene,
      title: narration.title,
      subtitle: violation === undefined ? "" : sentenceOf(violation.clause),
      isSummary: true,
    };
  }
  const isChosen = Object.values(options).some((option) => option !== undefined && option !== false);
  if (!isChosen) {
    const { title, subtitle, marked, trace: part } = summaryOf(trace);
    const scene = sceneOf(part, { marked, only: new Set(part.events.map(({ id }) => id)) }, fitsLabels);
    return { scene, title, subtitle, isSummary: true };
  }
  const marked = options.marked ?? new Set(violation?.events);
  const run = `${scenario}, seed ${seed}`;
  const scene = sceneOf(trace, { ...options, marked });
  return violation === undefined
    ? { scene, title: run, subtitle: "" }
    : { scene, title: sentenceOf(violation.clause), subtitle: `${violation.property} is violated · ${run}` };
};

const svgOf = (trace: Trace, options: SvgOptions, pageWidth?: number): string => {
  const { scene, title, subtitle, isSummary = false } = selectScene(trace, options, pageWidth !== undefined);
  const { layout, drawn, count } = scene;
  const left = count > drawn.length ? `the first ${drawn.length} of ${count} events` : "";
  const whole = { width: layout.end + 24, height: layout.height, margin: layout.marginLeft - 8 };
  const content = layersOf(scene);
  const strips = isSummary
    ? splitIntoStrips(content, laneNames(scene), {
        ...whole,
        cutPositions: cutPositions(scene),
        stripWidthMax: pageWidth,
      })
    : { ...whole, parts: content };
  const width = Math.ceil(Math.max(strips.width, WIDTH_MIN));
  const head = headings(title, [subtitle, left].filter((part) => part !== "").join(" · "), width);
  // The lanes have fixed coordinates, so extend the view box upwards to fit the headings.
  const top = head.height - HEAD_HEIGHT;
  const { narration } = trace as NarratedTrace;
  const captions = narration === undefined ? [] : captionLines(narration, Math.floor((width - 32) / CAPTION_CHARACTER));
  const height = strips.height + top + (captions.length === 0 ? 0 : (captions.length + 1) * CAPTION_LINE);
  const size = { viewBox: `0 ${-top} ${width} ${height}`, width, height };
  const font = { "font-family": "ui-sans-serif, system-ui, -apple-system, 'Segoe UI', sans-serif" };
  const parts = [
    shape("title", {}, oneLine(title)),
    style,
    shape("rect", { y: -top, width: "100%", height: "100%", class: "f-paper" }),
    shape("g", { transform: `translate(0 ${-top})` }, ...head.parts),
    ...strips.parts,
    text({ x: 16, y: strips.height - 10 }, legendOf(scene), "faint", { "font-size": 10 }),
    ...captions.map((words, at) =>
      text({ x: 16, y: strips.height + (at + 1) * CAPTION_LINE }, words, "text", {
        "font-size": 14,
        "xml:space": "preserve",
      }),
    ),
  ];
  const about = { xmlns: "http://www.w3.org/2000/svg", class: "quorate", ...size, role: "img", ...font };
  return `${markupOf(shape("svg", about, ...parts.flatMap((part) => ["\n", part]), "\n"))}\n`;
};

/**
 * Exports a trace as an SVG document. If the trace has a violation, its description is the title. The colours follow
 * the viewer's light or dark preference, and default to light.
 */
export const exportSvg = (trace: Trace, options: SvgOptions = {}): string => svgOf(trace, options);

/**
 * The run's summary for a web page: arrows are as long as their labels, and strips are about `width` pixels wide.
 * Undefined for a long summary, which would fill many screens.
 */
export const svgForPage = (trace: Trace, width: number): string | undefined =>
  fitsSlide(summaryOf(trace).trace) ? svgOf(trace, {}, width) : undefined;
