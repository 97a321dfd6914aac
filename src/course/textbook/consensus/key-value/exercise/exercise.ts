import { type AnyBound, among, type Bound, type Port } from "../../../../../model/index.ts";
import type { Draw, Setup } from "../../../../../tools/simulator/index.ts";
import { type Exercise, type ExerciseTest, onlyPlannedFaults, type Variant } from "../../../exercise.setup.ts";
import { defineExercise } from "../../../exercise-definition.setup.ts";
import {
  allFaultsTest,
  changedTestsOf,
  concurrentTest,
  inLevels,
  lossTest,
  partitionsTest,
  processesTest,
  restartsTest,
  sizeTest,
} from "../../../exercise-tests.setup.ts";
import { stretched } from "../../../exercise-timing.setup.ts";
import { minorityOf } from "../../../exercise-workloads.setup.ts";
import { idsFrom } from "../../../roles.setup.ts";
import { protocol } from "../../raft/lab-raft.ts";
import { boundedDisk, callProperties } from "./properties.ts";
import {
  type Cast,
  deposedLeader,
  failover,
  laggingServer,
  lateConfirmations,
  longLog,
  longPartition,
  lostReplies,
  type Schedule,
} from "./schedules.ts";
import { starter, task } from "./texts.ts";
import { timeScaleOf } from "./time-scale.ts";
import { bulky, mixed, variedWorkloadOf, workloadOf } from "./workloads.ts";

type Role = "client" | "server";
type Stacks = { readonly [R in Role]: AnyBound };

/** At least three servers, and at most three clients. */
const castOf = (processes: number): Cast => {
  const servers = Math.max(3, processes - 3);
  return { servers: idsFrom(0, servers), clients: idsFrom(servers, processes - servers) };
};

const propertiesOf = (measured: Cast["servers"]): Setup["properties"] => [...callProperties, boundedDisk(measured)];

/** A late copy of a request or of a reply arrives after the next calls of its client, or after its restart. */
const variantOf = (draw: Draw): Variant => ({
  faults: draw.pick("crashes", [{ crashes: 3 }, { crashes: 8, downMsMax: 50 }]),
  dials: draw.chance("late copies", 0.5) ? { duplication: 0.3, copyDelayMsMax: 1_000 } : {},
});

/** Changes the usual setup of a test. It is in the task's times. */
type Change = (cast: Cast, scale: number) => Partial<Setup>;

const setupOf = (stacks: Stacks, test: Pick<ExerciseTest, "stage" | "processes">, change?: Change): Setup => {
  const cast = castOf(test.processes);
  const { servers, clients } = cast;
  const [server, client] = [stacks.server, stacks.client].map((one) => among(servers, one as Bound<Port>));
  const processes = [
    ...servers.map((node) => ({ name: `s${node}`, stack: server! })),
    ...clients.map((node) => ({ name: `c${node}`, stack: client! })),
  ];
  const scale = test.stage === "processes" ? 1 : timeScaleOf(stacks, processes);
  const setup: Setup = {
    processes,
    workload: variedWorkloadOf(clients, 8, 10),
    properties: propertiesOf([]),
    f: minorityOf(servers.length),
    faults: { crashes: 4, partitions: 3 },
    windowMs: test.stage === "processes" ? 2_000 : 300,
    patienceMs: 10_000,
    dials: { gstMs: 0 },
    ...(test.stage === "faults" && {
      workload: variedWorkloadOf(clients, 8, 400),
      swarm: variantOf,
      windowMs: 2_000,
      dials: { gstMs: 1_000, chaosDelayMsMax: 150 },
    }),
    ...change?.(cast, scale),
  };
  return stretched(setup, Math.max(1, scale));
};

const calmTest = changedTestsOf<Role, Change>(setupOf, "no-faults");
const changedTest = changedTestsOf<Role, Change>(setupOf, "faults");

/**
 * A first counterexample must come at once, but shrinking simulates Raft's heartbeats whenever a call waits. So these runs
 * have no pauses, and a short liveness timeout for a hand-in that answers without Raft, as the starting file does.
 */
