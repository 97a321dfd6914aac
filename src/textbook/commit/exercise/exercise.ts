import type { Call, Draw, Script } from "../../../simulate/index.ts";
import type { Exercise, Stage } from "../../exercise.setup.ts";
import { abortValidity, agreement, commitValidity, coordinatorDecides, termination } from "./properties.ts";
import { starter, task } from "./texts.ts";

/**
 * `repeats` is the number of further requests of each process. After a crash, the next request replaces the interrupted
 * one.
 */
const sizes: { readonly [S in Stage]: { readonly participants: number; readonly repeats: number } } = {
  "no-faults": { participants: 3, repeats: 1 },
  faults: { participants: 3, repeats: 4 },
  exhaustive: { participants: 2, repeats: 1 },
  budget: { participants: 4, repeats: 0 },
  processes: { participants: 2, repeats: 4 },
};

const voteOf = (draw: Draw, stage: Stage, at: number): string => {
  if (stage === "exhaustive") return at === 0 ? "yes" : "no";
  if (stage === "budget" || (stage === "no-faults" && at > 0)) return "yes";
  return draw.chance("no", at === 0 ? 0.1 : 0.5) ? "no" : "yes";
};

const workloadOf = (draw: Draw, stage: Stage): readonly Script[] => {
  const { participants, repeats } = sizes[stage];
  const callOf = (node: number, at: number): Call => ({
    ...(node === 0 ? { request: "commit", args: [] } : { request: "vote", args: [voteOf(draw, stage, at)] }),
    afterMs: draw.pause("pause", at === 0 ? 20 : 300),
    until: ["decide"],
  });
  return Array.from({ length: participants + 1 }, (_, node) => ({
    node,
    resumes: true,
    calls: Array.from({ length: repeats + 1 }, (_, at) => callOf(node, at)),
  }));
};

export const twoPhaseCommitExercise: Exercise<"coordinator" | "participant"> = {
  name: "two-phase-commit",
  title: "Two-phase commit: all commit, or all abort",
  lesson: "two-phase-commit",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  roles: ["coordinator", "participant"],
  starter,
  task,
  setup: ({ coordinator, participant }, stage) => {
    const isFaultless = stage === "no-faults" || stage === "budget";
    return {
      processes: [
        { name: "coordinator", stack: coordinator },
        ...Array.from({ length: sizes[stage].participants }, (_, at) => ({ name: `p${at + 1}`, stack: participant })),
      ],
      workload: (draw) => workloadOf(draw, stage),
      properties: [agreement, commitValidity, abortValidity(!isFaultless), termination, coordinatorDecides],
      f: stage === "processes" ? 0 : 1,
      faults: { crashes: 4 },
      windowMs: 1_000,
      patienceMs: 5_000,
      // The task promises these delays, so that a timeout can be chosen.
      ...(isFaultless && { dials: { delays: "uniform" } }),
    };
  },
  runs: { "no-faults": 100, faults: 2_000 },
  exhaustive: {
    text: "2 participants, each of which votes yes, and no when it is asked again",
    bounds: { crashesMax: 1, timeoutsMax: 1, statesMax: 500_000, sync: "at once", network: "multiset" },
  },
  budget: { text: "one transaction with 4 participants", messagesMax: 32 },
};
