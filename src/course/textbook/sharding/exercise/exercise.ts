import { type AnyBound, among, type Bound, type NodeId, type Port } from "../../../../model/index.ts";
import type { Draw, Process, Setup } from "../../../../tools/simulator/index.ts";
import { callProperties } from "../../consensus/key-value/exercise/properties.ts";
import { deposedLeader } from "../../consensus/key-value/exercise/schedules.ts";
import { timeScaleOf } from "../../consensus/key-value/exercise/time-scale.ts";
import { workloadOf } from "../../consensus/key-value/exercise/workloads.ts";
import { protocol } from "../../consensus/raft/lab-raft.ts";
import { type Exercise, type ExerciseTest, onlyPlannedFaults, type Variant } from "../../exercise.setup.ts";
import { defineExercise } from "../../exercise-definition.setup.ts";
import {
  allFaultsTest,
  changedTestsOf,
  inLevels,
  lossTest,
  partitionsTest,
  restartsTest,
  type Size,
} from "../../exercise-tests.setup.ts";
import { stretched } from "../../exercise-timing.setup.ts";
import { withAgent } from "./agent.ts";
import { type Cluster, clusterOf, configurationOf, firstPlacement } from "./cluster.ts";
import { controllerOf } from "./controller.ts";
import { onCallsOnly, reconfiguration } from "./properties.ts";
import {
  amidMoves,
  clientRestarts,
  failovers,
  faultsMs,
  handOver,
  inTurn,
  isolatedServer,
  longPartition,
  lostReplies,
  outages,
  type Schedule,
  spread,
  stalledMove,
  usualWorkload,
} from "./schedules.ts";
import { starter, task } from "./texts.ts";

type Role = "client" | "server";
type Stacks = { readonly [R in Role]: AnyBound };

/** Changes the usual setup of a test. It is in the task's times. */
type Change = (cluster: Cluster, processes: readonly Process[]) => Partial<Setup>;

const processesOf = ({ client, server }: Stacks, cluster: Cluster): readonly Process[] => {
  const first = configurationOf(cluster, 1, firstPlacement(cluster));
  const servers = cluster.groups.flatMap((members, group) => {
    const stack = withAgent(among(members, server as Bound<Port>), first);
    return members.map((node) => ({ name: `${String.fromCharCode("A".charCodeAt(0) + group)}${node}`, stack }));
  });
  // As in the exercise key-value, a client's `io.nodes` lists the servers.
  const stack = withAgent(among(cluster.groups.flat(), client as Bound<Port>), first);
  return [
    { name: "controller", stack: controllerOf(cluster) },
    ...servers,
    ...cluster.clients.map((node) => ({ name: `client${node}`, stack })),
  ];
};

/** A late copy of a shard arrives after that shard has moved on, or back. */
const lateCopies = { duplication: 0.3, copyDelayMsMax: 1_500 };

const variantOf = (draw: Draw): Variant => ({
  faults: draw.pick("crashes", [{ crashes: 4 }, { crashes: 12, downMsMax: 50 }]),
  dials: draw.chance("late copies", 0.5) ? lateCopies : {},
});

/** Solutions mostly get stuck after a change of leader. A later call would rescue them, so each client makes only one. */
const withReigns = (cluster: Cluster, draw: Draw): Variant => ({
  ...variantOf(draw),
  ...(draw.chance("reigns", 0.55) && { shape: "reigns", workload: amidMoves(cluster, 1, 250) }),
});

/** One group and one client. */
const smallest = 5;

const setupOf = (stacks: Stacks, test: Pick<ExerciseTest, "stage" | "processes">, change?: Change): Setup => {
  const cluster = clusterOf(test.processes);
  const processes = processesOf(stacks, cluster);
  const scale = timeScaleOf(stacks, processesOf(stacks, clusterOf(smallest)));
  const setup: Setup = {
    processes,
    workload: cluster.groups.length > 1 ? usualWorkload(cluster) : workloadOf(cluster.clients, spread, 8, 1),
    properties: [...callProperties.map(onCallsOnly), reconfiguration(cluster)],
    f: 1,
    faults: { crashes: 8, partitions: 3, candidates: [...cluster.groups.flat(), ...cluster.clients] },
    windowMs: 1,
    // Many runs of the shrinker last until the liveness timeout, and the starting file must fail the first test quickly.
    // A stuck run of twelve processes must reach eight times that timeout within the limit on events.
    patienceMs: test.processes === smallest ? Math.ceil(100 + 3_000 * Math.min(1, scale)) : 5_000,
    dials: { gstMs: 0 },
    ...(test.stage === "faults" && {
      swarm: (draw) => (cluster.groups.length === 2 ? withReigns(cluster, draw) : variantOf(draw)),
      windowMs: faultsMs,
      dials: { gstMs: 1_000, chaosDelayMsMax: 150 },
    }),
    ...change?.(cluster, processes),
  };
  return stretched(setup, Math.max(1, scale));
};

