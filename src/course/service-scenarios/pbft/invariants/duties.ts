import type { NodeId, Signed } from "../../../../model/index.ts";
import { isReplicaMessage, type ReplicaMessage } from "../../../../service/consensus/pbft/messages.ts";
import type { PbftState, Slot } from "../../../../service/consensus/pbft/state.ts";
import { type AnyProperty, type Inspection, property } from "../../../../tools/checkers/properties/property.ts";
import { verifySymbolically } from "../../../../tools/simulator/faults/adversary.ts";
import { forChanged, type Group, linksPath, replicaAt, type Vote, votesIn } from "./group.ts";

/*
 * Checks that a replica takes the steps that the protocol requires. A traitor that can prevent one of these steps can
 * stall every view. But a random traitor succeeds only sometimes, so requests still complete, and the termination
 * property alone would not reveal the bug.
 */

interface Received {
  readonly from: NodeId;
  readonly m: ReplicaMessage<unknown>;
  readonly event: number;
}

/** By the key of a prepare or commit, the correct replicas from which it arrived in time. */
type Tally = Map<string, readonly NodeId[]>;

/** The step that a replica failed to take on a message from a correct replica, or null. */
const omissionOf = (s: PbftState, { from, m }: Received): string | null => {
  const isOwn = (signed: Signed<unknown>): boolean => signed.signer === from && verifySymbolically(signed);
  if (m.kind === "new-view" && isOwn(m.newView)) {
    const { view } = m.newView.body;
    return s.view > view || (s.view === view && s.isInView) ? null : `does not enter view ${view}`;
  }
  if (m.kind === "view-change" && isOwn(m.change) && m.change.body.view >= s.view) {
    const { view } = m.change.body;
    const isCounted = s.viewChanges.some(({ signer, body }) => signer === from && body.view >= view);
    return isCounted ? null : `does not count a view change for view ${view}`;
  }
  if (m.kind !== "pre-prepare" || !isOwn(m.order) || !s.isInView || m.order.body.view !== s.view) return null;
  const { sequence, digest } = m.order.body;
  const slot = s.slots.get(sequence);
  const isAdopted = slot === undefined || (slot.order?.body.digest === digest && slot.batches.has(digest));
  return isAdopted ? null : `does not adopt the order for sequence number ${sequence}`;
};

/**
 * The phase that a slot has failed to complete although it has enough votes, or null. `others` is the number of
 * matching votes from other correct replicas, including `vote`.
 */
const stalledPhaseOf = (
  group: Group,
  s: PbftState,
  slot: Slot,
  node: NodeId,
  vote: Vote,
  others: number,
): string | null => {
  if (!s.isInView || slot.order?.body.digest !== vote.digest) return null;
  if (vote.phase === "prepare") {
    // The primary's order counts in place of its prepare.
    const own = slot.prepares.some(({ signer }) => signer === node) ? 1 : 0;
    return slot.isAccepted && !slot.isPrepared && 1 + own + others >= group.quorum ? "prepare" : null;
  }
  const own = slot.commits.some(({ from }) => from === node) ? 1 : 0;
  return slot.isPrepared && slot.sequence === s.executed + 1 && own + others >= group.quorum ? "execute" : null;
};

/**
 * Counts a prepare or commit of a correct replica. Describes the step that the receiver has failed to take in response,
 * or returns null.
 */
const countVote = (group: Group, tally: Tally, s: PbftState, node: NodeId, { from, m }: Received): string | null => {
  const [key, vote] = (m.kind === "prepare" || m.kind === "commit" ? votesIn(m, from)[0] : undefined) ?? [];
  const slot = vote?.view === s.view ? s.slots.get(vote.sequence) : undefined;
  const before = tally.get(key!) ?? [];
  if (slot === undefined || before.includes(from)) return null;
  tally.set(key!, [...before, from]);
  const phase = stalledPhaseOf(group, s, slot, node, vote!, before.length + 1);
  return phase && `does not ${phase} sequence number ${slot.sequence}, although it has a quorum`;
};

const isCorrect = (group: Group, look: Inspection, node: NodeId): boolean => replicaAt(group, look, node) !== undefined;

/** Liars cannot keep a replica from acting on the messages of correct replicas. Liveness depends on this. */
export const noObstruction = (group: Group): AnyProperty =>
  property<{ readonly inboxes: Received[][]; readonly tallies: Tally[] }>({
    id: "PBFT14",
    name: "No obstruction",
    kind: "safety",
    text: "Whatever liars have sent, a correct replica accepts the timely orders, view changes and new views of correct replicas. With the votes of a quorum of them, it prepares or executes the batch.",
    port: linksPath,
    init: ({ nodes }) => ({ inboxes: nodes.map(() => []), tallies: nodes.map(() => new Map()) }),
    on({ inboxes, tallies }, { kind, node, args: [from, m], event }) {
      if (kind === "crash") {
        inboxes[node] = [];
        tallies[node] = new Map();
      }
      if (kind === "indication" && node !== group.liar && from !== node && isReplicaMessage(m))
        inboxes[node]!.push({ from: from as NodeId, m: m as ReplicaMessage<unknown>, event });
    },
    inspect: ({ inboxes, tallies }, look, report) =>
      forChanged(group, look, (s, node) => {
        for (const one of inboxes[node]!.splice(0)) {
          if (!isCorrect(group, look, one.from)) continue;
          report.premise();
          const omission = omissionOf(s, one) ?? countVote(group, tallies[node]!, s, node, one);
          if (omission !== null)
            report.violated(
              `process ${node} receives a ${one.m.kind} of process ${one.from}, but ${omission}`,
              one.event,
              look.event,
            );
        }
      }),
  });
