import { readFileSync, rmSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { lessons } from "../../src/lab/course/lessons.ts";
import { stepIdsOf } from "../../src/lesson/step-ids.ts";
import { type LessonAddress, parseAddress } from "../../src/studio/page/address.ts";
import { quorate, scratchFolder } from "../e2e/cli/command.ts";
import { gradesOf } from "../exercises/grading.ts";
import { releasedFile } from "./release.ts";

const links = readFileSync(releasedFile("0.3.0", "lesson-links.txt"), "utf8").trim().split("\n");

it.each(links)("the link %s of 0.3.0 leads to a step", (link) => {
  const { id, step } = parseAddress(link) as LessonAddress;
  expect(link).toBe(`#lesson/${id}/${step}`);
  expect(stepIdsOf(lessons.find((lesson) => lesson.id === id)!)).toContain(step);
});

it("a lecturer's lesson for 0.3.0 still runs, with its game", () => {
  const folder = scratchFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const written = quorate(["studio", "--out", folder, "--lessons", releasedFile("0.3.0", "crash.lesson.ts")]);
  expect(written).toMatchObject({ status: 0, stdout: expect.stringContaining("#lesson/sender-crashes") });
});

it("a hand-in that passed in 0.3.0 still passes", () => {
  expect(gradesOf([releasedFile("0.3.0", "hand-in.ts")])).toMatchObject([{ result: "passed" }]);
});
