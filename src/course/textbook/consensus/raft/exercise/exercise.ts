import type { AnyBound } from "../../../../../model/index.ts";
import type { Draw, Script, Setup } from "../../../../../tools/simulator/index.ts";
import { type Exercise, type ExerciseTest, stages, type Variant } from "../../../exercise.setup.ts";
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
import { letterOf, minorityOf, peers, unguessable } from "../../../exercise-workloads.setup.ts";
import { withClient } from "./client.ts";
import { electionTest, leaderElection, leaderFailsTest } from "./elections.ts";
import { figure8, figure8RetryMs } from "./figure-8.ts";
import { longLog } from "./long-log.ts";
import { delayed, inEitherOrder, phasesRetryMs } from "./phases.ts";
import { electionSafety, progress, stateMachineSafety, validity } from "./properties.ts";
import { secondReign } from "./second-reign.ts";
import { idleServers, stableLeader } from "./stable-leader.ts";
import { staleRefusal } from "./stale-refusal.ts";
import { starter, task } from "./texts.ts";
import { startDelayMsOf, timeScalesOf } from "./time-scales.ts";

const retryMsUsual = 250;

/** The requests of the client at each server. */
const requestsOf = ({ stage, processes: length }: ExerciseTest): readonly number[] =>
  Array.from({ length }, (_, node) => {
    const first = node === 0 ? 1 : 0;
    return { "no-faults": 2, faults: 3, exhaustive: first, budget: 10 * first, processes: 3 }[stage];
  });

const workloadOf =
  (test: ExerciseTest, pauseMs: number) =>
  (draw: Draw): readonly Script[] =>
    requestsOf(test).map((length, node) => ({
      node,
      resumes: true,
      calls: Array.from({ length }, (_, at) => ({
        request: "execute",
        args: [unguessable(`${letterOf(node)}${at + 1}`, draw, test.stage)],
        afterMs: draw.pause("pause", pauseMs),
        until: ["done"],
      })),
    }));

/** Slow disks and rare retries keep entries on a minority while leaders change. */
const variantOf = (
  test: ExerciseTest,
  servers: (retryMs: number) => Setup["processes"],
  diskScale: number,
  draw: Draw,
): Variant => {
  if (test.processes === 3 && draw.chance("long log", 0.03)) return longLog(draw);
  // Among three servers, a single vote or acknowledgement completes a majority. So a wrong count shows only with more
  // servers.
  if (test.processes > 3 && draw.chance("many duplicates", 0.75))
    return {
      workload: workloadOf(test, 1_200),
      faults: { crashes: 1, partitions: 4, forms: ["full"] },
      dials: { duplication: 0.5, syncMsMax: Math.ceil(60 * diskScale) },
    };
  return {
    processes: servers(draw.pick("retry", [retryMsUsual, 600])),
    workload: workloadOf(test, draw.pick("pause", [300, 50, 900])),
    // Only a server that restarts at once can vote twice in one election.
    faults: draw.pick("crashes", [{ crashes: 4 }, { crashes: 12 }, { crashes: 30, downMsMax: 5 }]),
    dials: { syncMsMax: Math.ceil(draw.pick("longest sync", [10, 60]) * diskScale) },
  };
};

const setupAt = (protocol: AnyBound, test: ExerciseTest, scale: number, diskScale = 1): Setup => {
  const { stage, processes } = test;
  const servers = (retryMs: number) =>
    peers(processes, withClient(protocol, Math.ceil(retryMs * scale), stage === "budget"));
  const setup: Setup = {
    processes: servers(retryMsUsual),
    workload: workloadOf(test, stage === "budget" ? 1 : 300),
    properties: [
      electionSafety,
      stateMachineSafety,
      validity,
      progress,
      stableLeader(test.setup === stableLeaderTest.setup),
      leaderElection(test),
    ],
    bounds: { dormant: ["retry"] },
    f: minorityOf(processes),
    faults: { crashes: 4, partitions: 3 },
    windowMs: stage === "processes" ? 2_000 : 500,
    patienceMs: 10_000,
    dials: { gstMs: 0 },
    ...(stage === "faults" && {
      workload: workloadOf(test, 900),
      swarm: (draw) => variantOf(test, servers, diskScale, draw),
      windowMs: 2_400,
      dials: { gstMs: 1_000, chaosDelayMsMax: 150 },
    }),
  };
  return stretched(setup, scale);
};

