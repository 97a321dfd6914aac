/*
 * The entry `quorate/lesson`: your own lessons for the studio.
 */

// A lesson and its parts.

export type { Game, Handler, Lesson, LessonRun, LessonStep, Question } from "../tools/lesson-engine/lesson.ts";
export type { EventLabel, MessageLabel, Picture, Place } from "../tools/lesson-engine/picture.ts";
export type { Playground } from "../tools/lesson-engine/playground/playground.ts";
export type { LessonProperty, Verdict } from "../tools/lesson-engine/verdict.ts";

// Moves: what happens next in a lesson's run.

export {
  allArrive,
  arrives,
  arrivesAgain,
  at,
  byStudent,
  calls,
  crashes,
  cutsOff,
  decides,
  drains,
  fires,
  heals,
  injects,
  leaves,
  loses,
  type Messages,
  type Move,
  starts,
  summary,
  type Task,
  together,
} from "../tools/lesson-engine/moves.ts";

// Moves without a lesson: a scripted run in a test.

export { type Lie, lies } from "../tools/lesson-engine/lies.ts";
export { type MovesResult, type RunMovesOptions, runMoves } from "../tools/reports/run-moves.ts";
