import type { Exercise } from "../../../exercise.setup.ts";
import { defineExercise } from "../../../exercise-definition.setup.ts";
import { causalOrder, reliableBroadcastProperties } from "../../properties.ts";
import { broadcasting, broadcastTests } from "../../reliable/exercise/broadcasting.ts";
import { starter, task } from "./texts.ts";

export const causalBroadcastExercise: Exercise<"protocol"> = defineExercise({
  name: "causal-broadcast",
  title: "Causal broadcast: no reply before its question",
  lesson: "causal-broadcast",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: ({ protocol }, test) => ({
    ...broadcasting(protocol, test, { usual: 3, budget: 2 }),
    properties: [...reliableBroadcastProperties("CRB"), causalOrder("CRB5")],
  }),
  tests: broadcastTests(1, 10),
});
