import { type Bound, type NodeId, network, type SystemModel, stack } from "../../../../model/index.ts";
import { integer, numbered, type ParameterDefinition, type Setup } from "../../../../tools/simulator/index.ts";
import type { CommandLog } from "./command-log.ts";
import { commandLogProperties } from "./properties.ts";
import { retryingProposer } from "./retrying-proposer.ts";

/** The model in which every log must work. */
export const logModel: SystemModel = {
  network: "fair-loss",
  nodes: "crash-recovery",
  timing: "eventually-synchronous",
};

/** The size of the workload. */
export const commands: ParameterDefinition & { readonly type: "integer" } = integer(
  "commands that each replica proposes",
  3,
  1,
  50,
);

/** The size of the workload, which each run draws unless the user sets it. */
export const drawnCommands: typeof commands = integer(
  "commands that each replica proposes; 0: each run draws it",
  0,
  0,
  50,
);

/**
 * The numbers of commands per replica that a run may draw. They differ widely, so that the log of a leader that is cut
 * off is sometimes longer and sometimes shorter.
 */
const drawnCounts = [3, 1, 6, 12, 20] as const;

/** The size of a scenario. */
export interface LogSize {
  readonly n: number;
  readonly f: number;
  readonly commands: number;
}

/** A proposer does not wait for the commit, so several commands are in flight at once. */
const proposals =
  (counts: readonly number[], durationMs: number): Setup["workload"] =>
  (draw) =>
    counts.map((count, node) => ({
      node,
      resumes: true,
      calls: Array.from({ length: count }, (_call, at) => ({
        request: "propose",
        args: [`c${node}.${at + 1}`],
        afterMs: draw.pause("pause", Math.ceil(durationMs / count)),
      })),
    }));

/** The suite that every log passes: one workload, the same faults, the same properties. */
export const logSetup = (
  size: LogSize,
  model: SystemModel,
  logOf: (node: NodeId) => Bound<CommandLog<string>>,
  slowdown = 1,
): Setup => {
  const { n, f } = size;
  const count = size.commands || drawnCounts[0];
  const recovers = model.nodes === "crash-recovery";
  const swarm: Setup["swarm"] = (draw) => {
    const counts = Array.from({ length: n }, () => draw.pick("commands", drawnCounts));
    return {
      workload: proposals(counts, 200 * count),
      faults: recovers ? { crashes: draw.pick("crashes", [4, 12]) } : {},
    };
  };
  return {
    processes: Array.from({ length: n }, (_, node) => ({
      ...numbered(node),
      stack: stack(retryingProposer<string>({ retryMs: 80 * slowdown }), {
        log: logOf(node),
        peers: network("requests"),
      }),
    })),
    workload: proposals(
      Array.from({ length: n }, () => count),
      200 * count,
    ),
    properties: commandLogProperties(model),
    f,
    faults: { partitions: 3, ...(recovers ? { crashes: 4, downMsMax: 120 } : {}) },
    // Faults last for as long as commands arrive.
    windowMs: 200 + 100 * count,
    patienceMs: 3_000 + 100 * n * count,
    adversaryIn: "consensus/flp",
    dials: { gstMs: 400, chaosDelayMsMax: 60, syncMsMax: 4 },
    ...(size.commands === 0 && { swarm }),
  };
};

/**
 * Each run draws `count` replicas, and only these may crash. A log that lives only in memory would not survive crashes
 * of more replicas.
 */
export const withCrashesOf = (count: number, setup: Setup): Setup => {
  const n = setup.processes.length;
  const from = (first: NodeId) => Array.from({ length: Math.min(count, n) }, (_, at) => (first + at) % n);
  const limit = (first: NodeId) => (count === 0 ? { crashes: 0 } : { candidates: from(first) });
  return {
    ...setup,
    faults: { ...setup.faults, ...limit(0) },
    // A log that lives in memory rarely writes to disk. Slow syncs let a crash still interrupt some of those writes.
    dials: { ...setup.dials, syncMsMax: 40 },
    swarm(draw) {
      const drawn = setup.swarm?.(draw);
      return { ...drawn, faults: { ...drawn?.faults, ...limit(draw.below("first to crash", n)) } };
    },
  };
};
