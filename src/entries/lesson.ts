/*
 * The entry `quorate/lesson`: your own lessons for the studio.
 */

// A lesson and its parts.

export type {
  EventLabel,
  Game,
  Handler,
  Lesson,
  LessonProperty,
  LessonRun,
  LessonStep,
  MessageLabel,
  Picture,
  Question,
  Verdict,
} from "../lesson/lesson.ts";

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
