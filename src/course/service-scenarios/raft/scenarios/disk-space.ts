import { type AnyScenario, type Draw, integer, type Script, scenario } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import { spaceIsTrue } from "../invariants/disk-space.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, hurried, processesOf, raftGuarantees, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";

/**
 * Scripts in which each host reports whether its disk has space. For a moment all disks may be full, and then all but
 * `full` of them are freed for good. The disks that stay full are drawn, so in some runs the leader's disk is among
 * them.
 */
const disks =
  (n: number, full: number) =>
  (draw: Draw): readonly Script[] => {
    const first = draw.below("first full disk", n);
    const stayFull = Array.from({ length: full }, (_, at) => (first + at) % n);
    return Array.from({ length: n }, (_, node) => {
      const call = (hasSpace: boolean) => ({
        request: "diskSpace",
        args: [hasSpace],
        afterMs: draw.between("time until the disk changes", 30, 250),
      });
      return {
        node,
        calls: stayFull.includes(node) ? [call(false)] : [call(draw.chance("has space", 0.7)), call(true)],
        resumes: true,
      };
    });
  };

export const raftDiskSpaceScenario: AnyScenario = scenario({
  id: "consensus/raft-disk-space",
  title: "Raft with full disks: hand over to a server with space",
  about:
    "A leader without disk space cannot write, so it transfers its leadership to a voter that has space. If all disks are full, the leader stays. Servers without space let others start an election first.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("servers", 3, 1, 9),
    f: integer("servers that may stop for good", 1, 0, 4),
    full: integer("servers whose disk stays full", 1, 0, 4),
    operations: integer("operations of each process", 4, 1, 100),
  },
  setup: ({ n, f, full, operations }, _model, rules: Partial<RaftChanges>, settings) => {
    const slowdown = slowdownOf(settings);
    return {
      processes: processesOf(n, raftServer(hurried, rules, {}, undefined, slowdown)),
      workload: (draw) => [...disks(n, full)(draw), ...clients(n, operations, 150, 0.8)(draw)],
      properties: [...raftGuarantees(), spaceIsTrue("log")],
      f,
      faults: { crashes: 1, partitions: 1 },
      windowMs: 400,
      patienceMs: 4_000,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 300, chaosDelayMsMax: 60, syncMsMax: 40 },
    };
  },
});
