import type { AnyBound } from "../../../../../model/index.ts";
import type { Draw, Setup } from "../../../../../tools/simulator/index.ts";
import type { ExerciseTest } from "../../../exercise.setup.ts";
import {
  allFaultsTest,
  basicTest,
  budgetTest,
  concurrentTest,
  crashesTest,
  exhaustiveTest,
  inLevels,
  manyRequestsTest,
  partitionsTest,
  processesTest,
  sizeTest,
} from "../../../exercise-tests.setup.ts";
import { peers, unguessable } from "../../../exercise-workloads.setup.ts";

/** The broadcasts of a process in the stages that don't fix their number. */
interface Load {
  readonly usual: number;
  readonly budget: number;
}

const broadcastsOf = ({ stage, processes: length }: ExerciseTest, { usual, budget }: Load): readonly number[] =>
  Array.from({ length }, (_, node) => {
    const few = node < 2 ? 1 : 0;
    return { "no-faults": usual, faults: 1 + few, exhaustive: few, budget, processes: 3 }[stage];
  });

/** A setup in which all processes but one may crash. */
export const broadcasting = (protocol: AnyBound, test: ExerciseTest, load: Load): Omit<Setup, "properties"> => {
  const { stage } = test;
  const broadcasts = broadcastsOf(test, load);
  const workload = (pauseMsMax: number) => (draw: Draw) =>
    broadcasts.map((length, node) => ({
      node,
      calls: Array.from({ length }, (_, at) => ({
        request: "broadcast",
        args: [unguessable(`m${node}.${at + 1}`, draw, stage)],
        afterMs: draw.pause("pause", pauseMsMax),
      })),
    }));
  // A short fault window, so that an origin and its only relay can both crash while their copies are in transit. In a
  // longer window that hardly ever happens.
  const crashes = Math.max(1, test.processes - 2);
  const burst = { workload: workload(2), windowMs: 10, faults: { crashes, partitions: 0, pauses: 0, slowNodes: 0 } };
  // Gives each call its own client, so that all requests come before any message arrives, even a message from a process
  // to itself.
  const atOnce = (draw: Draw) =>
    workload(1)(draw).flatMap(({ node, calls }) => calls.map((call) => ({ node, calls: [call] })));
  return {
    processes: peers(broadcasts.length, protocol),
    workload: (draw) => (stage === "no-faults" && draw.chance("at once", 0.25) ? atOnce : workload(30))(draw),
    ...(stage === "faults" ? { swarm: (draw) => (draw.chance("burst", 0.5) ? burst : {}) } : {}),
    f: broadcasts.length - 1,
    windowMs: 150,
  };
};

/** `crashesMax` bounds the exhaustive search, and `broadcasts` is the workload of the budget. */
export const broadcastTests = (crashesMax: number, broadcasts: number): readonly ExerciseTest[] =>
  inLevels(
    [basicTest({ points: 15, processes: 3, runs: 20 }, 60)],
    [concurrentTest({ points: 20, processes: 3, runs: 300 })],
    [partitionsTest({ points: 10, processes: 4, runs: 150 }), crashesTest({ points: 15, processes: 4, runs: 300 })],
    [
      allFaultsTest({ points: 7, processes: 4, runs: 1_250 }),
      sizeTest("three-processes", { points: 7, processes: 3, runs: 400 }),
      sizeTest("five-processes", { points: 7, processes: 5, runs: 500 }),
      manyRequestsTest({ points: 6, processes: 3, runs: 30 }, 12),
    ],
    [
      exhaustiveTest("2 broadcasts", {
        points: 8,
        processes: 3,
        bounds: { crashesMax, timeoutsMax: 2, statesMax: 200_000 },
      }),
      budgetTest(`${broadcasts} broadcasts`, { points: 5, processes: 5, messagesMax: 25 * broadcasts }),
    ],
    [processesTest],
  );

/** The starting file of a broadcast exercise. */
export const broadcastStarter = (exercise: string, variable: string): string =>
  `import { type Bound, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "${exercise}";

/** The interface that is graded. Don't change it. */
interface Broadcast extends Port {
  readonly requests: { readonly broadcast: (message: string) => void };
  readonly indications: { readonly deliver: (origin: NodeId, message: string) => void };
}

/** What your processes send to each other. */
type Message = { readonly kind: "data"; readonly text: string };

const ${variable}: Module<{
  provides: Broadcast;
  uses: { links: Links<Message> };
  state: Record<never, never>;
}> = {
  name: "${exercise.replace("-", " ")}",
  source: "my solution",
  init: () => ({}),
  upon: {
    request: {
      broadcast(_s, io, text) {
        // io.nodes lists all processes, and io.links.send(to, message) sends to one.
        io.note("to do: broadcast", text);
      },
    },
    links: {
      deliver(_s, io, from, message) {
        // io.up.deliver(origin, text) delivers a message.
        io.note("to do: receive", from, message);
      },
    },
  },
};

export const protocol: Bound<Broadcast> = stack(${variable}, { links: network() });
`;
