import { describe, expect, it } from "vitest";
import { isCampaign, runsOf } from "../../../../test/support/scale.ts";
import { checkPlayground } from "../../../tools/lesson-engine/playground/check-playground.ts";
import { lessons } from "./lessons.ts";
import { playgroundOf } from "./show-lesson.ts";
import { playAtRandom } from "./test-support/random-play.ts";

const seeds = Array.from({ length: runsOf(1, 10) }, (_, at) => at + 1);

describe.each(lessons)("the playground of $id", (lesson) => {
  const venue = playgroundOf(lesson)!;

  it("starts each goal unreached, and each solution reaches its goal unless that is impossible", () => {
    expect(() => checkPlayground(venue)).not.toThrow();
  });

  it("is written for the lesson, and has a solution or an attempt to show for every goal", () => {
    expect(lesson.playground).toBeDefined();
    expect(venue.playground.goals.filter(({ solution }) => solution === undefined)).toEqual([]);
  });

  it("survives random play, whatever the settings are", () => {
    for (const seed of seeds) expect(playAtRandom(venue, undefined, seed, 25).clip.limit).not.toMatch(/failed/);
  });

  const goals = venue.playground.goals.filter(({ isImpossible }) => isCampaign || isImpossible);
  it.each(goals)("lets random play reach $id only if that is possible", ({ id, isImpossible }) => {
    // Further seeds are worth their time only where they could refute the goal.
    for (const seed of isImpossible ? seeds : seeds.slice(0, 1)) {
      const { wasReached, session } = playAtRandom(venue, id, seed, seed === 1 ? 12 : 40);
      expect(wasReached && isImpossible === true, JSON.stringify(session)).toBe(false);
    }
  });
});
