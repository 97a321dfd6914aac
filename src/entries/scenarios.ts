/*
 * The entry `quorate/scenarios`: the lab, and scenarios of your own state machine.
 */

// The lab: every scenario.

export { findScenario, scenarios } from "../course/lab/index.ts";

// Exercises: a teacher's own, and those of the course.

export { findExercise } from "../course/lab/exercises/index.ts";
export type { Exercise, ExerciseTest } from "../course/textbook/exercise.setup.ts";
export { defineExercise } from "../course/textbook/exercise-definition.setup.ts";

// Your own state machine, replicated: a service to serve, and a scenario that checks it.

export { type Replicated, replicate, type ServiceScenario } from "../course/service-scenarios/replication/replicate.ts";
export type { CallMaker, ServiceCall } from "../course/service-scenarios/replication/service-workload.ts";
