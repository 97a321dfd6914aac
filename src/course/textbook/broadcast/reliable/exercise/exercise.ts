import type { Exercise } from "../../../exercise.setup.ts";
import { defineExercise } from "../../../exercise-definition.setup.ts";
import { reliableBroadcastProperties } from "../../properties.ts";
import { broadcasting, broadcastTests } from "./broadcasting.ts";
import { starter, task } from "./texts.ts";

export const reliableBroadcastExercise: Exercise<"protocol"> = defineExercise({
  name: "reliable-broadcast",
  title: "Reliable broadcast: all correct processes deliver, or none",
  lesson: "causal-broadcast",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: ({ protocol }, test) => ({
    ...broadcasting(protocol, test, { usual: 2, budget: 1 }),
    properties: reliableBroadcastProperties("RB"),
  }),
  tests: broadcastTests(2, 5),
});
