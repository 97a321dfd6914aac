import type { Draw, Script } from "../../../simulate/index.ts";
import type { Exercise, Stage } from "../../exercise.setup.ts";
import { unguessable } from "../../exercise-workloads.setup.ts";
import { operationTermination } from "../../registers/properties.ts";
import { oneResponse } from "../../responses.setup.ts";
import { atLeastOnce, atMostOnce, oneList } from "./properties.ts";
import { starter, task } from "./texts.ts";

/**
 * The calls of each client, one digit per call. Equal digits stand for equal texts, so a text does not identify a call.
 */
const calls: { readonly [S in Stage]: readonly string[] } = {
  "no-faults": ["112", "122", "11"],
  faults: ["1123", "1223"],
  exhaustive: ["12"],
  budget: ["11223", "12233"],
  processes: ["11223", "12233"],
};

const workload = (stage: Stage, draw: Draw): readonly Script[] =>
  calls[stage].map((digits, at) => {
    const prefix = unguessable("abc"[at]!, draw, stage);
    return {
      node: at + 1,
      resumes: true,
      calls: [...digits].map((digit) => ({
        request: "append",
        args: [prefix + digit],
        afterMs: draw.pause("pause", 40),
        until: ["result"],
      })),
    };
  });

const responses = { append: "result" };

export const exactlyOnceRpcExercise: Exercise<"client" | "server"> = {
  name: "exactly-once-rpc",
  title: "Exactly-once RPC: retry, but never execute twice",
  lesson: "rpc",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  roles: ["client", "server"],
  starter,
  task,
  setup: ({ client, server }, stage) => ({
    processes: [
      { name: "server", stack: server },
      ...calls[stage].map((_, at) => ({ name: `c${at + 1}`, stack: client })),
    ],
    workload: (draw) => workload(stage, draw),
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
  runs: { "no-faults": 100, faults: 2_000 },
  exhaustive: { text: "1 client, 2 calls", bounds: { crashesMax: 1, timeoutsMax: 2, statesMax: 500_000 } },
  budget: { text: "10 calls of 2 clients", messagesMax: 40 },
};
