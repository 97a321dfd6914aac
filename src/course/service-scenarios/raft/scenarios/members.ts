import type { MembershipChange } from "../../../../service/consensus/raft/configuration.ts";
import { type AnyScenario, type Draw, integer, type Script, scenario } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import { indicationsAreCurrent, membershipInvariants } from "../invariants/membership.ts";
import { leaderAsWished, membersAsWished, nothingTakenInTransfer } from "../invariants/operator-requests.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, hurried, processesOf, raftGuarantees, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";
import { jointStateSearches } from "./state-searches.ts";

interface Cluster {
  readonly n: number;
  /** The initial number of voters. */
  readonly voters: number;
  readonly votersMin: number;
}

/**
 * An operator sends the same requests to every server now and then, and the leader carries them out. The last two
 * requests make every server a voter, and a drawn server the leader.
 */
export const operators =
  (cluster: Cluster, changes: number) =>
  (draw: Draw): readonly Script[] => {
    const { n } = cluster;
    const everybody = {
      request: "changeMembers",
      args: [{ voters: Array.from({ length: n }, (_, node) => node) }],
    };
    const successor = { request: "transferLeadership", args: [draw.below("successor", n)] };
    const wishes = [...wishesOf(draw, cluster, changes), everybody, successor];
    const pauses = wishes.map(() => 30 + draw.pause("operator's pause", 171));
    return Array.from({ length: n }, (_, node) => ({
      node,
      calls: wishes.map(({ request, args }, at) => ({ request, args, afterMs: pauses[at]! })),
      resumes: true,
    }));
  };

type Wish = { readonly request: string; readonly args: readonly unknown[] };

/**
 * Draws the operator's requests. Most of them differ from the membership that the earlier requests lead to, because a
 * request that changes nothing tests little.
 */
const wishesOf = (draw: Draw, { n, voters, votersMin }: Cluster, count: number): readonly Wish[] => {
  const nodes = Array.from({ length: n }, (_, node) => node);
  let voting = nodes.slice(0, voters);
  return Array.from({ length: count }, () => {
    if (draw.chance("transfer", 0.2)) return { request: "transferLeadership", args: [draw.pick("member", nodes)] };
    const others = nodes.filter((node) => !voting.includes(node));
    const joining = others.length > 0 ? draw.pick("joining", others) : draw.pick("member", nodes);
    const leaving = draw.pick("leaving", voting);
    const changes: readonly MembershipChange[] = [
      { voters: [joining] },
      ...(voting.length > votersMin || draw.chance("too few", 0.2) ? [{ removed: [leaving] }] : []),
      ...(joining === leaving ? [] : [{ voters: [joining], removed: [leaving] }]),
      ...(joining === leaving ? [] : [{ voters: [joining], learners: [leaving] }]),
    ];
    const change = draw.pick("change", changes);
    const gone = [...(change.removed ?? []), ...(change.learners ?? [])];
    const next = nodes.filter(
      (node) => !gone.includes(node) && (voting.includes(node) || change.voters?.includes(node)),
    );
    if (next.length >= votersMin) voting = next;
    return { request: "changeMembers", args: [change] };
  });
};

export const raftMembersScenario: AnyScenario = scenario({
  id: "consensus/raft-members",
  title: "Raft membership changes: joint consensus and learners",
  about:
    "Until the new voters take over, a majority of the old voters and a majority of the new ones must agree. New members start as learners. A leader can transfer its leadership on request. At least three servers vote, so that one may stop for good at any time.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("processes", 4, 1, 9),
    f: integer("servers that may stop for good", 1, 0, 4),
    voters: integer("voters at first", 3, 1, 9),
    operations: integer("operations of each process", 2, 1, 100),
    changes: integer("wishes of the operator", 2, 0, 100),
    snapshotEvery: integer("entries between two snapshots; 0: none", 1, 0, 1_000),
  },
  stateSearches: jointStateSearches,
  setup: ({ n, f, voters, operations, changes, snapshotEvery }, _model, rules: Partial<RaftChanges>, settings) => {
    const slowdown = slowdownOf(settings);
    const options = { ...hurried, voters: Array.from({ length: voters }, (_, node) => node), catchUpMs: 300 };
    const register = { snapshotEvery, snapshotsAnywhere: true, votersMin: 2 * f + 1 };
    const serversOf = (entriesKept: number) =>
      processesOf(n, raftServer({ ...options, entriesKept }, rules, register, undefined, slowdown));
    const cluster = { n, voters, votersMin: register.votersMin };
    return {
      processes: serversOf(0),
      workload: (draw) => [...operators(cluster, changes)(draw), ...clients(n, operations)(draw)],
      properties: [
        ...raftGuarantees(),
        ...membershipInvariants("log"),
        indicationsAreCurrent("log"),
        membersAsWished(),
        leaderAsWished(),
        nothingTakenInTransfer("log"),
      ],
      f,
      faults: { crashes: 2, partitions: 2 },
      windowMs: 450,
      patienceMs: 4_000,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 300, chaosDelayMsMax: 60, syncMsMax: 40 },
      // Configuration entries that a snapshot covers may or may not still be in the log. A restart must skip them.
      swarm: (draw) => ({ processes: serversOf(draw.pick("entries kept", [0, 3])) }),
    };
  },
});
