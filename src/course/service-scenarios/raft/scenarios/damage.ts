import { linearizableRegister } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { oneVote, raftProperties } from "../../../textbook/consensus/raft/invariants/figure-3.properties.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { operationTermination } from "../../../textbook/registers/properties.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import { keepsAcknowledged, repairEnds } from "../invariants/repair.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, hurried, processesOf, raftServer } from "./cluster.ts";
import { operators } from "./members.ts";
import { serverViews } from "./raft.views.ts";

export const raftDamageScenario: AnyScenario = scenario({
  id: "consensus/raft-damage",
  title: "Raft with damaged disks: a log that has lost synced entries",
  about:
    "A disk loses the end of its log, or all of it. The server keeps its term and vote, and gets the entries from the leader again. Until then its vote doesn't prove that a candidate has all committed entries. After a torn write it can't tell whether it has lost any.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("processes", 3, 3, 9),
    f: integer("servers that may stop for good, or have damaged disks at a time", 1, 1, 4),
    operations: integer("operations of each process", 4, 1, 100),
    changes: integer("changes of the members, which begin with 2f + 1 voters", 0, 0, 100),
  },
  setup: ({ n, f, operations, changes }, _model, rules: Partial<RaftChanges>, settings) => {
    const cluster = { n, voters: changes === 0 ? n : Math.min(n, 2 * f + 1), votersMin: 2 * f + 1 };
    const voters = Array.from({ length: cluster.voters }, (_, node) => node);
    const options = {
      ...hurried,
      voters,
      catchUpMs: 300,
      entriesKept: 1,
      entriesPerMessageMax: 2,
      repairs: "always",
    } as const;
    const serversOf = (snapshotEvery: number) =>
      processesOf(
        n,
        raftServer(options, rules, { snapshotEvery, votersMin: cluster.votersMin }, undefined, slowdownOf(settings)),
      );
    return {
      processes: serversOf(0),
      workload: (draw) => [
        ...(changes === 0 ? [] : operators(cluster, changes)(draw)),
        ...clients(n, operations, 100, 0.8)(draw),
      ],
      properties: [
        // Check liveness only without membership changes, because a process that is not a member gets neither answers
        // nor entries.
        ...(changes === 0 ? [operationTermination("NNAR1"), repairEnds("log")] : []),
        ...raftProperties("log"),
        oneVote("log"),
        linearizableRegister("LIN"),
        keepsAcknowledged("log"),
      ],
      f,
      faults: { crashes: 3, partitions: 2, damagedDisks: 4 },
      windowMs: 600,
      patienceMs: 4_000,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 300, chaosDelayMsMax: 60, syncMsMax: 20 },
      swarm: (draw) => ({ processes: serversOf(draw.pick("entries between two snapshots", [0, 3])) }),
    };
  },
});
