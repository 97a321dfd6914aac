import type { RaftOptions } from "../../../../service/consensus/raft/raft-options.ts";
import { figure2Rules, type RaftRules } from "../../../../service/consensus/raft/raft-rules.ts";
import { type AnyScenario, type Draw, integer, scenario } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, processesOf, raftSafety, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";
import { raftStateSearches } from "./state-searches.ts";

/** Draws the election rules: those of figure 2, or pre-votes together with leader stickiness and the quorum check. */
const electionRules = (draw: Draw): Partial<RaftRules> => (draw.chance("pre-votes", 0.15) ? {} : figure2Rules);

const optionsOf = (draw: Draw): RaftOptions<string> => ({
  electionTimeoutMs: draw.pick("shortest election timeout", [6, 4, 9, 12]),
  heartbeatMs: draw.pick("time between two heartbeats", [5, 2, 3, 20, 100]),
  entriesPerMessageMax: draw.pick("entries in a message", [2, 1, 10]),
  inflightMessagesMax: draw.pick("messages under way", [256, 1, 2]),
  commitPatienceMs: draw.pick("patience for a commit", [0, 0, 3]),
  appliedPerStepMax: draw.pick("applied in a step", [1_000, 1]),
  entriesKept: draw.pick("entries kept", [0, 1, 5]),
});

/** The network, the disks and how often servers go down. */
const worldOf = (draw: Draw, slowdown: number) => ({
  windowMs: draw.pick("window", [200, 400]) * slowdown,
  faults: {
    crashes: draw.pick("crashes", [15, 4, 30]),
    downMsMax: draw.pick("longest time down", [2, 1, 4, 20]),
    partitions: draw.pick("partitions", [0, 4]),
    slowDisks: draw.pick("slow disks", [0, 3]),
  },
  dials: {
    delayMsMax: draw.pick("longest delay", [2, 1, 4]),
    syncMsMax: draw.pick("longest sync", [4, 1, 2, 8]),
    loss: draw.pick("loss", [0.1, 0, 0.3]),
    duplication: draw.pick("duplication", [0.5, 0.1]),
    copyDelayMsMax: draw.pick("lateness of copies", [50, 0, 20]),
  },
});

export const raftSwarmScenario: AnyScenario = scenario({
  id: "consensus/raft-swarm",
  title: "Raft with random options, load and faults in every run",
  about:
    "Each run draws its own timeouts, message sizes, snapshots, crashes and delays. In some runs a second copy of a message arrives long after sender and receiver have forgotten the first.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("servers", 3, 1, 9),
    f: integer("servers that may stop for good", 1, 0, 4),
    operations: integer("operations of each process", 40, 1, 1_000),
  },
  stateSearches: raftStateSearches,
  setup: ({ n, f, operations }, _model, rules: Partial<RaftChanges>, settings) => {
    const slowdown = slowdownOf(settings, 2);
    const serversOf = (
      options: RaftOptions<string>,
      election: Partial<RaftRules>,
      snapshotEvery: number,
      probeMs: number,
    ) =>
      processesOf(
        n,
        raftServer(
          options,
          { ...election, ...rules },
          { retryMs: 15, snapshotEvery, chunkValues: 2, probeMs },
          "bare",
          slowdown,
        ),
      );
    return {
      processes: serversOf({ electionTimeoutMs: 12, heartbeatMs: 100 }, figure2Rules, 0, 0),
      workload: clients(n, operations, 5),
      properties: raftSafety(),
      f,
      faults: { crashes: 30, partitions: 4, slowDisks: 3 },
      windowMs: 200 * slowdown,
      patienceMs: 1,
      dials: { delayMsMin: 0.5, delayMsMax: 2, syncMsMax: 4, duplication: 0.3 },
      swarm: (draw) => ({
        ...worldOf(draw, slowdown),
        processes: serversOf(
          optionsOf(draw),
          electionRules(draw),
          draw.pick("commands to a snapshot", [0, 2, 5]),
          draw.pick("time between two probing reads", [0, 0, 4]),
        ),
        workload: clients(n, operations, draw.pick("longest pause", [5, 1]), draw.pick("writes", [0.6, 0.3, 0.8])),
      }),
    };
  },
});
