import { expect, it } from "vitest";
import type { Scene } from "../scene/scene.ts";
import { positionOfTime, positionText, timeOf } from "./axis.ts";
import { fitted, moved, positionAt, revealing, spanOf, xOf, zoomed } from "./viewport.ts";

const viewport = { from: 10, scale: 4, width: 500, namesWidth: 100 };

it("converts between positions and pixels", () =>
  expect([xOf(viewport, 15), positionAt(viewport, 120), spanOf(viewport)]).toEqual([120, 15, 100]));

it.each([
  ["zooms around a point", zoomed(viewport, 2, 180), 20, 8],
  ["zooms around its middle", zoomed(viewport, 0.5), -27.5, 2],
  ["scrolls", moved(viewport, 20), 15, 4],
  ["fits a stretch, with a margin", fitted(viewport, 3, 50), 3, 8],
  ["reveals an earlier position", revealing(viewport, 5, 0.25), -20, 4],
  ["stays for a visible position", revealing(viewport, 60, 0.25), 10, 4],
  ["reveals a later position", revealing(viewport, 200, 0.25), 125, 4],
])("a viewport %s", (_, changed, from, scale) => expect(changed).toEqual({ ...viewport, from, scale }));

it.each([
  ["order", 0.5, 5, "5 ms"],
  ["order", 1.25, 15, "15 ms"],
  ["order", 4, 32, "32 ms"],
  ["time", 1_234.56, 1_234.56, "1,234.6 ms"],
])("on the axis of %s, position %d is at %d ms", (axis, at, ms, text) => {
  const scene = { layout: { axis }, timesMs: Float64Array.of(0, 10, 30), isTimed: true } as Scene;
  expect([timeOf(scene, at), positionOfTime(scene, ms), positionText(scene, at)]).toEqual([ms, at, text]);
  expect(positionText({ ...scene, isTimed: false }, 2.7)).toBe("step 2");
});
