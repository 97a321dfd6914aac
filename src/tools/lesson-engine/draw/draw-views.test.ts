import { expect, it } from "vitest";
import type { GraphView, RingView, StateView } from "../../simulator/index.ts";
import { markupOf, type Shape } from "../../trace/svg/markup.ts";
import { viewsBetween } from "../views-between.ts";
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
