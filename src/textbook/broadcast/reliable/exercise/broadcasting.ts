import type { AnyBound } from "../../../../model/index.ts";
import type { Draw, Setup } from "../../../../simulate/index.ts";
import type { Stage } from "../../../exercise.setup.ts";
import { peers, unguessable } from "../../../exercise-workloads.setup.ts";

/** A setup in which process `i` broadcasts `broadcasts[i]` messages, and all processes but one may crash. */
export const broadcasting = (
  protocol: AnyBound,
  stage: Stage,
  broadcasts: readonly number[],
): Omit<Setup, "properties"> => {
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
  const burst = { workload: workload(2), windowMs: 10, faults: { crashes: 2, partitions: 0, pauses: 0, slowNodes: 0 } };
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
