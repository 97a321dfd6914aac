import { expect, it } from "vitest";
import { performLesson } from "../../lesson/index.ts";
import { prepare } from "../../simulate/index.ts";
import { calmMs, systemModelsLesson } from "./system-models.lesson.ts";
import { eventuallySynchronousScenario } from "./timing.scenario.ts";

const figures = performLesson(systemModelsLesson, () => ({})).frames.map(({ figure }) => figure);

it("draws delays of 5 and 30 ms to scale, on either side of the bound of 10 ms", () => {
  const rows = figures.slice(0, 2).map(({ arrows, points }) => ({
    arrival: arrows[0]!.endRow,
    bound: points.find(({ text }) => text === "10 ms are over")!.row,
  }));
  expect(rows).toEqual([
    { arrival: 1, bound: 2 },
    { arrival: 6, bound: 2 },
  ]);
});

it("does not call a message dropped that the logged link delivers after its write", () => {
  expect(figures.at(-1)!.points.filter(({ text }) => text === "drops the copy")).toHaveLength(1);
});

it("draws the time from which the bound holds where the scenario has it", () => {
  expect(calmMs).toBe(prepare(eventuallySynchronousScenario).dials.gstMs);
});
