import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, hurried, processesOf, raftGuarantees, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";

export const raftScenario: AnyScenario = scenario({
  id: "consensus/raft",
  title: "Raft: leader election, log replication and snapshots",
  about:
    "A majority elects a leader, and the leader replicates its log. Servers crash and lose what was not synced, disks are slow, and connections break. Every few writes a server saves a snapshot and truncates its log. A follower that has fallen behind receives the snapshot in chunks and resumes after a broken connection.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("servers", 3, 1, 9),
    f: integer("servers that may stop for good", 1, 0, 4),
    operations: integer("operations of each process", 4, 1, 100),
    snapshotEvery: integer("commands between two snapshots; 0: none", 2, 0, 1_000),
    entriesKept: integer("entries that stay in the log behind a snapshot", 0, 0, 1_000),
  },
  setup: ({ n, f, operations, snapshotEvery, entriesKept }, _model, rules: Partial<RaftChanges>, settings) => {
    const slowdown = slowdownOf(settings);
    return {
      processes: processesOf(
        n,
        raftServer(
          { ...hurried, entriesKept, chunksInFlightMax: 1, appliedPerStepMax: 2 },
          rules,
          {
            snapshotEvery,
            chunkValues: 1,
          },
          undefined,
          slowdown,
        ),
      ),
      workload: clients(n, operations, 100),
      properties: raftGuarantees(),
      f,
      faults: { crashes: 4, partitions: 3, slowDisks: 1 },
      windowMs: 700,
      patienceMs: 4_000,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 300, chaosDelayMsMax: 60, syncMsMax: 40 },
    };
  },
});
