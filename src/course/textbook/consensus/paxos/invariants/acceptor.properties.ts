// An acceptor must keep every promise and vote that it has sent, even if its disk loses unsynced writes.

import { type NodeId, perNode } from "../../../../../model/index.ts";
import {
  type AnyProperty,
  type Inspection,
  property,
  type Report,
} from "../../../../../tools/checkers/properties/property.ts";
import { steppedOf } from "../../invariants/stepped.setup.ts";
import type { SlotVote } from "../../log/multi-paxos-types.ts";
import { type Ballot, noBallot } from "../ballot.ts";
import { deliveredIn, type PaxosView } from "./paxos-view.setup.ts";

interface Promises {
  /** The highest ballot that another process knows the acceptor to have promised. */
  announced: Ballot;
  /** The promise and the votes after the last step. `votes` is null after a crash, which may undo unsynced writes. */
  promised: Ballot;
  votes: readonly SlotVote<unknown>[] | null;
}

const checkAnnounced = ({ announced, promised }: Promises, node: NodeId, report: Report): void => {
  if (promised < announced) report.violated(`process ${node} has forgotten its promise for ballot ${announced}`);
};

const checkStep = (before: Promises, votes: readonly SlotVote<unknown>[], node: NodeId, report: Report): void => {
  if (before.votes === null || before.votes === votes) return;
  for (const { slot, ballot } of votes)
    if (ballot < before.promised && !before.votes.some((old) => old.slot === slot && old.ballot === ballot))
      report.violated(`process ${node} votes in ballot ${ballot}, although it has promised ballot ${before.promised}`);
};

/** An acceptor keeps its promises. */
export const promisesKept = (view: PaxosView): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly acceptors: Promises[] }>({
    id: "PromisesKept",
    kind: "safety",
    auxiliary: true,
    port: view.proposerPort,
    text: "An acceptor never votes below a ballot that it has promised, and remembers the promise after a crash.",
    init: ({ nodes }) => ({
      nodes,
      acceptors: perNode(nodes, () => ({ announced: noBallot, promised: noBallot, votes: null })),
    }),
    on({ acceptors }, event, report) {
      if (event.kind === "crash") acceptors[event.node]!.votes = null;
      const m = deliveredIn(view, event);
      if (m.kind !== "promise" && m.kind !== "accepted") return;
      const from = event.args[0] as NodeId;
      const acceptor = acceptors[from]!;
      acceptor.announced = Math.max(acceptor.announced, m.ballot);
      report.premise();
      checkAnnounced(acceptor, from, report);
    },
    inspect({ nodes, acceptors }, look, report) {
      for (const node of steppedOf(look, nodes)) {
        const acceptor = acceptors[node]!;
        const votes = view.votesOf(look, node);
        checkStep(acceptor, votes, node, report);
        acceptor.votes = votes;
        acceptor.promised = view.promisedOf(look, node);
        checkAnnounced(acceptor, node, report);
      }
    },
  });

/** `announced` has the highest announced ballot of each slot. */
const checkVotes = (view: PaxosView, look: Inspection, node: NodeId, announced: Ballot[], report: Report): void => {
  if (announced.length === 0) return;
  const compacted = view.compactedOf(look, node);
  const votes = view.votesOf(look, node);
  if (votes.some(({ slot }) => slot <= compacted))
    report.violated(`process ${node} keeps a vote for a committed slot, so its promises grow with its log`);
  for (let slot = compacted + 1; slot < announced.length; slot++) {
    const ballot = announced[slot]!;
    if (ballot === noBallot || votes.some((vote) => vote.slot === slot && vote.ballot >= ballot)) continue;
    report.violated(`process ${node} has lost its vote of ballot ${ballot} for slot ${slot}`);
  }
};

/** An acceptor keeps its votes. */
export const votesKept = (view: PaxosView): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly announced: Ballot[][]; voter: NodeId | null }>({
    id: "VotesKept",
    kind: "safety",
    auxiliary: true,
    port: view.learnerPort,
    text: "A vote that an acceptor has announced stays on its disk, until a later vote or the chosen value replaces it.",
    init: ({ nodes }) => ({ nodes, announced: perNode(nodes, () => []), voter: null }),
    on(s, event, report) {
      const m = deliveredIn(view, event);
      if (m.kind !== "accepted") return;
      report.premise();
      s.voter = event.args[0] as NodeId;
      const ballots = s.announced[s.voter]!;
      while (ballots.length <= m.slot) ballots.push(noBallot);
      ballots[m.slot] = Math.max(ballots[m.slot]!, m.ballot);
    },
    inspect(s, look, report) {
      for (const node of steppedOf(look, s.nodes)) checkVotes(view, look, node, s.announced[node]!, report);
      if (s.voter !== null) checkVotes(view, look, s.voter, s.announced[s.voter]!, report);
      s.voter = null;
    },
  });
