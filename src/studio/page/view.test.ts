import { expect, it } from "vitest";
import { lanesOf, reordered } from "../../tools/trace/diagram/lanes.ts";
import type { Scene } from "../../tools/trace/scene/scene.ts";
import { View, whole } from "./view.ts";

const scene = {
  ...{ layout: { axis: "order" }, start: 0, end: 100, processes: ["a", "b", "c"], operations: [{ node: 2 }] },
  ...{ marks: [], loopFrom: null, captions: [10, 20, 20].map((until, at) => ({ until, last: 70 + at })) },
} as unknown as Scene;

const viewOf = (change: Partial<Scene> = {}): View => {
  const view = new View();
  view.show({ ...scene, ...change });
  view.frame();
  return view;
};

it.each<[string, Partial<Scene>, number, number]>([
  ["the beginning of a long run", {}, 0, 62],
  ["the violation of a long run", { marks: [{ event: 1, node: 0, at: 50 }] }, 37, 62],
  ["the end of a run that loops", { loopFrom: 90 }, 87, 62],
  ["all of a short run", { end: 10 }, 0, 93],
  ["all of a tiny example", { end: 2 }, 0, 200],
])("frames %s", (_, change, ...expected) => {
  const { from, scale } = viewOf(change).viewport.value;
  expect([from, scale].map(Math.round)).toEqual(expected);
});

it("shows the chosen part, even if another one ends at the same position", () => {
  const view = viewOf();
  const shown = [0, 1, 2, 3].map((part) => {
    view.showPart(part);
    return [view.part.value, view.playhead.value, view.lastShown.value];
  });
  expect(shown).toEqual([
    [0, 10, 70],
    [1, 20, 71],
    [2, 20, 72],
    [-1, whole, undefined],
  ]);
});

it("plays from the left edge at its speed, and stops at the end", () => {
  const view = viewOf();
  view.togglePlay();
  view.speed.value = 2;
  view.advance(620);
  expect([view.isPlaying.value, view.playhead.value]).toEqual([true, 3]);
  view.advance(60_000);
  expect([view.isPlaying.value, view.playhead.value]).toEqual([false, whole]);
});

it("draws the lanes in their order, without hidden ones, and a row for each client below them", () => {
  const view = viewOf();
  view.order.value = reordered(view.order.value, 2, 0);
  view.hidden.value = [0];
  const { processes, clients, height } = lanesOf(scene, view.lanes.value, "usual");
  expect([[...processes].flat(), [...clients].flat(), height]).toEqual([[2, 82, 1, 186], [2, 278], 298]);
});
