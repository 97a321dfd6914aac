import type { Lesson } from "../lesson.ts";
import type { RulesOfBug } from "../prepare-run.ts";
import type { Venue } from "./arena.ts";
import type { ShownPlayground } from "./clip.ts";
import { defaultPlayground } from "./default-playground.ts";

/** Undefined if the lesson has switched its playground off. */
export const venueOf = (lesson: Lesson, rulesOf: RulesOfBug): Venue | undefined =>
  lesson.playground === false
    ? undefined
    : { lesson, rulesOf, playground: lesson.playground ?? defaultPlayground(lesson, rulesOf) };

/** What the page shows before a run. */
export const shownPlayground = ({ playground }: Venue): ShownPlayground => {
  const { caption, view = "ring", isLive = false, settings = [] } = playground;
  const goals = playground.goals.map(
    ({ id, title, text, hint, moral, unlocks = [], isImpossible = false, ...goal }) => {
      const has = { hasSolution: goal.solution !== undefined, isPaused: goal.isPaused === true };
      return { id, title, text, hint, moral, unlocks, sets: Object.keys(goal.settings ?? {}), isImpossible, ...has };
    },
  );
  return { caption, view, isLive, settings, goals };
};
