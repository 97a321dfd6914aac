import type { Configuration, MembershipChange } from "../../../../service/consensus/raft/configuration.ts";
import { figure2Rules } from "../../../../service/consensus/raft/raft-rules.ts";
import { type AnyScenario, type Draw, integer, type Script, scenario } from "../../../../tools/simulator/index.ts";
import { raftLabels } from "../../../textbook/consensus/raft/labels.setup.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import { indicationsAreCurrent, membershipInvariants } from "../invariants/membership.ts";
import type { RaftChanges } from "../known-bugs.ts";
import { clients, processesOf, raftSafety, raftServer } from "./cluster.ts";
import { serverViews } from "./raft.views.ts";
import { oneAtATimeStateSearches } from "./state-searches.ts";

const isIn = (list: readonly number[], node: number): boolean => list.includes(node);

/** How many processes vote in one configuration and not in the other. */
const voterChanges = (before: Configuration, after: Configuration): number =>
  [...before.voters, ...after.voters].filter((node) => isIn(before.voters, node) !== isIn(after.voters, node)).length;

/** Now and then, an operator asks every process to add or remove a drawn server. */
const operators =
  (n: number, changes: number) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      calls: Array.from({ length: changes }, () => {
        const member = draw.below("member", n);
        const change: MembershipChange = draw.chance("adds", 0.5) ? { voters: [member] } : { removed: [member] };
        return { request: "changeMembers", args: [change], afterMs: draw.pause("operator's pause", 60) };
      }),
      resumes: true,
    }));

export const raftOneAtATimeScenario: AnyScenario = scenario({
  id: "consensus/raft-one-at-a-time",
  title: "Raft membership changes: one server at a time",
  about:
    "If two sets of servers differ in one server, any two majorities of them intersect. So one server may be added or removed without joint consensus. Before it starts a change, a new leader must commit an entry of its own term, because it cannot know how the previous change ended.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: raftLabels,
  views: serverViews,
  parameters: {
    n: integer("processes", 5, 1, 9),
    voters: integer("voters at first", 4, 1, 9),
    operations: integer("operations of each process", 2, 1, 1_000),
    changes: integer("wishes at each process", 6, 0, 100),
    electionTimeoutMs: integer("shortest election timeout", 12, 1, 10_000),
    heartbeatMs: integer("time between two heartbeats", 30, 1, 10_000),
  },
  stateSearches: oneAtATimeStateSearches,
  setup: (values, _model, rules: Partial<RaftChanges>, settings) => {
    const slowdown = slowdownOf(settings, 2);
    const { n, voters, operations, changes, electionTimeoutMs, heartbeatMs } = values;
    const options = {
      electionTimeoutMs,
      heartbeatMs,
      voters: Array.from({ length: voters }, (_, node) => node),
      catchUpMs: 100,
      entriesKept: 0,
    };
    const changed = {
      ...figure2Rules,
      goesJoint: (before: Configuration, after: Configuration) => voterChanges(before, after) > 1,
      ...rules,
    };
    const serversOf = (snapshotEvery: number) =>
      processesOf(
        n,
        raftServer(
          options,
          changed,
          { retryMs: 10, votersMin: 3, snapshotEvery, snapshotsAnywhere: true },
          "bare",
          slowdown,
        ),
      );
    return {
      processes: serversOf(0),
      workload: (draw) => [...operators(n, changes)(draw), ...clients(n, operations, 60)(draw)],
      properties: [...raftSafety(), ...membershipInvariants("log"), indicationsAreCurrent("log")],
      f: 1,
      faults: { crashes: 6, partitions: 4, slowDisks: 2 },
      windowMs: 400 * slowdown,
      patienceMs: 1,
      dials: { delayMsMin: 0.5, delayMsMax: 2, syncMsMax: 5 },
      // With snapshots, a server that fell behind may receive one while its own log has changes that were never
      // committed.
      swarm: (draw) => ({ processes: serversOf(draw.pick("entries between two snapshots", [0, 1, 3])) }),
    };
  },
});
