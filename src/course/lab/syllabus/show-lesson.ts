import { blockAt } from "../../../tools/lesson-engine/code-block.ts";
import {
  type Frame,
  type Lesson,
  type PerformedLesson,
  performGame,
  performLesson,
} from "../../../tools/lesson-engine/index.ts";
import type { Venue } from "../../../tools/lesson-engine/playground/arena.ts";
import type { ShownPlayground } from "../../../tools/lesson-engine/playground/clip.ts";
import { shownPlayground, venueOf } from "../../../tools/lesson-engine/playground/venue.ts";
import type { ChangedRule } from "../../../tools/reports/known-bug.ts";
import { type AnyScenario, UsageError } from "../../../tools/simulator/index.ts";
import type { Exercise } from "../../textbook/exercise.setup.ts";
import { bugOf } from "../catalog/bugs.ts";
import { findScenario } from "../index.ts";
import type { LessonOutline } from "./lesson-outline.ts";
import type { LessonText } from "./lesson-text.ts";

/** A lesson with the code that it runs. It is plain data. */
export interface ShownLesson extends PerformedLesson {
  /** The text of each source file that contains one of the lesson's handlers. */
  readonly sources: { readonly [file: string]: string };
  /** The lines that each of its bugs changes, by scenario and bug. */
  readonly changes: { readonly [bug: string]: readonly ChangedRule[] };
  /** The ids of the lesson's scenarios that are also in the lab. */
  readonly labScenarios: readonly string[];
  readonly playground: ShownPlayground | undefined;
}

const rulesOf = (scenario: AnyScenario, name: string): object => bugOf(scenario, name).rules;

/** Undefined if the lesson has no playground. */
export const playgroundOf = (lesson: Lesson): Venue | undefined => venueOf(lesson, rulesOf);

/** Runs the scripted steps of a lesson. Throws `UsageError` if they are broken. */
export const showSteps = (lesson: Lesson, sourceOf: (file: string) => string): Omit<ShownLesson, "playground"> => {
  const performed = performLesson(lesson, rulesOf);
  const handlers = Object.values(lesson.handlers ?? {});
  const sources = Object.fromEntries(handlers.map(({ file }) => [file, sourceOf(file)]));
  const lacking = handlers.find(({ file, anchor }) => blockAt(sources[file]!.split("\n"), anchor) === undefined);
  if (lacking !== undefined)
    throw new UsageError(`lesson ${lesson.id}: exactly one line of ${lacking.file} must contain "${lacking.anchor}"`);
  const runs = lesson.runs.map(({ bug, scenario = lesson.scenario }) => ({ bug, scenario }));
  return {
    ...performed,
    sources,
    changes: Object.fromEntries(
      runs.flatMap(({ bug, scenario }) =>
        bug === undefined ? [] : [[`${scenario.id} ${bug}`, bugOf(scenario, bug).changes]],
      ),
    ),
    labScenarios: runs.flatMap(({ scenario: { id } }) => (findScenario(id) === undefined ? [] : id)),
  };
};

/** Runs a lesson. Throws `UsageError` if it is broken. */
export const showLesson = (lesson: Lesson, sourceOf: (file: string) => string): ShownLesson => {
  const steps = showSteps(lesson, sourceOf);
  const venue = playgroundOf(lesson);
  return { ...steps, playground: venue && shownPlayground(venue) };
};

/** The frame of the game in step `index`, after the student's choices. */
export const showGame = (lesson: Lesson, index: number, chosen: readonly string[]): Frame =>
  performGame(lesson, rulesOf, index, chosen);

/**
 * A custom lesson that a lecturer wrote. Only its playground runs in the browser, so that its steps and games also work
 * if its file needs Node. Every position of its games is computed in advance.
 */
export interface OwnLesson extends ShownLesson {
  /** The path of its compiled file, from the folder of the studio's modules. Undefined if it has no playground. */
  readonly module: string | undefined;
  /** The lecturer's exercises that name it. */
  readonly exercises: readonly Pick<Exercise, "name" | "title">[];
  readonly outline: LessonOutline;
  readonly text: LessonText;
  readonly positions: readonly { readonly index: number; readonly frame: Frame }[];
}
