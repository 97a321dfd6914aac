import type { Call, Draw, Script } from "../../../../../tools/simulator/index.ts";
import type { Exercise, ExerciseTest, Stage } from "../../../exercise.setup.ts";
import { defineExercise } from "../../../exercise-definition.setup.ts";
import {
  allFaultsTest,
  basicTest,
  budgetTest,
  concurrentTest,
  crashesTest,
  exhaustiveTest,
  inLevels,
  manyRequestsTest,
  partitionsTest,
  processesTest,
  sizeTest,
} from "../../../exercise-tests.setup.ts";
import { peers, unguessable } from "../../../exercise-workloads.setup.ts";
import { vectorClockProperties } from "./properties.ts";
import { starter, task } from "./texts.ts";

/**
 * The events of each process: `l` is local, `s` sends to a drawn process, `n` to the next one, and `?` is `l` or `s`.
 * Further processes repeat the list.
 */
const events: { readonly [S in Stage]: readonly string[] } = {
  // Counters stay below 10, so that comparing them as text fails only a later test.
  "no-faults": ["???"],
  faults: ["????"],
  exhaustive: ["nn", "n", "l"],
  budget: ["sls"],
  processes: ["slsn", "nsls", "snsl"],
};

const workload = ({ stage, processes: n }: ExerciseTest, draw: Draw): readonly Script[] =>
  Array.from({ length: n }, (_, node) => ({
    node,
    calls: [...events[stage][node % events[stage].length]!].map((kind, at): Call => {
      const name = unguessable(`e${node}.${at + 1}`, draw, stage);
      const timing = { afterMs: draw.pause("pause", 20), until: ["stamped"] };
      if (kind === "l" || (kind === "?" && draw.chance("local", 0.3)))
        return { request: "local", args: [name], ...timing };
      const to = (node + 1 + (kind === "n" ? 0 : draw.below("to", n - 1))) % n;
      return { request: "send", args: [to, name], ...timing };
    }),
  }));

export const vectorClocksExercise: Exercise<"protocol"> = defineExercise({
  name: "vector-clocks",
  title: "Vector clocks: timestamps that tell what happened before",
  lesson: "vector-clocks",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: ({ protocol }, test) => ({
    processes: peers(test.processes, protocol),
    workload: (draw) => workload(test, draw),
    properties: vectorClockProperties,
    f: test.processes - 1,
    windowMs: 100,
  }),
  tests: inLevels(
    [basicTest({ points: 20, processes: 3, runs: 50 }, 30)],
    [concurrentTest({ points: 20, processes: 3, runs: 300 })],
    [partitionsTest({ points: 10, processes: 3, runs: 200 }), crashesTest({ points: 10, processes: 3, runs: 200 })],
    [
      allFaultsTest({ points: 7, processes: 4, runs: 750 }),
      sizeTest("two-processes", { points: 7, processes: 2, runs: 200 }),
      sizeTest("five-processes", { points: 7, processes: 5, runs: 300 }),
      manyRequestsTest({ points: 6, processes: 3, runs: 30 }, 6),
    ],
    [
      exhaustiveTest("3 messages and 1 local event", {
        points: 8,
        processes: 3,
        bounds: { crashesMax: 1, timeoutsMax: 2, statesMax: 200_000 },
      }),
      budgetTest("10 sends", { points: 5, processes: 5, messagesMax: 10 }),
    ],
    [processesTest],
  ),
});
