// Why no two values are chosen: a ballot has one value, which is safe at that ballot (`SafeAt` in Lamport's TLA+ proof).

import { describe, type EventId, equal, type NodeId, perNode } from "../../../../../model/index.ts";
import {
  type AnyProperty,
  type Inspection,
  property,
  type Report,
} from "../../../../../tools/checkers/properties/property.ts";
import { steppedOf } from "../../invariants/stepped.setup.ts";
import type { SlotVote } from "../../log/multi-paxos-types.ts";
import type { Ballot } from "../ballot.ts";
import { deliveredIn, type PaxosView, sentIn } from "./paxos-view.setup.ts";
import { emptyVoteHistory, recordVotes, type VoteHistory } from "./vote-history.setup.ts";

const textOf = (command: unknown): string => (command === null ? "a no-op" : describe(command, 60));

/** The proposer of a ballot, and what it has proposed for each slot. */
interface Owner {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly event: EventId;
  readonly commands: Map<number, unknown>;
  /** Whether an acceptor has answered. Until then, a crash of the proposer may undo the whole ballot. */
  isAnswered: boolean;
}

/** A ballot is used once. */
export const oneValuePerBallot = (view: PaxosView): AnyProperty =>
  property<Map<Ballot, Owner>>({
    id: "OneValuePerBallot",
    kind: "safety",
    auxiliary: true,
    port: view.proposerPort,
    text: "A ballot belongs to one proposer, which proposes one value for a slot and does not reuse it after a crash.",
    init: () => new Map(),
    on(owners, event, report) {
      const answer = deliveredIn(view, event);
      const answered = answer.kind === "promise" ? owners.get(answer.ballot) : undefined;
      if (answered !== undefined) answered.isAnswered = true;
      const m = sentIn(view, event);
      if (m.kind !== "prepare" && m.kind !== "accept") return;
      report.premise();
      const { node, incarnation } = event;
      let owner = owners.get(m.ballot);
      if (owner?.node !== node || owner.incarnation !== incarnation) {
        if (owner !== undefined && (owner.node !== node || owner.isAnswered)) {
          const earlier = owner.node === node ? "it used before its crash" : `process ${owner.node} has used`;
          report.violated(`process ${node} uses ballot ${m.ballot}, which ${earlier}`, owner.event, event.event);
        }
        owner = { node, incarnation, event: event.event, commands: new Map(), isAnswered: false };
        owners.set(m.ballot, owner);
      }
      if (m.kind !== "accept") return;
      const { ballot, slot, command } = m;
      if (!owner.commands.has(slot)) owner.commands.set(slot, command);
      else if (!equal(owner.commands.get(slot), command))
        report.violated(
          `process ${node} proposes ${textOf(owner.commands.get(slot))} and ${textOf(command)} for slot ${slot} in ballot ${ballot}`,
        );
    },
  });

interface Proposal extends SlotVote<unknown> {
  readonly node: NodeId;
}

/** Why a proposal is not safe, or null: a lower ballot must be unable to choose another value, now and later. */
const dangerOf = (view: PaxosView, history: VoteHistory, look: Inspection, proposal: Proposal): string | null => {
  const { nodes, tallies } = history;
  const mayChoose = (ballot: Ballot, voters: readonly NodeId[]): boolean =>
    view.quorums.isWrite(
      nodes.filter((node) => voters.includes(node) || view.promisedOf(look, node) <= ballot),
      nodes,
    );
  if (mayChoose(proposal.ballot - 1, [])) return "a quorum may still vote in lower ballots";
  const rival = tallies
    .get(proposal.slot)
    ?.find(
      ({ ballot, command, voters }) =>
        ballot < proposal.ballot && !equal(command, proposal.command) && mayChoose(ballot, voters),
    );
  return rival === undefined ? null : `ballot ${rival.ballot} has chosen ${textOf(rival.command)}, or may still do so`;
};

/** A proposal cannot contradict a lower ballot. */
export const proposalsAreSafe = (view: PaxosView): AnyProperty =>
  property<{ readonly history: VoteHistory; unchecked: Proposal[] }>({
    id: "ProposalsAreSafe",
    kind: "safety",
    auxiliary: true,
    port: view.proposerPort,
    text: "A value is proposed only if no lower ballot has chosen another value for that slot, or can still choose one.",
    init: ({ nodes }) => ({ history: emptyVoteHistory(nodes), unchecked: [] }),
    on(s, event) {
      if (event.kind === "crash") {
        s.history.crashed.push(event.node);
        s.unchecked = [];
      }
      const m = sentIn(view, event);
      if (m.kind !== "accept" || s.unchecked.some(({ slot }) => slot === m.slot)) return;
      s.unchecked.push({ node: event.node, ballot: m.ballot, slot: m.slot, command: m.command });
    },
    inspect({ history, unchecked }, look, report) {
      recordVotes(view, history, look);
      while (unchecked.length > 0) {
        const proposal = unchecked.shift()!;
        const { node, ballot, slot, command } = proposal;
        const danger = dangerOf(view, history, look, proposal);
        report.premise();
        if (danger !== null)
          report.violated(
            `process ${node} proposes ${textOf(command)} for slot ${slot} in ballot ${ballot}, but ${danger}`,
          );
      }
    },
  });

interface Learned {
  readonly history: VoteHistory;
  /** By process: all slots up to this one are checked. */
  readonly checked: number[];
}

const checkLearned = (view: PaxosView, s: Learned, look: Inspection, node: NodeId, report: Report): void => {
  const { nodes, tallies } = s.history;
  for (const { slot, command } of view.chosenOf(look, node, s.checked[node]!)) {
    if (slot === s.checked[node]! + 1) {
      s.checked[node] = slot;
      report.premise();
    }
    if (!tallies.get(slot)?.some((one) => view.quorums.isWrite(one.voters, nodes) && equal(one.command, command)))
      report.violated(
        `process ${node} takes ${textOf(command)} for chosen in slot ${slot}, but no quorum has voted for it in one ballot`,
      );
  }
};

/** Only chosen values are learned. */
export const chosenByQuorum = (view: PaxosView): AnyProperty =>
  property<Learned>({
    id: "ChosenByQuorum",
    kind: "safety",
    auxiliary: true,
    text: "A process regards a value as chosen only if a quorum has voted for it in one ballot.",
    init: ({ nodes }) => ({ history: emptyVoteHistory(nodes), checked: perNode(nodes, () => 0) }),
    on({ history, checked }, { kind, node }) {
      if (kind !== "crash") return;
      history.crashed.push(node);
      checked[node] = 0;
    },
    inspect(s, look, report) {
      recordVotes(view, s.history, look);
      for (const node of steppedOf(look, s.history.nodes)) checkLearned(view, s, look, node, report);
    },
  });
