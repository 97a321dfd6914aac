import { expect, it } from "vitest";
import { indexOf } from "../../tools/trace/diagram/picture.ts";
import { outcomes, type Scene } from "../../tools/trace/scene/scene.ts";
import type { EditablePicture } from "./draw-frame.ts";
import { pickCut, pickEvent, pickHead, pickLane } from "./pick-event.ts";

// One arrow goes from (100, 100) to (200, 200). A dropped one ends at (400, 120). A symbol is at (100, 100).
const scene = {
  ...{ processes: ["a", "b"], labels: ["x"], operations: [], stamps: [] },
  points: { count: 1, event: [1], node: [0], at: [1], timeMs: [], symbol: [], label: [0] },
  messages: {
    ...{ count: 2, send: [2, 4], end: [3, 5], from: [0, 1], to: [1, 0], sentAt: [1, 3], endsAt: [2, 4] },
    ...{ outcome: [outcomes.delivered, outcomes.dropped], timeMs: [], traits: [0, 0], label: [0, 0] },
  },
} as unknown as Scene;
const picture = {
  ...{ scene, ...indexOf(scene), playhead: 9, cut: new Map([[1, 5]]) },
  viewport: { from: 0.5, scale: 100, width: 600, namesWidth: 50 },
  lanes: { processes: new Map([100, 200].entries()) },
} as unknown as EditablePicture;

it.each([
  [104, 104, { event: 1, head: null, cut: null, lane: 0 }],
  [107, 107, { event: 3, head: null, cut: null, lane: 0 }],
  [159, 141, { event: 3, head: null, cut: null, lane: null }],
  [160, 140, { event: undefined, head: null, cut: null, lane: null }],
  [210, 200, { event: 3, head: 0, cut: null, lane: 1 }],
  [215, 215, { event: undefined, head: null, cut: null, lane: 1 }],
  [400, 120, { event: 5, head: null, cut: null, lane: 0 }],
  [515, 200, { event: undefined, head: null, cut: 1, lane: 1 }],
])("a pointer at (%i, %i) picks %j", (x, y, expected) => {
  const [event, head] = [pickEvent(picture, x, y)?.event, pickHead(picture, x, y)];
  expect({ event, head, cut: pickCut(picture, x, y), lane: pickLane(picture, y) }).toEqual(expected);
});
