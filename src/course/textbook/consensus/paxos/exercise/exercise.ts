import { type AnyProperty, property } from "../../../../../tools/checkers/index.ts";
import type { Draw, Script, Setup } from "../../../../../tools/simulator/index.ts";
import type { Exercise, ExerciseTest } from "../../../exercise.setup.ts";
import { defineExercise } from "../../../exercise-definition.setup.ts";
import {
  allFaultsTest,
  basicTest,
  budgetTest,
  concurrentTest,
  exhaustiveTest,
  inLevels,
  lossTest,
  partitionsTest,
  processesTest,
  restartsTest,
  sizeTest,
} from "../../../exercise-tests.setup.ts";
import { atDrawnScale, stretched } from "../../../exercise-timing.setup.ts";
import { minorityOf, peers, unguessable } from "../../../exercise-workloads.setup.ts";
import { firstWaiting, noProgress, type Progress, trackProgress } from "../../../pending-requests.setup.ts";
import { consensusSafety } from "../../properties.ts";
import { pacesOf, suggestedPace } from "./paces.ts";
import {
  forgetfulProposer,
  outbidProposer,
  overtakingProposer,
  restartingAcceptor,
  retryingProposers,
  type Schedule,
  wanderingProposer,
} from "./schedules.ts";
import { starter, task } from "./texts.ts";

/** The number of proposals of each process. After a crash, the next proposal replaces the interrupted one. */
const proposalsOf = ({ stage, processes: length }: ExerciseTest): readonly number[] =>
  Array.from(
    { length },
    (_, node) => ({ "no-faults": 2, faults: 3, exhaustive: 1, budget: node === 0 ? 1 : 0, processes: 4 })[stage],
  );

const termination: AnyProperty = property<Progress>({
  id: "C1",
  name: "Termination",
  kind: "liveness",
  text: "If a majority is up, every proposal of a process that stays up is answered with a decision.",
  init: noProgress,
  on(progress, observed, report) {
    if (observed.kind === "request") report.premise();
    trackProgress(progress, observed, "decide");
  },
  pending(progress, { correct }) {
    const node = firstWaiting(progress, correct);
    return node === undefined ? null : `process ${node} never answers its proposal with a decision`;
  },
});

/** A process repeats its decision for each proposal, so integrity (C3) does not apply. */
const safety = consensusSafety().filter(({ id }) => id !== "C3");

const workloadOf = (draw: Draw, test: ExerciseTest): readonly Script[] => {
  const { stage } = test;
  const spreadMs = stage === "faults" ? draw.pick("spread", [20, 20, 300]) : 20;
  const repeatMs = stage === "faults" ? draw.pick("repeat", [300, 5]) : 400;
  return proposalsOf(test).map((length, node) => ({
    node,
    resumes: true,
    calls: Array.from({ length }, (_, at) => ({
      request: "propose",
      args: [unguessable(`v${node}.${at + 1}`, draw, stage)],
      afterMs: draw.pause("pause", at === 0 ? spreadMs : repeatMs),
      until: ["decide"],
    })),
  }));
};

/** Safety is at risk only until a value is chosen. Many losses and quick restarts make the most of that time. */
const drawVariant: NonNullable<Setup["swarm"]> = (draw) => ({
  faults: draw.pick("crashes", [{ crashes: 6 }, { crashes: 20, downMsMax: 5 }]),
});

const plannedTest = (name: string, text: string, runs: number, schedule: Schedule): ExerciseTest<"protocol"> => ({
  name,
  text,
  stage: "faults",
  points: 4,
  processes: 3,
  runs,
  setup: (usual, { protocol }) => {
    const paces = pacesOf(protocol);
    return { ...usual, dials: { knobs: "as set" }, swarm: (draw) => schedule(draw, draw.pick("pace", paces)) };
  },
});

export const paxosExercise: Exercise<"protocol"> = defineExercise({
  name: "paxos",
  title: "Paxos: agree on one value",
  lesson: "paxos",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: ({ protocol }, test) => {
    const setup: Setup = {
      processes: peers(test.processes, protocol),
      workload: (draw) => workloadOf(draw, test),
      properties: [termination, ...safety],
      f: minorityOf(test.processes),
      faults: { crashes: 6 },
      windowMs: 1_000,
      patienceMs: 10_000,
      dials: { gstMs: 0 },
    };
    if (test.stage !== "faults") return setup;
    const dials = { gstMs: 300, chaosDelayMsMax: 100, loss: 0.3, duplication: 0.3 };
    const scales = pacesOf(protocol).map(({ retryMs }) => Math.max(1, Math.round(retryMs / suggestedPace.retryMs)));
    return atDrawnScale(scales, (scale) => stretched({ ...setup, windowMs: 300, dials, swarm: drawVariant }, scale));
  },
  tests: inLevels(
    [basicTest({ points: 10, processes: 3, runs: 20 }, 300)],
    [concurrentTest({ points: 10, processes: 3, runs: 150 })],
    [
      lossTest({ points: 8, processes: 3, runs: 300 }),
      partitionsTest({ points: 8, processes: 3, runs: 300 }),
      restartsTest({ points: 8, processes: 3, runs: 400 }),
    ],
    [
      allFaultsTest({ points: 9, processes: 3, runs: 3_125 }),
      sizeTest("four-processes", { points: 9, processes: 4, runs: 500 }),
      sizeTest("five-processes", { points: 9, processes: 5, runs: 1_000 }),
    ],
    [
      plannedTest("late-replies", "A proposer restarts, and gets replies to an old ballot.", 1_500, wanderingProposer),
      plannedTest("reused-ballot", "A proposer restarts before its own prepare arrives.", 300, forgetfulProposer),
      plannedTest("overtaking", "A request to accept arrives without its prepare.", 800, overtakingProposer),
      plannedTest("kept-promise", "An acceptor restarts between its promise and an accept.", 500, restartingAcceptor),
      plannedTest("retries", "Two proposers retry after a minority has accepted.", 1_400, (draw, pace) =>
        draw.pick("schedule", [outbidProposer, retryingProposers])(draw, pace),
      ),
    ],
    [
      exhaustiveTest("2 proposals", {
        points: 5,
        processes: 2,
        bounds: { crashesMax: 1, timeoutsMax: 0, statesMax: 200_000, sync: "at once", network: "multiset" },
      }),
      budgetTest("one proposal", { points: 4, processes: 5, messagesMax: 80 }),
    ],
    [processesTest],
  ),
});
