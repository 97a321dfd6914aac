import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, hurried, processesOf, raftGuarantees, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";

export const raftDatagramsScenario: AnyScenario = scenario({
  id: "consensus/raft-datagrams",
  title: "Raft over datagrams: a leader that receives no replies",
  about:
    "There are no sessions: messages, snapshots among them, arrive late, twice and out of order. At the end one server may receive nothing while all others receive its messages. If it is the leader, it must notice and step down, because its followers have no reason to replace it.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("servers", 3, 1, 9),
    f: integer("servers that may stop for good, or stay deaf", 1, 0, 4),
    operations: integer("operations of each process", 6, 1, 100),
    snapshotEvery: integer("commands between two snapshots; 0: none", 2, 0, 1_000),
  },
  setup: ({ n, f, operations, snapshotEvery }, _model, rules: Partial<RaftChanges>, settings) => {
    const slowdown = slowdownOf(settings);
    return {
      processes: processesOf(
        n,
        raftServer(
          { ...hurried, entriesKept: 1 },
          rules,
          { snapshotEvery, chunkValues: 100, retryMs: 60 },
          "bare",
          slowdown,
        ),
      ),
      workload: clients(n, operations, 40, 0.75),
      properties: raftGuarantees(),
      f,
      faults: { crashes: 9, partitions: 3, deafens: true },
      windowMs: 300,
      patienceMs: 4_000,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 400, chaosDelayMsMax: 200, duplication: 0.2, syncMsMax: 20 },
    };
  },
});
