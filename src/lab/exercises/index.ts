import { atomicRegisterExercise } from "./atomic-register/exercise.ts";
import { causalBroadcastExercise } from "./causal-broadcast/exercise.ts";
import { exactlyOnceRpcExercise } from "./exactly-once-rpc/exercise.ts";
import type { Exercise } from "./exercise.ts";
import { paxosExercise } from "./paxos/exercise.ts";
import { raftExercise } from "./raft/exercise.ts";
import { reliableBroadcastExercise } from "./reliable-broadcast/exercise.ts";
import { twoPhaseCommitExercise } from "./two-phase-commit/exercise.ts";
import { vectorClocksExercise } from "./vector-clocks/exercise.ts";

/** Every exercise, in the order of the course. */
export const exercises: readonly Exercise[] = [
  exactlyOnceRpcExercise,
  vectorClocksExercise,
  reliableBroadcastExercise,
  causalBroadcastExercise,
  atomicRegisterExercise,
  twoPhaseCommitExercise,
  paxosExercise,
  raftExercise,
];

/** The exercise with this name, or undefined. */
export const findExercise = (name: unknown): Exercise | undefined =>
  exercises.find((exercise) => exercise.name === name);
