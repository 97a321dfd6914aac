import { type Bound, type SystemModel, stack } from "../../../model/index.ts";
import {
  type AnyScenario,
  type Call,
  choice,
  type Draw,
  integer,
  type ParameterValues,
  type Setup,
  scenario,
} from "../../../tools/simulator/index.ts";
import { bestEffort, perfectLinks, processes } from "../broadcast/broadcasting.setup.ts";
import { type Broadcast, fifoBroadcast, sequencerBroadcast, waitingCausalBroadcast } from "../broadcast/index.ts";
import { type BroadcastMemoryOptions, broadcastMemory } from "./broadcast-memory.ts";
import { type IvyOptions, ivy } from "./ivy.ts";
import { registerLabels } from "./labels.setup.ts";
import { memoryModels, memoryProperties } from "./memory.properties.ts";
import { dekkerFails, invalidation, staleButSequential } from "./memory.story.ts";
import { operationTermination } from "./properties.ts";
import type { SharedMemory } from "./shared-memory.ts";

/** Litmus tests: the program of each process. `Wx` writes x, and `Rx` reads it. */
const litmusTests: { readonly [name: string]: readonly string[] } = {
  dekker: ["Wx Ry", "Wy Rx"],
  iriw: ["Wx", "Wy", "Rx Ry", "Ry Rx"],
  causality: ["Wx", "Rx Wy", "Ry Rx"],
};

const size = {
  program: choice("random operations, or a litmus test", ["random", ...Object.keys(litmusTests)]),
  n: integer("processes of the random program", 3, 2, 6),
  operations: integer("random operations of each process", 4, 1, 10),
  f: integer("processes that may crash", 0, 0, 5),
};

const callOf = ([kind, key]: string, value: string): Call =>
  kind === "W"
    ? { request: "write", args: [key, value], until: ["writeReturn"] }
    : { request: "read", args: [key], until: ["readReturn"] };

const sharing = (
  { program, n, operations, f }: ParameterValues<typeof size>,
  memory: Bound<SharedMemory<string>>,
  claim: string,
): Setup => {
  const litmus = litmusTests[program];
  const all = processes(litmus?.length ?? n, memory);
  const programOf = (draw: Draw, node: number): readonly string[] =>
    litmus?.[node]?.split(" ") ??
    Array.from({ length: operations }, () => draw.pick("operation", ["Rx", "Ry", "Wx", "Wy"]));
  return {
    processes: all,
    workload: (draw) =>
      all.map((_, node) => ({
        node,
        calls: programOf(draw, node).map((word, at) => ({
          ...callOf(word, `v${node}.${at + 1}`),
          // A process that begins with a read starts late, so that there is something to read.
          afterMs: draw.pause("pause", at === 0 && word.startsWith("R") ? 30 : 3),
        })),
      })),
    properties: [{ ...operationTermination("DSM1"), name: "Termination" }, ...memoryProperties(claim)],
    f,
    windowMs: 150,
    patienceMs: 60_000,
  };
};

/** Without crashes, best-effort broadcast is reliable. */
const orderedBroadcast = <M>(order: string, model: SystemModel): Bound<Broadcast<M>> => {
  if (order === "causal") return stack(waitingCausalBroadcast<M>(), { reliable: bestEffort(model) });
  if (order === "fifo") return stack(fifoBroadcast<M>(), { reliable: bestEffort(model) });
  return stack(fifoBroadcast<M>(), {
    reliable: stack(sequencerBroadcast({ sequencer: 0 }), { links: perfectLinks(model), reliable: bestEffort(model) }),
  });
};

export const sequentialMemoryScenario: AnyScenario = scenario({
  id: "registers/sequential-consistency",
  title: "Sequential consistency: one order of writes, and local reads",
  about:
    "Writes go through total-order broadcast, and reads use the local copy. A read may be stale, but one order explains all results. With causal broadcast the memory is only causally consistent, with FIFO broadcast only PRAM. Litmus tests show the difference.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: registerLabels,
  parameters: {
    ...size,
    fast: choice("operations that never wait; either: each run draws which", ["either", "reads", "writes"]),
    order: choice("the order in which writes are delivered", ["total", "causal", "fifo"]),
    claim: choice("the consistency model that is checked", memoryModels, "sequential"),
  },
  setup: (parameters, model, { bug }: Pick<BroadcastMemoryOptions, "bug">) => {
    const setupWith = (fast: string): Setup => {
      const memory = broadcastMemory<string>({ fast: fast as BroadcastMemoryOptions["fast"], bug });
      return sharing(
        parameters,
        stack(memory, { broadcast: orderedBroadcast(parameters.order, model) }),
        parameters.claim,
      );
    };
    if (parameters.fast !== "either") return setupWith(parameters.fast);
    return {
      ...setupWith("reads"),
      swarm: (draw) => ({ processes: setupWith(draw.pick("fast", ["reads", "writes"])).processes }),
    };
  },
  tellingRun: staleButSequential,
  moreTellingRuns: [dekkerFails],
  counterexamples: [
    {
      change: "linearizability is expected: a read misses a completed write",
      parameters: { claim: "linearizable" },
      violates: "LIN",
    },
    {
      change: "causal order, Dekker's test: each process misses the flag of the other",
      parameters: { order: "causal", program: "dekker" },
      violates: "DSM2",
    },
    {
      change: "causal order, IRIW: two readers see independent writes in opposite orders",
      parameters: { order: "causal", program: "iriw" },
      violates: "DSM2",
    },
    {
      change: "FIFO order: a process sees an effect without its cause",
      parameters: { order: "fifo", program: "causality", claim: "causal" },
      violates: "DSM3",
    },
  ],
});

export const ivyScenario: AnyScenario = scenario({
  id: "registers/ivy",
  title: "Distributed shared memory: one writer or many readers per page",
  about:
    "A process fetches a page when it needs it, and then uses it without messages. Before a write, the manager p0 invalidates all other copies. IVY tolerates no crash.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: registerLabels,
  parameters: { ...size, operations: { ...size.operations, default: 6 } },
  setup: (parameters, model, { bug }: Pick<IvyOptions, "bug">) =>
    sharing(parameters, stack(ivy<string>({ manager: 0, bug }), { links: perfectLinks(model) }), "linearizable"),
  tellingRun: invalidation,
  counterexamples: [{ change: "the manager or the holder of a page crashes", parameters: { f: 1 }, violates: "DSM1" }],
});
