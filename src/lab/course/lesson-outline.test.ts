import { expect, it } from "vitest";
import { lessonIdOf } from "./lesson-links.ts";
import { outlineOf } from "./lesson-outline.ts";
import { lessons } from "./lessons.ts";

it("the lessons are numbered by their position", () => {
  expect(lessons.map(({ number }) => number)).toEqual(lessons.map((_, at) => at + 1));
});

it("a number in a link names the lesson that had it in 0.3.0", () => {
  expect(["1", "16", "17", "22", "24", "25", "0", "rpc"].map(lessonIdOf).join(" ")).toBe(
    "no-reply flp paxos linearizability membership 25 0 rpc",
  );
  const released = Array.from({ length: 24 }, (_, at) => lessonIdOf(`${at + 1}`));
  expect(lessons.map(({ id }) => id)).toEqual(expect.arrayContaining(released));
});

it("a lesson's duration grows with its steps", () => {
  const lesson = lessons[0]!;
  const twice = { ...lesson, runs: [...lesson.runs, ...lesson.runs] };
  expect(outlineOf(twice).minutes).toBeGreaterThan(outlineOf(lesson).minutes);
  for (const { id, minutes } of lessons.map(outlineOf)) expect(minutes >= 3 && minutes <= 30, id).toBe(true);
});
