import type { Exercise } from "./exercise.ts";
import { reliableBroadcastExercise } from "./reliable-broadcast/exercise.ts";

/** Every exercise, in the order of the course. */
export const exercises: readonly Exercise[] = [
  // One line each.
  reliableBroadcastExercise,
];

/** The exercise with this name, or undefined. */
export const findExercise = (name: unknown): Exercise | undefined =>
  exercises.find((exercise) => exercise.name === name);
