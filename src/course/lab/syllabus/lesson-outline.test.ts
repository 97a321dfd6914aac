import { expect, it } from "vitest";
import { lessonIdOf, placeOf } from "./lesson-links.ts";
import { outlineOf } from "./lesson-outline.ts";
import { lessons } from "./lessons.ts";

it("the lessons are numbered by their position", () => {
  expect(lessons.map(({ number }) => number)).toEqual(lessons.map((_, at) => at + 1));
});

it("a number in a link names the same lesson, whatever its number is today", () => {
  expect(["1", "16", "17", "22", "24", "25", "0", "rpc"].map(lessonIdOf).join(" ")).toBe(
    "no-reply flp paxos linearizability membership 25 0 rpc",
  );
  const released = Array.from({ length: 24 }, (_, at) => lessonIdOf(`${at + 1}`));
  expect(lessons.map(({ id }) => id)).toEqual(expect.arrayContaining(released));
});

it("a link to a step that has moved opens its new place, also if it names the lesson by number", () => {
  const moved = { "system-models/7": "links/1" };
  for (const name of ["system-models", "5"]) expect(placeOf(name, "7", "", moved)).toEqual({ id: "links", step: "1" });
  for (const step of ["6", undefined]) expect(placeOf("5", step, "", moved)).toEqual({ id: "system-models", step });
});

it("a lesson's duration grows with its steps", () => {
  const lesson = lessons[0]!;
  const twice = { ...lesson, runs: [...lesson.runs, ...lesson.runs] };
  expect(outlineOf(twice).minutes).toBeGreaterThan(outlineOf(lesson).minutes);
  for (const { id, minutes } of lessons.map(outlineOf)) expect(minutes >= 3 && minutes <= 35, id).toBe(true);
});
