import type { Call, Draw, Script, Setup } from "../../../../tools/simulator/index.ts";
import { type Exercise, noRandomFaults, type Stage, type Variant } from "../../exercise.setup.ts";
import { defineExercise } from "../../exercise-definition.setup.ts";
import {
  allFaultsTest,
  budgetTest,
  exhaustiveTest,
  inLevels,
  lossTest,
  partitionsTest,
  processesTest,
  restartsTest,
  sizeTest,
} from "../../exercise-tests.setup.ts";
import { abortValidity, agreement, commitValidity, coordinatorDecides, termination } from "./properties.ts";
import { starter, task } from "./texts.ts";
import { atTimeScaleOf } from "./time-scales.ts";

/** The further requests of each process. After a crash, the next request replaces the interrupted one. */
const repeats: { readonly [S in Stage]: number } = {
  "no-faults": 1,
  faults: 4,
  exhaustive: 1,
  budget: 0,
  processes: 4,
};

const voteOf = (draw: Draw, stage: Stage, at: number): string => {
  if (stage === "exhaustive") return at === 0 ? "yes" : "no";
  if (stage === "budget" || (stage === "no-faults" && at > 0)) return "yes";
  if (stage === "no-faults") return draw.chance("no", 0.25) ? "no" : "yes";
  return draw.chance("no", at === 0 ? 0.1 : 0.5) ? "no" : "yes";
};

const workloadOf = (draw: Draw, stage: Stage, processes: number): readonly Script[] => {
  const callOf = (node: number, at: number): Call => ({
    ...(node === 0 ? { request: "commit", args: [] } : { request: "vote", args: [voteOf(draw, stage, at)] }),
    afterMs: draw.pause("pause", at === 0 ? 20 : 300),
    until: ["decide"],
  });
  return Array.from({ length: processes }, (_, node) => ({
    node,
    resumes: true,
    calls: Array.from({ length: repeats[stage] + 1 }, (_, at) => callOf(node, at)),
  }));
};

/** Any number of participants never get a request, and so never vote. */
const withSilentParticipants = (draw: Draw, processes: number): readonly Script[] =>
  workloadOf(draw, "faults", processes).filter(({ node }) => node === 0 || draw.chance("votes", 0.4));

/** One or all participants are cut off until the coordinator has probably given up. Then the coordinator restarts. */
const withLateVote = (draw: Draw, processes: number): Variant => {
  const until = 300 + draw.below("end of the partition", 500);
  const participants = Array.from({ length: processes - 1 }, (_, at) => at + 1);
  const late = draw.pick("late participants", [participants, participants.slice(-1)]);
  return {
    faults: noRandomFaults,
    windowMs: 1_000,
    plan: [
      { kind: "partition", form: "full", at: 0, until, left: [0], right: late },
      { kind: "crash", node: 0, at: until - 20, recoverAt: until - 10 },
    ],
  };
};

const variantOf = (draw: Draw, processes: number): Variant => {
  if (draw.chance("silent participants", 0.05)) return { workload: (own) => withSilentParticipants(own, processes) };
  return draw.chance("late vote", 0.1) ? withLateVote(draw, processes) : {};
};

export const twoPhaseCommitExercise: Exercise<"coordinator" | "participant"> = defineExercise({
  name: "two-phase-commit",
  title: "Two-phase commit: all commit, or all abort",
  lesson: "two-phase-commit",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  roles: ["coordinator", "participant"],
  starter,
  task,
  setup: ({ coordinator, participant }, { stage, processes }) => {
    const isFaultless = stage === "no-faults" || stage === "budget";
    const setup: Setup = {
      processes: [
        { name: "coordinator", stack: coordinator },
        ...Array.from({ length: processes - 1 }, (_, at) => ({ name: `p${at + 1}`, stack: participant })),
      ],
      workload: (draw) => workloadOf(draw, stage, processes),
      properties: [agreement, commitValidity, abortValidity(!isFaultless), termination, coordinatorDecides],
      f: stage === "processes" ? 0 : 1,
      faults: { crashes: 4 },
      windowMs: 1_000,
      patienceMs: 5_000,
      ...(stage === "faults" && { swarm: (draw) => variantOf(draw, processes) }),
      // The task promises these delays, so that a timeout can be chosen.
      ...(isFaultless && { dials: { delays: "uniform" } }),
    };
    return stage === "faults" ? atTimeScaleOf(coordinator, setup) : setup;
  },
  tests: inLevels(
    [
      {
        name: "basic",
        text: "All participants vote yes, and nothing fails.",
        stage: "no-faults",
        points: 15,
        processes: 4,
        runs: 50,
        setup: (usual) => ({ ...usual, workload: (draw) => workloadOf(draw, "budget", usual.processes.length) }),
      },
    ],
    [
      {
        name: "votes",
        text: "Some participants vote no, and requests are repeated.",
        stage: "no-faults",
        points: 15,
        processes: 4,
        runs: 150,
      },
    ],
    [
      lossTest({ points: 10, processes: 4, runs: 150 }),
      partitionsTest({ points: 10, processes: 4, runs: 200 }),
      restartsTest({ points: 10, processes: 4, runs: 300 }),
    ],
    [
      allFaultsTest({ points: 9, processes: 4, runs: 1_625 }),
      sizeTest("two-participants", { points: 9, processes: 3, runs: 500 }),
      sizeTest("four-participants", { points: 9, processes: 5, runs: 300 }),
    ],
    [
      exhaustiveTest("2 participants that vote yes, and no when they are asked again", {
        points: 8,
        processes: 3,
        bounds: { crashesMax: 1, timeoutsMax: 1, statesMax: 200_000, sync: "at once", network: "multiset" },
      }),
      budgetTest("one transaction", { points: 5, processes: 5, messagesMax: 48 }),
    ],
    [processesTest],
  ),
});
