import type { Draw, Script } from "../../../../tools/simulator/index.ts";
import type { Exercise, ExerciseTest, Stage } from "../../exercise.setup.ts";
import { defineExercise } from "../../exercise-definition.setup.ts";
import {
  allFaultsTest,
  basicTest,
  budgetTest,
  concurrentTest,
  exhaustiveTest,
  inLevels,
  lossTest,
  manyRequestsTest,
  partitionsTest,
  processesTest,
  restartsTest,
  sizeTest,
} from "../../exercise-tests.setup.ts";
import { letterOf, unguessable } from "../../exercise-workloads.setup.ts";
import { operationTermination } from "../../registers/properties.ts";
import { oneResponse } from "../../responses.setup.ts";
import { atLeastOnce, atMostOnce, oneList } from "./properties.ts";
import { starter, task } from "./texts.ts";

/**
 * The calls of each client, one digit per call. Equal digits stand for equal texts, so a text does not identify a call.
 * Further clients repeat the list.
 */
const calls: { readonly [S in Stage]: readonly string[] } = {
  "no-faults": ["112", "122"],
  faults: ["1123", "1223"],
  exhaustive: ["12"],
  budget: ["11223", "12233"],
  processes: ["11223", "12233"],
};

const workload = ({ stage, processes }: ExerciseTest, draw: Draw): readonly Script[] =>
  Array.from({ length: processes - 1 }, (_, at) => {
    const prefix = unguessable(letterOf(at), draw, stage);
    return {
      node: at + 1,
      resumes: true,
      calls: [...calls[stage][at % calls[stage].length]!].map((digit) => ({
        request: "append",
        args: [prefix + digit],
        afterMs: draw.pause("pause", 40),
        until: ["result"],
      })),
    };
  });

const responses = { append: "result" };

export const exactlyOnceRpcExercise: Exercise<"client" | "server"> = defineExercise({
  name: "exactly-once-rpc",
  title: "Exactly-once RPC: retry, but never execute twice",
  lesson: "rpc",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  roles: ["client", "server"],
  starter,
  task,
  setup: ({ client, server }, test) => ({
    processes: [
      { name: "server", stack: server },
      ...Array.from({ length: test.processes - 1 }, (_, at) => ({ name: `c${at + 1}`, stack: client })),
    ],
    workload: (draw) => workload(test, draw),
    properties: [
      oneResponse("E1", responses),
      atMostOnce,
      atLeastOnce,
      oneList,
      { ...operationTermination("E5", responses), name: "Termination" },
    ],
    faults: { crashes: 3 },
    windowMs: 400,
  }),
  tests: inLevels(
    [basicTest({ points: 15, processes: 3, runs: 20 }, 60)],
    [concurrentTest({ points: 15, processes: 3, runs: 150 })],
    [
      lossTest({ points: 10, processes: 3, runs: 200 }),
      partitionsTest({ points: 10, processes: 3, runs: 200 }),
      restartsTest({ points: 10, processes: 3, runs: 300 }),
    ],
    [
      allFaultsTest({ points: 7, processes: 3, runs: 1_875 }),
      sizeTest("three-clients", { points: 7, processes: 4, runs: 300 }),
      sizeTest("four-clients", { points: 7, processes: 5, runs: 300 }),
      manyRequestsTest({ points: 6, processes: 3, runs: 30 }, 6),
    ],
    [
      exhaustiveTest("2 calls of one client", {
        points: 8,
        processes: 2,
        bounds: { crashesMax: 1, timeoutsMax: 2, statesMax: 200_000 },
      }),
      budgetTest("10 calls of 2 clients", { points: 5, processes: 3, messagesMax: 50 }),
    ],
    [processesTest],
  ),
});
