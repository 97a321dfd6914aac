import { expect, it } from "vitest";
import type { GraphView, RingView, StateView } from "../../simulator/index.ts";
import { markupOf, type Shape } from "../../trace/svg/markup.ts";
import type { Frame, PerformedLesson } from "../frame.ts";
import type { Mark, Sketch } from "../sketch.ts";
import { viewsBetween } from "../views-between.ts";
import { slideOf } from "./draw-slide.ts";
import { drawViews } from "./draw-views.ts";
import { printPalette } from "./palette.ts";

const flat = (one: Shape | string): readonly Shape[] =>
  typeof one === "string" ? [] : [one, ...one.children.flatMap(flat)];
const shapesOf = (view: StateView): readonly Shape[] => drawViews([view], [], 360, printPalette).shapes.flatMap(flat);

const ring = (...positions: readonly number[]): RingView => ({
  kind: "ring",
  title: "",
  size: 100,
  nodes: positions.map((at) => ({ text: `n${at}`, at })),
  items: [],
});

const graph = (...points: readonly (readonly [number, number])[]): GraphView => ({
  kind: "graph",
  title: "",
  x: { text: "", from: 0, to: 10 },
  y: { text: "", from: 0, to: 0 },
  lines: [{ text: "clock", points }],
});

const sketch = (...marks: readonly Mark[]): Sketch => ({ kind: "sketch", title: "", words: "", height: 50, marks });

it("between two samples, only the marks of a sketch that share a key move", () => {
  const marksAt = (x: number): readonly Mark[] => [
    { kind: "box", key: "packet", x, y: 5, width: 10 + x, height: 10 },
    {
      kind: "line",
      key: "hand",
      points: [
        [0, 0],
        [x, 8],
      ],
    },
    { kind: "text", x, y: 5, text: "still" },
  ];
  const between = viewsBetween([sketch(...marksAt(0))], [sketch(...marksAt(40).toReversed())], 0.25);
  expect(between).toEqual([sketch(...marksAt(10).slice(0, 2), marksAt(0)[2]!)]);
});

it("a sketch fits a narrow picture, and an arrow's head points along its last segment", () => {
  const arrow = sketch({
    kind: "line",
    points: [
      [0, 0],
      [10, 0],
      [10, 20],
    ],
    end: "arrow",
  });
  const markup = drawViews([arrow], [], 170, printPalette).shapes.map(markupOf).join("");
  expect(markup).toContain("translate(0 0) scale(0.5)");
  expect(markup).toContain("matrix(0 1 -1 0 10 20)");
});

it("the arc of a ring's first node starts at its last node, across the top", () => {
  const path = String(shapesOf(ring(25, 75)).find(({ tag }) => tag === "path")!.attributes["d"]);
  const points = [...path.matchAll(/([^ M]+),([^A]+)/g)].map(([, x, y]) => [x, y].map((one) => Math.round(+one!) + 0));
  expect(points).toEqual([
    [-90, 0],
    [0, -90],
    [90, 0],
  ]);
});

it("the labels of neighbours on both sides of a ring's top do not overlap", () => {
  const [left, right] = shapesOf(ring(99, 0, 50)).filter(({ children }) => /^n\d/.test(String(children[0])));
  expect(Number(right!.attributes["x"]) - Number(left!.attributes["x"])).toBeGreaterThan(23);
});

it.each([ring(), ring(7), { ...ring(7), size: 0 }, graph(), graph([Number.NaN, 1], [99, 0])])(
  "an empty or degenerate $kind is drawn with finite numbers",
  (view) => expect(shapesOf(view).map(markupOf).join()).not.toMatch(/NaN|Infinity|undefined/),
);

it("a line grows evenly between two samples, but does not slide into a jump", () => {
  const halfway = (later: GraphView) => viewsBetween([graph([0, 0], [2, 2])], [later], 0.5)[0];
  expect(halfway(graph([0, 0], [4, 4]))).toMatchObject(graph([0, 0], [3, 3]));
  expect(halfway(graph([0, 0], [4, 4], [4, 1]))).toMatchObject(graph([0, 0], [2, 2]));
});

it("a slide with each kind of view and of mark has this geometry", async () => {
  const a = { text: "a" } as const;
  const b = { text: "b", tone: "bad" } as const;
  const views = [
    { kind: "table", columns: ["x", "y"], rows: [{ name: "p", cells: [a, b] }] },
    { kind: "logs", rows: [{ name: "p", role: a, entries: [a, b], commitIndex: 1 }] },
    { kind: "quorums", members: ["p", "q"], sets: [{ name: "read", tone: "blue", members: [1] }] },
    { kind: "sequence", items: [a, b] },
    { kind: "lists", rows: [{ name: "p", items: [a, b] }] },
    { kind: "bars", rows: [{ ...a, name: "p", share: 0.25 }] },
    { kind: "lines", lines: [a, b] },
    {
      kind: "intervals",
      rows: [
        {
          name: "p",
          intervals: [
            { ...a, from: 1, to: 4, point: 2 },
            { ...b, from: 5 },
          ],
        },
      ],
    },
    { ...ring(25, 50), items: [{ ...a, at: 75 }] },
    { ...graph([0, 1], [5, 3]), y: { text: "y", from: 0, to: 4 }, spans: [{ ...b, from: 6, to: 8 }] },
  ].map((view) => ({ ...view, title: view.kind }));
  const arrows = ["delivered", "lost", "in transit"].map((fate, at) => {
    return { id: fate, text: fate, tone: "blue", fate, from: at % 2, to: 1 - (at % 2), sentRow: at, endRow: at + 1 };
  });
  const figure = {
    scenery: { places: [{ as: "phone" }, {}], map: [] },
    ...{ lanes: ["p", "q"], rows: 5, firstRow: 0, arrows, summaries: [], times: [{ row: 1, text: "1 ms" }] },
    ...{
      points: [{ ...b, id: "b", lane: 1, row: 4, isAtFault: true }],
      cuts: [{ afterLane: 0, fromRow: 1, toRow: 2 }],
    },
    bands: [{ text: "down", lane: 0, fromRow: 3, isDown: true }],
  };
  const verdict = { outcome: "violated", sentence: "Verdict" };
  const frame = { title: "Step", caption: [a, b], legend: "Legend", figure, views, viewsBefore: [], verdict };
  const slide = slideOf({ title: "Lesson" } as PerformedLesson, frame as unknown as Frame);
  const rounded = slide.replace(/\d+\.\d{2,}/g, (number) => String(Number(Number(number).toFixed(1))));
  await expect(rounded.replace(/<text[^>]*font-weight="700"/g, "\n$&")).toMatchFileSnapshot(
    "test-support/slide.golden.txt",
  );
});
