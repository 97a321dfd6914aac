import type { AnyBound, NodeId } from "../../../../../../model/index.ts";
import type { Draw, Script, Setup } from "../../../../../../tools/simulator/index.ts";
import { type Exercise, type ExerciseTest, onlyPlannedFaults, type Variant } from "../../../../exercise.setup.ts";
import { defineExercise } from "../../../../exercise-definition.setup.ts";
import { allFaultsTest, changedTestsOf, inLevels, restartsTest, sizeTest } from "../../../../exercise-tests.setup.ts";
import { stretched } from "../../../../exercise-timing.setup.ts";
import { letterOf, minorityOf, peers, unguessable } from "../../../../exercise-workloads.setup.ts";
import { idsFrom } from "../../../../roles.setup.ts";
import { crash, partition } from "../../../../timed-example.setup.ts";
import { boundedDisk } from "../../../key-value/exercise/properties.ts";
import { stalledDisks, stalledDisksMs } from "../../../key-value/exercise/schedules.ts";
import { requestsAt } from "../../exercise/phases.ts";
import { electionSafety, progress, validity } from "../../exercise/properties.ts";
import { timeScalesOf } from "../../exercise/time-scales.ts";
import { restoredState, stateMachineSafety } from "./properties.ts";
import { withService } from "./service.ts";
import { paddingLength, starter, task } from "./texts.ts";

const retryMs = 250;

/** Each of these servers makes `length` requests, one after the other. */
const workloadOf =
  (servers: readonly NodeId[], length: number, pauseMsMax: number, padding = "") =>
  (draw: Draw): readonly Script[] =>
    servers.map((node) => ({
      node,
      resumes: true,
      calls: Array.from({ length }, (_, at) => ({
        request: "execute",
        args: [unguessable(`${letterOf(node)}${at + 1}`, draw, "faults") + padding],
        afterMs: draw.pause("pause", pauseMsMax),
        until: ["done"],
      })),
    }));

const propertiesOf = (measured: readonly NodeId[]): Setup["properties"] => [
  electionSafety,
  restoredState,
  stateMachineSafety,
  validity,
  progress,
  { ...boundedDisk(measured, "done"), id: "BoundedDisk" },
];

/** A late copy of a snapshot arrives after its receiver has got later entries. */
const variantOf = (servers: readonly NodeId[], draw: Draw): Variant => ({
  workload: workloadOf(servers, 5, draw.pick("pause", [300, 50, 600])),
  faults: draw.pick("crashes", [{ crashes: 2 }, { crashes: 12, downMsMax: 50 }]),
  dials: draw.chance("late copies", 0.5) ? { duplication: 0.5, copyDelayMsMax: 300 } : {},
});

/** Changes the usual setup of a test. It is in the task's times. */
type Change = (servers: readonly NodeId[]) => Partial<Setup>;

type Stacks = { readonly protocol: AnyBound };

const setupOf = ({ protocol }: Stacks, { stage, processes }: ExerciseTest, change?: Change): Setup => {
  const servers = idsFrom(0, processes);
  const scale = Math.max(...timeScalesOf(protocol, processes));
  const setup: Setup = {
    processes: peers(processes, withService(protocol, Math.ceil(retryMs * scale))),
    workload: workloadOf(servers, 3, 300),
    properties: propertiesOf([]),
    f: minorityOf(processes),
    faults: { crashes: 4, partitions: 3 },
    windowMs: 500,
    patienceMs: 10_000,
    dials: { gstMs: 0 },
    ...(stage === "faults" && {
      workload: workloadOf(servers, 5, 600),
      swarm: (draw) => variantOf(servers, draw),
      windowMs: 2_400,
      dials: { gstMs: 1_000, chaosDelayMsMax: 150 },
    }),
    ...change?.(servers),
  };
  return stretched(setup, scale);
};

const changedTest = changedTestsOf<"protocol", Change>(setupOf, "faults");

/** A leader must compact its log even if a follower will never confirm it. */
const longLog: Change = (servers) => ({
  ...onlyPlannedFaults,
  workload: workloadOf(servers, 40, 10, "-".repeat(paddingLength)),
  swarm: (draw) => ({ plan: draw.chance("server down", 0.5) ? [crash(draw.pick("server", servers), 1)] : [] }),
  properties: propertiesOf(servers),
  windowMs: 2,
  patienceMs: 30_000,
});

const absenceMs = 1_500;

/** The absent server's own request completes only once it has caught up. */
const laggingServer: Change = (servers) => ({
  ...onlyPlannedFaults,
  swarm: (draw) => {
    const absent = draw.pick("server", servers);
    const others = servers.filter((server) => server !== absent);
    return { plan: [partition([absent], others, draw.pick("leave", [1, 600]), absenceMs)] };
  },
  windowMs: absenceMs,
});

/** Server 0 leads. Its client's retries fill the log while the disks stall. Its last request shows what was lost. */
const slowDisk: Change = (servers) => ({
  ...onlyPlannedFaults,
  swarm: (draw) => {
    const { stallAt, cutAt, endAt } = stalledDisksMs;
    const earlyMs = Array.from({ length: draw.between("requests", 1, 6) }, (_, at) => 600 + 200 * at);
    return {
      plan: stalledDisks(servers, draw),
      windowMs: endAt,
      workload: (own) => [requestsAt(own, 0, [...earlyMs, stallAt + 10, cutAt + 1, cutAt + 500])],
    };
  },
});

export const raftSnapshotsExercise: Exercise<"protocol"> = defineExercise({
  name: "raft-snapshots",
  title: "Raft: snapshots",
  lesson: "raft-service",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: setupOf,
  tests: inLevels<"protocol">(
    [
      {
        name: "basic",
        text: "Commands are applied with their indexes, and the service takes snapshots. Nothing fails.",
        stage: "no-faults",
        points: 10,
        processes: 3,
        runs: 20,
      },
    ],
    [
      changedTest(
        "bounded-disk",
        "Many long commands are applied. One server may be down.",
        { points: 20, processes: 3, runs: 6 },
        longLog,
      ),
    ],
    [
      restartsTest({ points: 20, processes: 3, runs: 60 }),
      changedTest(
        "lagging-server",
        "A server is cut off while the others discard entries that it lacks.",
        { points: 20, processes: 3, runs: 30 },
        laggingServer,
      ),
    ],
    [
      changedTest(
        "slow-disk",
        "A server with a slow disk gets a snapshot, although it has later entries, or has applied them. Then the leader is cut off.",
        { points: 10, processes: 3, runs: 40 },
        slowDisk,
      ),
      allFaultsTest({ points: 10, processes: 3, runs: 500 }),
      sizeTest("four-servers", { points: 5, processes: 4, runs: 40 }),
      sizeTest("five-servers", { points: 5, processes: 5, runs: 40 }),
    ],
  ),
});
