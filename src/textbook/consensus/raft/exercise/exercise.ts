import type { AnyBound } from "../../../../model/index.ts";
import type { Draw, Script } from "../../../../simulate/index.ts";
import type { Exercise, Stage, Variant } from "../../../exercise.setup.ts";
import { peers, unguessable } from "../../../exercise-workloads.setup.ts";
import { withClient } from "./client.ts";
import { figure8EndMs, figure8Partitions, figure8RetryMs, figure8Workload } from "./figure-8.ts";
import { phasesRetryMs } from "./phases.ts";
import { electionSafety, progress, stateMachineSafety, validity } from "./properties.ts";
import { secondReign } from "./second-reign.ts";
import { staleRefusal } from "./stale-refusal.ts";
import { starter, task } from "./texts.ts";

/** The requests of the client at each server. */
const requests: { readonly [S in Stage]: readonly number[] } = {
  "no-faults": [2, 1, 1, 1],
  faults: [3, 3, 3],
  exhaustive: [1, 0],
  budget: [10, 0, 0],
  processes: [3, 3, 3],
};

const retryMsUsual = 250;

const workloadOf =
  (stage: Stage, counts: readonly number[], pauseMs: number) =>
  (draw: Draw): readonly Script[] =>
    counts.map((length, node) => ({
      node,
      resumes: true,
      calls: Array.from({ length }, (_, at) => ({
        request: "execute",
        args: [unguessable(`${"abcde"[node]}${at + 1}`, draw, stage)],
        afterMs: draw.pause("pause", pauseMs),
        until: ["done"],
      })),
    }));

const plannedVariantOf = (protocol: AnyBound, draw: Draw): Variant | undefined => {
  const server = withClient(protocol, phasesRetryMs);
  if (draw.chance("second reign", 0.05)) return { ...secondReign, processes: peers(5, server) };
  return draw.chance("stale refusal", 0.1) ? { ...staleRefusal, processes: peers(3, server) } : undefined;
};

/** Slow disks and rare retries keep entries on a minority while leaders change. */
const variantOf = (protocol: AnyBound, draw: Draw): Variant => {
  const servers = (retryMs: number) => peers(requests.faults.length, withClient(protocol, retryMs));
  if (draw.chance("figure 8", 0.25)) return { processes: servers(figure8RetryMs), workload: figure8Workload };
  // Among three servers, a single vote or acknowledgement completes a majority. So a wrong count shows only with more
  // servers.
  if (draw.chance("five servers", 0.2))
    return {
      processes: peers(5, withClient(protocol, retryMsUsual)),
      workload: workloadOf("faults", [3, 3, 3, 3, 3], 1_200),
      faults: { crashes: 1, partitions: 4, forms: ["full"] },
      dials: { duplication: 0.5, syncMsMax: 60 },
    };
  return {
    processes: servers(draw.pick("retry", [retryMsUsual, 600])),
    workload: workloadOf("faults", requests.faults, draw.pick("pause", [300, 50])),
    // Only a server that restarts at once can vote twice in one election.
    faults: draw.pick("crashes", [{ crashes: 4 }, { crashes: 12 }, { crashes: 30, downMsMax: 5 }]),
    dials: { syncMsMax: draw.pick("longest sync", [10, 60]) },
  };
};

export const raftExercise: Exercise<"protocol"> = {
  name: "raft",
  title: "Raft: leader election and log replication",
  lesson: "raft-log",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  roles: ["protocol"],
  starter,
  task,
  setup: ({ protocol }, stage) => ({
    processes: peers(requests[stage].length, withClient(protocol, retryMsUsual)),
    workload: workloadOf(stage, requests[stage], stage === "budget" ? 1 : 300),
    properties: [electionSafety, stateMachineSafety, validity, progress],
    bounds: { dormant: ["retry"] },
    f: stage === "exhaustive" ? 0 : 1,
    faults: { crashes: 4, partitions: 3 },
    windowMs: stage === "processes" ? 2_000 : 500,
    dials: { gstMs: 0 },
    ...(stage === "faults" && {
      swarm: (draw) => plannedVariantOf(protocol, draw) ?? { ...variantOf(protocol, draw), plan: figure8Partitions },
      windowMs: figure8EndMs,
      // With slow disks and one server down, votes can split for many terms.
      patienceMs: 25_000,
      dials: { gstMs: 1_000, chaosDelayMsMax: 150 },
    }),
  }),
  runs: { "no-faults": 50, faults: 2_200 },
  exhaustive: {
    text: "2 servers and one request",
    bounds: { crashesMax: 1, timeoutsMax: 2, statesMax: 500_000, sync: "at once", network: "multiset" },
  },
  budget: { text: "an election and 10 requests among 3 servers", messagesMax: 400 },
};
