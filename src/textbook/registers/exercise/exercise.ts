import { linearizableRegister } from "../../../check/index.ts";
import type { Draw, Script } from "../../../simulate/index.ts";
import type { Exercise, Stage } from "../../exercise.setup.ts";
import { peers, unguessable } from "../../exercise-workloads.setup.ts";
import { oneResponse } from "../../responses.setup.ts";
import { operationTermination } from "../properties.ts";
import { readCall, writeCall } from "../register-workload.setup.ts";
import { starter, task } from "./texts.ts";

/**
 * The operations of each process: `w` writes, `r` reads, and `?` is drawn. With four processes, a quorum of only n/2
 * causes a violation.
 */
const operations: { readonly [S in Stage]: readonly string[] } = {
  "no-faults": ["???", "???", "???", "???"],
  faults: ["????", "????", "????"],
  exhaustive: ["w", "r", ""],
  budget: ["wr", "rw", "wr", "rw", "rr"],
  processes: ["wrwr", "rwrr", "rrwr"],
};

const workload = (stage: Stage, draw: Draw): readonly Script[] =>
  operations[stage].map((kinds, node) => ({
    node,
    calls: [...kinds].map((kind, at) => {
      const afterMs = draw.pause("pause", 16);
      const writes = kind === "?" ? draw.chance("writes", 0.35) : kind === "w";
      return writes ? writeCall(unguessable(`v${node}.${at + 1}`, draw, stage), afterMs) : readCall(afterMs);
    }),
  }));

export const atomicRegisterExercise: Exercise<"protocol"> = {
  name: "atomic-register",
  title: "Atomic register: linearizable reads and writes",
  lesson: "quorums",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: ({ protocol }, stage) => ({
    processes: peers(operations[stage].length, protocol),
    workload: (draw) => workload(stage, draw),
    properties: [
      operationTermination("NNAR1"),
      oneResponse("R1", { read: "readReturn", write: "writeReturn" }),
      linearizableRegister("LIN"),
    ],
    f: Math.floor((operations[stage].length - 1) / 2),
    windowMs: 150,
  }),
  runs: { "no-faults": 200, faults: 1_500 },
  exhaustive: {
    text: "3 processes, 1 write, 1 read",
    bounds: { crashesMax: 1, timeoutsMax: 1, statesMax: 1_000_000 },
  },
  budget: { text: "10 operations among 5 processes", messagesMax: 200 },
};
