import { linearizableRegister } from "../../../../tools/checkers/index.ts";
import type { Draw, Script } from "../../../../tools/simulator/index.ts";
import type { Exercise, ExerciseTest, Stage } from "../../exercise.setup.ts";
import { defineExercise } from "../../exercise-definition.setup.ts";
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
} from "../../exercise-tests.setup.ts";
import { minorityOf, peers, unguessable } from "../../exercise-workloads.setup.ts";
import { oneResponse } from "../../responses.setup.ts";
import { operationTermination } from "../properties.ts";
import { readCall, writeCall } from "../register-workload.setup.ts";
import { stalledWrite } from "./stalled-write.ts";
import { starter, task } from "./texts.ts";

/** The operations of each process: `w` writes, `r` reads, and `?` is drawn. Further processes repeat the list. */
const operations: { readonly [S in Stage]: readonly string[] } = {
  "no-faults": ["????"],
  faults: ["????"],
  exhaustive: ["w", "rr", ""],
  budget: ["wr", "rw", "wr", "rw", "rr"],
  processes: ["wrwr", "rwrr", "rrwr"],
};

const workload = ({ stage, processes: length }: ExerciseTest, draw: Draw): readonly Script[] =>
  Array.from({ length }, (_, node) => ({
    node,
    calls: [...operations[stage][node % operations[stage].length]!].map((kind, at) => {
      const afterMs = draw.pause("pause", 16);
      const writes = kind === "?" ? draw.chance("writes", 0.35) : kind === "w";
      return writes ? writeCall(unguessable(`v${node}.${at + 1}`, draw, stage), afterMs) : readCall(afterMs);
    }),
  }));

export const atomicRegisterExercise: Exercise<"protocol"> = defineExercise({
  name: "atomic-register",
  title: "Atomic register: linearizable reads and writes",
  lesson: "linearizability",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: ({ protocol }, test) => ({
    processes: peers(test.processes, protocol),
    workload: (draw) => workload(test, draw),
    properties: [
      operationTermination("NNAR1"),
      oneResponse("R1", { read: "readReturn", write: "writeReturn" }),
      linearizableRegister("LIN"),
    ],
    f: minorityOf(test.processes),
    windowMs: 150,
  }),
  tests: inLevels(
    [basicTest({ points: 15, processes: 3, runs: 30 }, 100)],
    [concurrentTest({ points: 20, processes: 3, runs: 200 })],
    [partitionsTest({ points: 10, processes: 3, runs: 150 }), crashesTest({ points: 15, processes: 3, runs: 150 })],
    [
      allFaultsTest({ points: 7, processes: 3, runs: 1_500 }),
      sizeTest("four-processes", { points: 5, processes: 4, runs: 300 }),
      sizeTest("five-processes", { points: 5, processes: 5, runs: 400 }),
      manyRequestsTest({ points: 5, processes: 3, runs: 30 }, 8),
      {
        name: "stalled-write",
        text: "A write reaches a minority, and then different majorities read.",
        stage: "faults",
        points: 5,
        processes: 5,
        runs: 600,
        setup: (usual) => ({
          ...usual,
          dials: { delays: "uniform", knobs: "as set" },
          swarm: (draw) => stalledWrite(usual.processes.length, draw),
        }),
      },
    ],
    [
      exhaustiveTest("1 write and 2 reads", {
        points: 8,
        processes: 3,
        bounds: { crashesMax: 0, timeoutsMax: 1, statesMax: 300_000 },
      }),
      budgetTest("10 operations", { points: 5, processes: 5, messagesMax: 200 }),
    ],
    [processesTest],
  ),
});
