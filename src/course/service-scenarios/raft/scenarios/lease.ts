import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { slowdownOf, timeoutOf } from "../../../textbook/slow-network.setup.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, processesOf, raftGuarantees, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";

const electionTimeoutMsDefault = 200;

export const raftLeaseScenario: AnyScenario = scenario({
  id: "consensus/raft-lease",
  title: "Raft lease reads: a leader that answers without asking",
  about:
    "Followers that have heard from the leader vote for no other candidate for one election timeout. For that long the leader may answer reads alone. This needs clocks that never step and whose rates differ by less than a stated bound. A follower must keep this promise when its connection to the leader ends, and after a crash.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("servers", 3, 1, 9),
    operations: integer("operations of each process", 14, 1, 100),
    electionTimeoutMs: integer(
      "shortest election timeout, and so the lease; the default follows the delays",
      electionTimeoutMsDefault,
      1,
      10_000,
    ),
    partsPerMillion: integer("how far the rates of two clocks may differ", 1_000, 0, 1_000_000),
  },
  setup: ({ n, operations, electionTimeoutMs, partsPerMillion }, _model, rules: Partial<RaftChanges>, settings) => {
    const slowdown = slowdownOf(settings, 5);
    return {
      processes: processesOf(
        n,
        raftServer(
          {
            electionTimeoutMs: timeoutOf(electionTimeoutMs, electionTimeoutMsDefault, slowdown),
            heartbeatMs: 40,
            diskPatienceMs: 400 * slowdown,
            lease: { partsPerMillion },
          },
          rules,
          { retryMs: 30 * slowdown, probeMs: 40 * slowdown },
          { resendMs: 10 * slowdown, attemptsMax: 2 },
        ),
      ),
      workload: clients(n, operations, 50, 0.3),
      properties: raftGuarantees(),
      f: 0,
      faults: { crashes: 4, partitions: 4, clockSteps: 6, clockStepMsMax: 800 },
      windowMs: 900,
      patienceMs: 5_000,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 100, chaosDelayMsMax: 20, delayMsMax: 5, driftPartsPerMillion: 400 },
    };
  },
  counterexamples: [
    {
      name: "early-election",
      change: "a follower starts an election when its connection to the leader ends, though it still grants a lease",
      rules: { mayHasten: () => true },
      violates: "ReadsAreFresh",
    },
  ],
});
