import { type AnyProperty, property } from "../../../../check/index.ts";
import type { Draw, Script, Setup } from "../../../../simulate/index.ts";
import type { Exercise, Stage } from "../../../exercise.setup.ts";
import { peers, unguessable } from "../../../exercise-workloads.setup.ts";
import { firstWaiting, noProgress, type Progress, trackProgress } from "../../../pending-requests.setup.ts";
import { consensusSafety } from "../../properties.ts";
import { overtakingProposer, restartingAcceptor, wanderingProposer } from "./schedules.ts";
import { starter, task } from "./texts.ts";

/** The number of proposals of each process. After a crash, the next proposal replaces the interrupted one. */
const proposals: { readonly [S in Stage]: readonly number[] } = {
  "no-faults": [2, 1, 1, 0],
  faults: [3, 3, 3],
  exhaustive: [1, 1],
  budget: [1, 0, 0, 0, 0],
  processes: [4, 4, 4],
};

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

const workloadOf = (draw: Draw, stage: Stage): readonly Script[] => {
  const spreadMs = stage === "faults" ? draw.pick("spread", [20, 20, 300]) : 20;
  const repeatMs = stage === "faults" ? draw.pick("repeat", [300, 5]) : 400;
  return proposals[stage].map((length, node) => ({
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
const drawVariant: NonNullable<Setup["swarm"]> = (draw) => {
  if (draw.chance("wandering proposer", 0.4)) return wanderingProposer(draw);
  if (draw.chance("overtaking proposer", 0.2)) return overtakingProposer(draw);
  if (draw.chance("restarting acceptor", 0.15)) return restartingAcceptor(draw);
  return { faults: draw.pick("crashes", [{ crashes: 6 }, { crashes: 20, downMsMax: 5 }]) };
};

export const paxosExercise: Exercise<"protocol"> = {
  name: "paxos",
  title: "Paxos: agree on one value",
  lesson: "paxos",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: ({ protocol }, stage) => ({
    processes: peers(proposals[stage].length, protocol),
    workload: (draw) => workloadOf(draw, stage),
    properties: [termination, ...safety],
    f: stage === "exhaustive" ? 0 : 1,
    faults: { crashes: 6 },
    windowMs: 1_000,
    dials: { gstMs: 0 },
    ...(stage === "faults" && {
      windowMs: 300,
      dials: { gstMs: 300, chaosDelayMsMax: 100, loss: 0.3, duplication: 0.3 },
      swarm: drawVariant,
    }),
  }),
  runs: { "no-faults": 100, faults: 10_000 },
  exhaustive: {
    text: "2 processes that both propose",
    bounds: { crashesMax: 1, timeoutsMax: 0, statesMax: 500_000, sync: "at once", network: "multiset" },
  },
  budget: { text: "one proposal among 5 processes", messagesMax: 60 },
};
