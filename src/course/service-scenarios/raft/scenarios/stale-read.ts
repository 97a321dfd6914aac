import { linearizableRegister } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, type Script, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { operationTermination } from "../../../textbook/registers/properties.ts";
import { readCall, writeCall } from "../../../textbook/registers/register-workload.setup.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { processesOf, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";

/** The time of the first call, by which a leader is usually elected, and the time between two calls. */
const firstCallMs = 300;
const pauseMs = 40;
const delayMsMax = 16;

/** One client writes 1, 2, 3 … at the last server. Another one reads at the first. */
const writerAndReader = (n: number, operations: number): readonly Script[] => {
  const pauseBefore = (at: number): number => (at === 0 ? firstCallMs : pauseMs);
  const numbers = Array.from({ length: operations }, (_, at) => at);
  return [
    { node: 0, calls: numbers.map((at) => readCall(pauseBefore(at) + pauseMs / 2)), resumes: true },
    { node: n - 1, calls: numbers.map((at) => writeCall(`${at + 1}`, pauseBefore(at))), resumes: true },
  ];
};

export const raftStaleReadScenario: AnyScenario = scenario({
  id: "consensus/raft-stale-read",
  title: "Raft: a leader that is cut off must not answer reads",
  about:
    "The network separates the first server from the others. If it was the leader, the others elect a new one, but it still considers itself the leader. It may answer a read only after a majority has confirmed that it leads. Without that it returns values that were overwritten.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "synchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("servers", 5, 3, 9),
    operations: integer("operations of each client", 20, 1, 1_000),
    cutAtMs: integer("when the first server is cut off; 0: never", 600, 0, 60_000),
    cutMs: integer("for how long", 700, 1, 60_000),
    confirmsReads: toggle("a leader asks a majority before it answers a read", true),
  },
  setup: ({ n, operations, cutAtMs, cutMs, confirmsReads }, _model, rules: Partial<RaftChanges>, settings) => ({
    processes: processesOf(
      n,
      raftServer(
        { electionTimeoutMs: 120, heartbeatMs: 40, diskPatienceMs: 1_000 },
        // Turn the quorum check off. A leader that steps down when it lacks a majority would answer few reads after the
        // partition begins.
        { checksQuorum: () => false, ...(confirmsReads ? {} : { readsAskQuorum: () => false }), ...rules },
        { retryMs: 100 },
        undefined,
        slowdownOf(settings, delayMsMax),
      ),
    ),
    workload: () => writerAndReader(n, operations),
    properties: [operationTermination("NNAR1"), linearizableRegister("LIN")],
    plan:
      cutAtMs === 0
        ? []
        : [
            {
              kind: "partition",
              at: cutAtMs,
              until: cutAtMs + cutMs,
              form: "full",
              left: [0],
              right: Array.from({ length: n - 1 }, (_, node) => node + 1),
            },
          ],
    faults: { crashes: 0 },
    windowMs: 1_600,
    patienceMs: 6_000,
    dials: { loss: 0, duplication: 0, delayMsMin: 4, delayMsMax, syncMsMax: 4 },
  }),
  counterexamples: [
    {
      name: "unconfirmed-reads",
      change: "the leader answers reads without asking a majority",
      parameters: { confirmsReads: false },
      violates: "LIN",
    },
  ],
});
