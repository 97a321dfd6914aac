import { expect, it } from "vitest";
import { demonstrate } from "../../../tools/lesson-engine/playground/demonstrate.ts";
import { lessons } from "./lessons.ts";
import { playgroundOf } from "./show-lesson.ts";

it.each([
  ["why-distribute", "rush", { servers: 1, load: 30 }],
  ["why-distribute", "rush", { servers: 2, load: 20 }],
  ["why-distribute", "rush", { servers: 2, load: 40 }],
  ["fallacies", "bandwidth", { isCareful: false }],
  ["fallacies", "administrator", { isCareful: false }],
  ["fallacies", "cost", { isCareful: false }],
])("in %s, the moves that solve %s don't win with the settings %j", (lesson, id, settings) => {
  const venue = playgroundOf(lessons.find((one) => one.id === lesson)!)!;
  const goal = venue.playground.goals.find((one) => one.id === id)!;
  const goals = [{ ...goal, solution: { deeds: goal.solution!.deeds, settings } }];
  expect(() => demonstrate({ ...venue, playground: { ...venue.playground, goals } }, id)).toThrow("misses its goal");
});
