import { expect, it } from "vitest";
import { swimGroup } from "../../course/textbook/membership/swim-group.setup.ts";
import { prepare } from "../simulator/index.ts";
import { inputOf } from "./real-setup.ts";
import { TraceMerger } from "./trace-merger.ts";

it("orders events by time up to a limit, renumbers their causes, and reads the clocks of the plan", () => {
  const input = inputOf(prepare(swimGroup), { kind: "seed", seed: 1, edits: [] });
  const merger = new TraceMerger(input, [{ kind: "clock-step", at: 4, node: 1, byMs: -100 }]);
  merger.add({ id: 0, kind: "send", node: 0, at: 5, monotonic: 0 });
  merger.add({ id: 1, kind: "deliver", node: 1, at: 5, cause: 0, monotonic: 0 });
  merger.add({ id: 2, kind: "timer", node: 1, at: 3, monotonic: 0 });
  const timer = merger.next(5_000)!;
  expect([timer.id, timer.kind, merger.next(5_000)]).toEqual([0, "timer", undefined]);
  expect([merger.next(5_001), merger.next(5_001)]).toMatchObject([
    { id: 1, kind: "send" },
    { id: 2, cause: 1, monotonic: timer.monotonic! + 2, wall: timer.wall! + 2 - 100 },
  ]);
});
