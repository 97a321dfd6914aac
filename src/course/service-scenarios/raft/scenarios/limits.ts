import { type AnyScenario, integer, scenario } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import { raftLimits } from "../invariants/limits.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, hurried, processesOf, raftGuarantees, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";

const largeBytes = 10;

/**
 * Every second value counts as large, so that the limits on entries and on bytes can each be reached without the other.
 */
const bytesOf = (value: string): number => (Number(value.at(-1)) % 2 === 0 ? largeBytes : 1);

/** Limits so low that a few clients reach each of them. */
const limits = {
  tailEntriesMax: 3,
  tailBytesMax: 2 * largeBytes,
  readsMax: 2,
  inflightMessagesMax: 2,
  inflightBytesMax: largeBytes + 2,
  bytesOf,
} as const;

export const raftLimitsScenario: AnyScenario = scenario({
  id: "consensus/raft-limits",
  title: "Raft under overload: full queues reject and recover",
  about:
    "Every queue of a server has a limit, here a few entries, reads, messages or bytes. Clients retry so often that each limit is reached. The server then rejects requests, and accepts them again once there is room.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("servers", 3, 1, 9),
    f: integer("servers that may stop for good", 1, 0, 4),
    operations: integer("operations of each process", 6, 1, 100),
  },
  setup: ({ n, f, operations }, _model, rules: Partial<RaftChanges>, settings) => {
    const slowdown = slowdownOf(settings, 3);
    return {
      processes: processesOf(
        n,
        raftServer(
          {
            ...hurried,
            ...limits,
            entriesPerMessageMax: 1,
            appliedBytesPerStepMax: 2,
            appliedBeforeStoreBytesMax: 1,
            entriesKept: 5,
            bytesKept: largeBytes,
            entriesKeptInTransfer: 1,
            chunksInFlightMax: 1,
          },
          rules,
          { retryMs: 30, snapshotEvery: 3, chunkValues: 2 },
          undefined,
          slowdown,
        ),
      ),
      workload: clients(n, operations, 30, 0.7),
      properties: [...raftGuarantees(), ...raftLimits("log", limits)],
      f,
      faults: { crashes: 2, partitions: 2, slowDisks: 1 },
      windowMs: 400,
      patienceMs: 4_000,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 300, chaosDelayMsMax: 60, delayMsMax: 3, syncMsMax: 20 },
    };
  },
});
