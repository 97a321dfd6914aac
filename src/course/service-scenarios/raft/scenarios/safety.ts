import { figure2Rules } from "../../../../service/consensus/raft/raft-rules.ts";
import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, processesOf, raftSafety, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";
import { raftStateSearches } from "./state-searches.ts";

export const raftSafetyScenario: AnyScenario = scenario({
  id: "consensus/raft-safety",
  title: "Raft without timing: committed entries are never lost",
  about:
    "Election timeouts are as short as message delays, and there are no sessions. So leaders change all the time, and their messages arrive late, twice and out of order. Committed entries stay, and reads are never stale.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("servers", 3, 1, 9),
    f: integer("servers that may stop for good", 1, 0, 4),
    operations: integer("operations of each process", 12, 1, 1_000),
    electionTimeoutMs: integer("shortest election timeout", 12, 1, 10_000),
    heartbeatMs: integer("time between two heartbeats", 100, 1, 10_000),
    entriesPerMessage: integer("the most entries in one message", 2, 1, 10_000),
  },
  stateSearches: raftStateSearches,
  setup: (values, _model, rules: Partial<RaftChanges>, settings) => {
    const slowdown = slowdownOf(settings, 2);
    const { n, f, operations, electionTimeoutMs, heartbeatMs, entriesPerMessage } = values;
    const serverOf = (probeMs: number) =>
      raftServer(
        {
          electionTimeoutMs,
          heartbeatMs,
          entriesPerMessageMax: entriesPerMessage,
          bytesOf: (value) => value.length,
          bytesPerMessageMax: 6,
        },
        { ...figure2Rules, ...rules },
        { retryMs: 15, probeMs },
        "bare",
        slowdown,
      );
    return {
      processes: processesOf(n, serverOf(0)),
      workload: clients(n, operations, 20),
      properties: raftSafety(),
      f,
      faults: { crashes: 8, partitions: 4, slowDisks: 3 },
      windowMs: 500 * slowdown,
      patienceMs: 1,
      dials: { delayMsMin: 0.5, delayMsMax: 2, syncMsMax: 5 },
      swarm: (draw) => ({ processes: processesOf(n, serverOf(draw.pick("time between two probing reads", [0, 10]))) }),
    };
  },
});
