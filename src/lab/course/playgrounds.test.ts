import { describe, expect, it } from "vitest";
import { checkPlayground } from "../../lesson/playground/check-playground.ts";
import { lessons } from "./lessons.ts";
import { playgroundOf } from "./show-lesson.ts";

describe.each(lessons)("the playground of $id", (lesson) => {
  it("starts each goal unreached, and each solution reaches its goal unless that is impossible", () => {
    expect(() => checkPlayground(playgroundOf(lesson)!)).not.toThrow();
  });
});