const setupOf = (protocol: AnyBound, test: ExerciseTest): Setup => {
  const { stage, processes } = test;
  if (stage === "exhaustive" || stage === "processes") return setupAt(protocol, test, 1);
  const scales = timeScalesOf(protocol, processes);
  // A client's retries count towards the budget, so they must not become more frequent.
  if (stage === "budget") return setupAt(protocol, test, Math.max(...scales));
  // A slow disk stays slow after the faults have ended, so it must not outlast a short timeout.
  return atDrawnScale(scales, (scale) => setupAt(protocol, test, scale, Math.min(...scales)));
};

/** A test whose only faults are planned. Its clients retry after `retryMs`. `schedule` is in the task's times. */
const plannedTest = (
  test: Pick<ExerciseTest, "name" | "text" | "points" | "processes"> & { readonly runs: number },
  retryMs: number,
  schedule: (draw: Draw, startDelayMs: number) => Variant,
): ExerciseTest<"protocol"> => ({
  ...test,
  stage: "faults",
  setup: (usual, { protocol }) => {
    const scales = timeScalesOf(protocol, test.processes);
    return atDrawnScale(scales, (scale) => ({
      ...usual,
      dials: { knobs: "as set" },
      processes: peers(test.processes, withClient(protocol, Math.ceil(retryMs * scale))),
      swarm: stretched({ ...usual, swarm: (draw) => schedule(draw, startDelayMsOf(scales) / scale) }, scale).swarm!,
    }));
  },
});

const stableLeaderTest: ExerciseTest<"protocol"> = plannedTest(
  {
    name: "stable-leader",
    text: "Nothing fails, and no request comes for a long time. One command is submitted twice.",
    points: 4,
    processes: 3,
    runs: 20,
  },
  retryMsUsual,
  () => idleServers,
);

const logTests = inLevels(
  [basicTest({ points: 5, processes: 3, runs: 10 }, 300)],
  [concurrentTest({ points: 5, processes: 3, runs: 40 })],
  [
    lossTest({ points: 8, processes: 3, runs: 50 }),
    partitionsTest({ points: 8, processes: 3, runs: 200 }),
    restartsTest({ points: 8, processes: 3, runs: 120 }),
  ],
  [
    allFaultsTest({ points: 9, processes: 3, runs: 1_120 }),
    sizeTest("four-servers", { points: 9, processes: 4, runs: 80 }),
    sizeTest("five-servers", { points: 9, processes: 5, runs: 250 }),
  ],
  [
    plannedTest(
      {
        name: "figure-8",
        text: "An old entry reaches a majority, and is then overwritten.",
        points: 6,
        processes: 3,
        runs: 300,
      },
      figure8RetryMs,
      figure8,
    ),
    plannedTest(
      {
        name: "re-election",
        text: "A leader loses entries, and is then elected again.",
        points: 4,
        processes: 5,
        runs: 100,
      },
      phasesRetryMs,
      (draw) => inEitherOrder(secondReign, 5, draw),
    ),
    plannedTest(
      {
        name: "stale-refusal",
        text: "A leader gets a refusal of a request from an old term.",
        points: 4,
        processes: 3,
        runs: 300,
      },
      phasesRetryMs,
      (draw, startDelayMs) => inEitherOrder(delayed(staleRefusal, startDelayMs), 3, draw),
    ),
    stableLeaderTest,
  ],
  [
    exhaustiveTest("one request", {
      points: 6,
      processes: 2,
      bounds: { crashesMax: 1, timeoutsMax: 2, statesMax: 200_000, sync: "at once", network: "multiset" },
    }),
    budgetTest("an election and 10 requests", { points: 5, processes: 3, messagesMax: 600 }),
  ],
  [processesTest],
);

const byStage = (one: ExerciseTest, other: ExerciseTest): number =>
  stages.indexOf(one.stage) - stages.indexOf(other.stage);

export const raftExercise: Exercise<"protocol"> = defineExercise({
  name: "raft",
  title: "Raft: leader election and log replication",
  lesson: "raft-safety",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: ({ protocol }, test) => setupOf(protocol, test),
  // No test of the log needs the tests of the election, since their mistakes show there too.
  tests: [electionTest, leaderFailsTest, ...logTests].toSorted(byStage),
});
