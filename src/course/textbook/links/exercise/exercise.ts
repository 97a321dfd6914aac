import type { Draw, Script } from "../../../../tools/simulator/index.ts";
import type { Exercise, ExerciseTest } from "../../exercise.setup.ts";
import { defineExercise } from "../../exercise-definition.setup.ts";
import { allFaultsTest, basicTest, inLevels, lossTest, sizeTest } from "../../exercise-tests.setup.ts";
import { letterOf, peers, unguessable } from "../../exercise-workloads.setup.ts";
import { oneEcho, termination } from "./properties.ts";
import { starter, task } from "./texts.ts";

const callsPerProcess = 3;

const workload = ({ stage, processes }: ExerciseTest, draw: Draw): readonly Script[] =>
  Array.from({ length: processes }, (_, node) => ({
    node,
    calls: Array.from({ length: callsPerProcess }, (_, at) => ({
      request: "call",
      args: [
        (node + 1 + draw.below("called process", processes - 1)) % processes,
        unguessable(`${letterOf(node)}${at + 1}`, draw, stage),
      ],
      afterMs: draw.pause("pause", 40),
      until: ["echoed"],
    })),
  }));

export const echoExercise: Exercise<"protocol"> = defineExercise({
  name: "echo",
  title: "A warm-up: call, and wait for the echo",
  lesson: "no-reply",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: ({ protocol }, test) => ({
    processes: peers(test.processes, protocol),
    workload: (draw) => workload(test, draw),
    properties: [oneEcho, termination],
    f: 0,
    faults: { crashes: 0 },
    windowMs: 400,
  }),
  tests: inLevels(
    [basicTest({ points: 40, processes: 2, runs: 10 }, 100)],
    [lossTest({ points: 40, processes: 2, runs: 100 })],
    [
      allFaultsTest({ points: 10, processes: 2, runs: 250 }),
      sizeTest("five-processes", { points: 10, processes: 5, runs: 50 }),
    ],
  ),
});
