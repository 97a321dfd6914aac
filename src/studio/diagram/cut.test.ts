import { expect, it } from "vitest";
import { outcomes, type Scene } from "../../tools/trace/scene/scene.ts";
import { crossingOf, straightCut } from "./cut.ts";

const scene = {
  processes: ["a", "b"],
  messages: {
    count: 2,
    sentAt: Float64Array.of(10, 30),
    endsAt: Float64Array.of(20, 40),
    from: Uint16Array.of(0, 1),
    to: Uint16Array.of(1, 0),
    outcome: Uint8Array.of(outcomes.delivered, outcomes.delivered),
  },
} as unknown as Scene;

it("a cut at a single time is consistent, and counts the messages in transit", () => {
  expect(crossingOf(scene, straightCut(scene, 15))).toEqual({ orphans: new Set(), inTransit: 1 });
});

it("a cut is inconsistent if a message was received before it and sent after it", () => {
  const cut = new Map([
    [0, 5],
    [1, 25],
  ]);
  expect(crossingOf(scene, cut)).toEqual({ orphans: new Set([0]), inTransit: 0 });
});
