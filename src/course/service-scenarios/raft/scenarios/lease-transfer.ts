import { type AnyScenario, type Draw, integer, type Script, scenario } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { slowdownOf, timeoutOf } from "../../../textbook/slow-network.setup.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, processesOf, raftGuarantees, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";

/** Now and then, an operator asks every process to transfer the leadership to a drawn process. */
const operators =
  (n: number, transfers: number) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      calls: Array.from({ length: transfers }, () => ({
        request: "transferLeadership",
        args: [draw.below("successor", n)],
        afterMs: draw.pause("operator's pause", 120),
      })),
      resumes: true,
    }));

const electionTimeoutMsDefault = 60;

export const raftLeaseTransferScenario: AnyScenario = scenario({
  id: "consensus/raft-lease-transfer",
  title: "Raft lease reads while the leadership is transferred",
  about:
    "After a leadership transfer another server may win an election within the lease of the old leader, so the old leader must stop answering reads alone. The lease counts from the request to the followers, not from their reply, and a reply to an earlier request does not extend it.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("servers", 3, 1, 9),
    operations: integer("operations of each process", 14, 1, 100),
    transfers: integer("wishes for another leader at each process", 4, 0, 100),
    electionTimeoutMs: integer(
      "shortest election timeout, and so the lease; the default follows the delays",
      electionTimeoutMsDefault,
      1,
      10_000,
    ),
  },
  setup: ({ n, operations, transfers, electionTimeoutMs }, _model, rules: Partial<RaftChanges>, settings) => {
    const slowdown = slowdownOf(settings, 5);
    return {
      processes: processesOf(
        n,
        raftServer(
          {
            electionTimeoutMs: timeoutOf(electionTimeoutMs, electionTimeoutMsDefault, slowdown),
            heartbeatMs: 15,
            diskPatienceMs: 400 * slowdown,
            lease: { partsPerMillion: 1_000 },
          },
          rules,
          { retryMs: 25 * slowdown, probeMs: 12 * slowdown },
          "bare",
        ),
      ),
      workload: (draw) => [...operators(n, transfers)(draw), ...clients(n, operations, 30, 0.3)(draw)],
      properties: raftGuarantees(),
      f: 0,
      faults: { crashes: 1, partitions: 4 },
      windowMs: 700,
      patienceMs: 5_000,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 600, chaosDelayMsMax: electionTimeoutMs, delayMsMax: 5, driftPartsPerMillion: 400 },
    };
  },
});