const basicCalls = calmTest(
  "basic",
  "Two clients make three calls each, without faults.",
  { points: 10, processes: 5, runs: 20 },
  ({ clients }, scale) => ({
    workload: workloadOf(clients, mixed, 3, 1),
    windowMs: 1,
    patienceMs: Math.ceil(3_000 * Math.min(1, scale)),
  }),
);

/** Leaves only the faults of a schedule. */
const planned =
  (schedule: Schedule) =>
  (cast: Cast): Partial<Setup> => ({
    ...onlyPlannedFaults,
    swarm: (draw) => schedule(cast, draw),
  });

const plannedTests: readonly ExerciseTest<Role>[] = [
  changedTest(
    "lost-replies",
    "A client gets no replies for a while, and servers restart meanwhile.",
    { points: 5, processes: 5, runs: 80 },
    planned(lostReplies(mixed, 6, 800)),
  ),
  changedTest(
    "long-partition",
    "A client gets no replies for ten seconds.",
    { points: 2, processes: 5, runs: 2 },
    planned(longPartition),
  ),
  changedTest(
    "deposed-leader",
    "A client reads from a server that is cut off, while another client writes.",
    { points: 5, processes: 5, runs: 120 },
    planned(deposedLeader),
  ),
];

const boundedDiskTest = changedTest(
  "bounded-disk",
  "Clients put many long values. One server may be down.",
  { points: 10, processes: 6, runs: 12 },
  (cast) => ({ ...planned(longLog)(cast), properties: propertiesOf(cast.servers), patienceMs: 30_000 }),
);

const snapshotTests: readonly ExerciseTest<Role>[] = [
  changedTest(
    "lagging-server",
    "A server misses many calls, needs a snapshot, and must later lead.",
    { points: 5, processes: 6, runs: 30 },
    planned(laggingServer),
  ),
  changedTest(
    "slow-disk",
    "A server with a slow disk gets a snapshot, although it has later entries, or has applied them. Then the leader is cut off.",
    { points: 2, processes: 6, runs: 24 },
    planned(lateConfirmations),
  ),
  changedTest(
    "snapshot-restarts",
    "Servers restart from snapshots, while a client retries a call that they cover.",
    { points: 7, processes: 6, runs: 45 },
    planned(lostReplies(bulky, 30, 60)),
  ),
  changedTest(
    "snapshot-faults",
    "All faults together, while clients write many long texts.",
    { points: 6, processes: 6, runs: 60 },
    ({ clients }) => ({ workload: workloadOf(clients, bulky, 20, 100), windowMs: 3_000 }),
  ),
];

export const keyValueExercise: Exercise<Role> = defineExercise({
  name: "key-value",
  title: "A key-value service on Raft",
  lesson: "raft-service",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  roles: ["client", "server"],
  mayImport: { "quorate/lab-raft": { protocol } },
  starter,
  task,
  setup: setupOf,
  tests: inLevels<Role>(
    [basicCalls],
    [concurrentTest({ points: 10, processes: 6, runs: 60 })],
    [
      lossTest({ points: 5, processes: 5, runs: 80 }),
      partitionsTest({ points: 5, processes: 5, runs: 80 }),
      restartsTest({ points: 5, processes: 5, runs: 100 }),
      changedTest(
        "failover",
        "One server crashes, and either stays down or restarts when the faults end.",
        { points: 5, processes: 5, runs: 30 },
        planned(failover),
      ),
    ],
    [
      allFaultsTest({ points: 8, processes: 6, runs: 375 }),
      sizeTest("five-servers", { points: 6, processes: 8, runs: 60 }),
      changedTest(
        "many-requests",
        "All faults together, while each client makes many calls.",
        { points: 4, processes: 5, runs: 20 },
        ({ clients }) => ({ workload: workloadOf(clients, mixed, 24, 60) }),
      ),
      ...plannedTests,
    ],
    [boundedDiskTest],
    snapshotTests,
    [{ ...processesTest, processes: 5 }],
  ),
});
