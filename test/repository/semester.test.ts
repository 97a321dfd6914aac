import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { withStudioLinks } from "../../scripts/site/studio-links.mjs";
import { exercises } from "../../src/course/lab/exercises/index.ts";
import { lessons } from "../../src/course/lab/syllabus/lessons.ts";

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

const namesIn = (cell = ""): readonly string[] => cell.match(/(?<=`)[a-z\d-]+(?=`)/g) ?? [];

const plan = read("docs/learn/semester.md");

const lessonIds = lessons.map(({ id }) => id);

const weeks = plan
  .match(/^\| \d+ \|.*/gm)!
  .map((row) => row.split("|"))
  .map((cells) => ({ lessons: namesIn(cells[3]), exercises: namesIn(cells[4]) }));

it("plans every lesson once, in the order of the course", () => {
  expect(weeks.flatMap(({ lessons }) => lessons)).toEqual(lessonIds);
});

it.each(exercises)("plans the exercise $name after its lesson", ({ name, lesson }) => {
  const start = weeks.findIndex((week) => week.exercises.includes(name));
  expect(weeks.slice(0, start + 1).flatMap(({ lessons }) => lessons)).toContain(lesson);
});

it("plans every exercise once, and the warm-up first", () => {
  const planned = weeks.flatMap((week) => week.exercises);
  expect(planned.toSorted()).toEqual(exercises.map(({ name }) => name).toSorted());
  expect(planned[0]).toBe("echo");
});

it("on the site, links to each lesson and each exercise in the studio, and to no other", () => {
  const shown: string = withStudioLinks("docs/learn/semester.md", plan);
  const linked = (kind: string) =>
    [...shown.matchAll(new RegExp(`href="../../studio/#${kind}/([\\w-]+)"`, "g"))].map(([, id]) => id);
  expect(linked("lesson")).toEqual(lessonIds);
  expect(new Set(linked("exercise"))).toEqual(new Set(exercises.map(({ name }) => name)));
});
