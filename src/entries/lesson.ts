/*
 * The entry `quorate/lesson`: your own lessons for the studio.
 */

// A lesson and its parts.

export type { Game, Handler, Lesson, LessonRun, LessonStep, Question } from "../lesson/lesson.ts";
export type { EventLabel, MessageLabel, Picture } from "../lesson/picture.ts";
export type { Playground } from "../lesson/playground/playground.ts";
export type { LessonProperty, Verdict } from "../lesson/verdict.ts";

// Moves: what happens next in a lesson's run.

export {
  allArrive,
  arrives,
  arrivesAgain,
  at,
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
  together,
} from "../lesson/moves.ts";

// Moves without a lesson: a scripted run in a test.

export { type Lie, lies } from "../lesson/lies.ts";
export { type MovesResult, type RunMovesOptions, runMoves } from "../search/run-moves.ts";