const calmTest = changedTestsOf<Role, Change>(setupOf, "no-faults");
const changedTest = changedTestsOf<Role, Change>(setupOf, "faults");

/** A test whose only faults are those of its schedule. */
const plannedTest = (name: string, text: string, size: Size, schedule: Schedule): ExerciseTest<Role> =>
  changedTest(name, text, size, (cluster, processes) => ({
    ...onlyPlannedFaults,
    swarm: (draw) => {
      const { stopsAtMs, ...variant } = schedule(cluster, draw);
      const stopping = (one: Process, node: NodeId): Process =>
        stopsAtMs?.has(node) === true ? { ...one, leavesAtMs: stopsAtMs.get(node)! } : one;
      return { ...variant, processes: processes.map(stopping) };
    },
  }));

const moveTests = [
  calmTest("one-move", "One shard moves to another group.", { points: 8, processes: 8, runs: 8 }, (cluster) => ({
    workload: inTurn(cluster, [1, 1, 0, 1]),
  })),
  calmTest(
    "shutdown",
    "A group hands over the shards that the client uses, and is then shut down for good.",
    { points: 8, processes: 8, runs: 24 },
    (cluster) => ({ workload: handOver(cluster) }),
  ),
];

const manyMovesTests = [
  calmTest(
    "swap",
    "Two groups swap all their shards, and swap them back.",
    { points: 6, processes: 9, runs: 8 },
    (cluster) => ({
      workload: inTurn(cluster, [1, 0, 1, 0], [0, 1, 0, 1]),
    }),
  ),
  calmTest(
    "many-moves",
    "Configurations follow each other quickly, while three clients are busy.",
    { points: 6, processes: 10, runs: 24 },
    (cluster) => ({ workload: amidMoves(cluster, 24, 40) }),
  ),
];

const absenceTests = [
  plannedTest(
    "failover",
    "One server of each group crashes and stays down.",
    { points: 4, processes: 9, runs: 16 },
    failovers,
  ),
  plannedTest(
    "group-down",
    "A group stays down, so a move never ends. The clients use a shard that stays at the other group.",
    { points: 4, processes: 9, runs: 20 },
    stalledMove,
  ),
  plannedTest(
    "long-partition",
    "Two groups swap their shards, but can't reach each other for ten seconds.",
    { points: 2, processes: 9, runs: 2 },
    longPartition,
  ),
  plannedTest(
    "deposed-leader",
    "A client reads from a server that is cut off, while another client writes. No shard moves.",
    { points: 4, processes: 6, runs: 80 },
    ({ groups: [servers], clients }, draw) => deposedLeader({ servers: servers!, clients }, draw),
  ),
];

const hardTests = [
  plannedTest(
    "lost-replies",
    "A client gets no replies while its shard moves.",
    { points: 7, processes: 9, runs: 36 },
    lostReplies,
  ),
  plannedTest(
    "late-copies",
    "Copies of messages arrive several configurations later, or after their client has restarted.",
    { points: 7, processes: 9, runs: 30 },
    (cluster, draw) => ({ dials: lateCopies, ...clientRestarts(cluster, draw) }),
  ),
  plannedTest(
    "outages",
    "Most or all servers of a group restart together while shards move.",
    { points: 5, processes: 9, runs: 24 },
    outages,
  ),
  plannedTest(
    "isolated-server",
    "During a move, a server reaches the other group, but not its own.",
    { points: 2, processes: 9, runs: 24 },
    isolatedServer,
  ),
  allFaultsTest({ points: 6, processes: 9, runs: 156 }),
  {
    name: "three-groups",
    text: "All faults, while a third group joins, and then one group leaves and is shut down.",
    stage: "faults",
    points: 6,
    processes: 12,
    runs: 30,
  } as const,
];

export const shardedStoreExercise: Exercise<Role> = defineExercise({
  name: "sharded-store",
  title: "A sharded key-value service",
  lesson: "sharding",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  roles: ["client", "server"],
  mayImport: { "quorate/lab-raft": { protocol } },
  labels: { announce: "announce", status: "status" },
  starter,
  task,
  setup: setupOf,
  tests: inLevels<Role>(
    [
      {
        name: "basic",
        text: "One group owns all shards, and has one client.",
        stage: "no-faults",
        points: 10,
        processes: smallest,
        runs: 4,
      },
    ],
    moveTests,
    manyMovesTests,
    [
      lossTest({ points: 5, processes: 9, runs: 16 }),
      partitionsTest({ points: 5, processes: 9, runs: 16 }),
      restartsTest({ points: 5, processes: 9, runs: 20 }),
      ...absenceTests,
    ],
    hardTests,
  ),
});
