import { causalBroadcastExercise } from "../../textbook/broadcast/ordered/exercise/exercise.ts";
import { reliableBroadcastExercise } from "../../textbook/broadcast/reliable/exercise/exercise.ts";
import { vectorClocksExercise } from "../../textbook/clocks/logical/exercise/exercise.ts";
import { twoPhaseCommitExercise } from "../../textbook/commit/exercise/exercise.ts";
import { keyValueExercise } from "../../textbook/consensus/key-value/exercise/exercise.ts";
import { paxosExercise } from "../../textbook/consensus/paxos/exercise/exercise.ts";
import { raftExercise } from "../../textbook/consensus/raft/exercise/exercise.ts";
import { raftSnapshotsExercise } from "../../textbook/consensus/raft/snapshots/exercise/exercise.ts";
import type { Exercise } from "../../textbook/exercise.setup.ts";
import { echoExercise } from "../../textbook/links/exercise/exercise.ts";
import { atomicRegisterExercise } from "../../textbook/registers/exercise/exercise.ts";
import { exactlyOnceRpcExercise } from "../../textbook/rpc/exercise/exercise.ts";
import { shardedStoreExercise } from "../../textbook/sharding/exercise/exercise.ts";

/** Every exercise, in the order of the course. */
export const exercises: readonly Exercise[] = [
  echoExercise,
  exactlyOnceRpcExercise,
  vectorClocksExercise,
  reliableBroadcastExercise,
  causalBroadcastExercise,
  atomicRegisterExercise,
  twoPhaseCommitExercise,
  paxosExercise,
  raftExercise,
  raftSnapshotsExercise,
  keyValueExercise,
  shardedStoreExercise,
];

/** The exercise of the course with this name, or undefined. */
export const findExercise = (name: unknown): Exercise | undefined =>
  exercises.find((exercise) => exercise.name === name);
