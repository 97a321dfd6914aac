import { type NodeId, perNode } from "../../../../model/index.ts";
import { type AnyProperty, type Inspection, property } from "../../../../tools/checkers/properties/property.ts";
import { type BlockVote, genesisQC, type QuorumCertificate } from "./blocks.ts";
import { type HotStuffMessage, isHotStuffMessage } from "./hotstuff-types.ts";
import {
  changedNodes,
  highQCOf,
  isVoteFor,
  liarsMax,
  numberOf,
  type Replica,
  replicaAt,
} from "./replica-view.properties.ts";

/*
 * Checks the steps that a replica at the port `log` must take. A liar that can prevent one of these steps can stall
 * every view. But a random liar succeeds only in some views, so the log still grows, and a liveness property alone
 * would not reveal the bug.
 */

interface Received {
  readonly from: NodeId;
  readonly m: HotStuffMessage<unknown>;
  readonly event: number;
}

/** The valid votes that a leader has for its latest block. */
interface Tally extends BlockVote {
  /** By voter, the event that delivered the vote. */
  readonly events: Map<NodeId, number>;
}

/**
 * Whether a correct replica could have built this certificate. A replica is allowed to refuse any other certificate.
 */
const isFlawless = (n: number, qc: QuorumCertificate): boolean => {
  if (qc.view === 0) return qc.block === genesisQC.block && qc.votes.length === 0 && Object.keys(qc).length === 3;
  const signers = new Set(qc.votes.filter((vote) => isVoteFor(n, qc, vote)).map(({ signer }) => signer));
  return signers.size === qc.votes.length && signers.size >= n - liarsMax(n);
};

/** What a replica should have done with a message that it has just handled, or null. */
const omissionOf = (
  n: number,
  { from, m }: Received,
  { tree }: Replica,
  look: Inspection,
  node: NodeId,
): string | null => {
  if (m.kind === "vote" || m.kind === "fetch" || m.kind === "branch" || !tree.has(m.qc.block)) return null;
  if (highQCOf(look, node).view < m.qc.view)
    return isFlawless(n, m.qc) ? `ignores a valid certificate of view ${m.qc.view}` : null;
  if (m.kind !== "proposal" || numberOf(look, node, "votedView") >= m.block.view) return null;
  const { view, parent } = m.block;
  const isDue = view === Math.max(1, numberOf(look, node, "view")) && from === view % n;
  const isSafe = parent === m.qc.block && m.qc.view < view && m.qc.view >= numberOf(look, node, "lockedView");
  return isDue && isSafe && isFlawless(n, m.qc) ? `does not vote for the safe block of its view ${view}` : null;
};

/** Counts the votes of one step. A new block, or a restart, begins a new tally. */
const tallied = (n: number, before: Tally | null, own: Replica["own"], received: readonly Received[]): Tally | null => {
  if (own === null) return null;
  if (before?.block !== own.block) return { view: own.view, block: own.block, events: new Map() };
  for (const { m, event } of received)
    if (m.kind === "vote" && isVoteFor(n, own, m.vote) && !before.events.has(m.vote.signer))
      before.events.set(m.vote.signer, event);
  return before;
};

/** HS9: liars cannot keep a correct replica from certifying a block, adopting a certificate or voting. */
export const noObstruction = (): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly inboxes: Received[][]; readonly tallies: (Tally | null)[] }>({
    id: "HS9",
    name: "No obstruction",
    kind: "safety",
    text: "Whatever liars have sent, a correct leader certifies its block once it has the votes of n − f replicas. A correct replica adopts a later certificate of a block that it knows, and votes for a safe block of its view.",
    port: "log.links",
    init: ({ nodes }) => ({ nodes, inboxes: perNode(nodes, () => []), tallies: perNode(nodes, () => null) }),
    on({ nodes, inboxes, tallies }, { kind, node, args: [from, m], event }) {
      if (kind === "crash") {
        inboxes[node] = [];
        tallies[node] = null;
      }
      if (kind === "indication" && nodes.includes(from as NodeId) && isHotStuffMessage(m))
        inboxes[node]!.push({ from: from as NodeId, m: m as HotStuffMessage<unknown>, event });
    },
    inspect({ nodes, inboxes, tallies }, look, report) {
      const n = nodes.length;
      for (const node of changedNodes(nodes, look)) {
        const replica = replicaAt(look, node);
        const received = inboxes[node]!.splice(0);
        if (replica === undefined) continue;
        for (const one of received) {
          const omission = omissionOf(n, one, replica, look, node);
          if (omission !== null) report.violated(`process ${node} ${omission}`, one.event, look.event);
        }
        const tally = tallied(n, tallies[node]!, replica.own, received);
        tallies[node] = tally;
        if (tally === null) continue;
        // The leader's own vote does not pass the links.
        if (numberOf(look, node, "votedView") === tally.view && !tally.events.has(node))
          tally.events.set(node, look.event);
        if (received.length === 0 || tally.events.size < n - liarsMax(n)) continue;
        report.premise();
        if (highQCOf(look, node).view < tally.view)
          report.violated(
            `process ${node} has the votes of ${tally.events.size} replicas for its block of view ${tally.view}, but no certificate`,
            ...tally.events.values(),
            look.event,
          );
      }
    },
  });
