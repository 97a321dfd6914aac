import { type NodeId, perNode } from "../../../../model/index.ts";
import {
  type AnyProperty,
  type Inspection,
  type PropertyEvent,
  property,
} from "../../../../tools/checkers/properties/property.ts";
import { timeoutsGrow } from "../backoff.properties.ts";
import { simulatedDigest } from "../simulated-digest.ts";
import { bindingVotes, type Cast, recordVotes, type VoteLedger } from "../vote-ledger.properties.ts";
import { type BlockVote, genesisQC, type QuorumCertificate } from "./blocks.ts";
import { type HotStuffMessage, isHotStuffMessage } from "./hotstuff-types.ts";
import type { PacemakerSpec, ViewWish } from "./pacemaker.ts";
import {
  changedNodes,
  highQCOf,
  isVoteFor,
  liarsMax,
  numberOf,
  type Replica,
  replicaAt,
  votesIn,
} from "./replica-view.properties.ts";

/*
 * The rules from which the paper derives safety, as invariants of the replicas at the port `log`. These invariants have
 * their own code to check certificates. If they called the protocol's checks, they would share the protocol's bugs.
 */

/** Whether a certificate has the votes of n − f distinct replicas. A repeated vote is allowed, but counts only once. */
const isValid = (n: number, qc: QuorumCertificate): boolean => {
  if (qc.view === 0) return qc.block === genesisQC.block;
  const signers = new Set(qc.votes.filter((vote) => isVoteFor(n, qc, vote)).map(({ signer }) => signer));
  return signers.size >= n - liarsMax(n);
};

/** Why a certificate is not valid. */
const flawOf = (n: number, qc: QuorumCertificate): string => {
  if (qc.view === 0) return "its block is not the genesis block";
  const valid = qc.votes.filter((vote) => isVoteFor(n, qc, vote));
  const signers = new Set(valid.map(({ signer }) => signer)).size;
  const repeated = valid.length > signers ? `, ${valid.length - signers} repeating a signer` : "";
  const wrong =
    qc.votes.length > valid.length ? `, ${qc.votes.length - valid.length} forged or for another block or view` : "";
  return `it needs the votes of ${n - liarsMax(n)} replicas, and has ${qc.votes.length} votes${repeated}${wrong}`;
};

/** The message in an event of the links, if it has a certificate. */
const certifiedIn = ({
  args: [, m],
}: PropertyEvent): Exclude<HotStuffMessage<unknown>, { kind: "vote" }> | undefined =>
  isHotStuffMessage(m) && "qc" in (m as object)
    ? (m as Exclude<HotStuffMessage<unknown>, { kind: "vote" }>)
    : undefined;

/** HS4: correct replicas keep and send only valid certificates. */
export const validCertificates = (): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly checked: (QuorumCertificate | null)[] }>({
    id: "HS4",
    name: "Valid certificates",
    kind: "safety",
    text: "Every certificate that a correct replica keeps or sends has the votes of n − f replicas for its block.",
    port: "log.links",
    init: ({ nodes }) => ({ nodes, checked: perNode(nodes, () => null) }),
    on({ nodes, checked }, event, report) {
      const qc = event.kind === "request" ? certifiedIn(event)?.qc : undefined;
      if (qc !== undefined && qc !== checked[event.node] && !isValid(nodes.length, qc))
        report.violated(
          `process ${event.node} sends an invalid certificate of view ${qc.view}: ${flawOf(nodes.length, qc)}`,
          event.event,
        );
    },
    inspect({ nodes, checked }, look, report) {
      for (const node of changedNodes(nodes, look)) {
        const qc = highQCOf(look, node);
        if (qc === checked[node]) continue;
        checked[node] = qc;
        if (qc.view > 0) report.premise();
        if (!isValid(nodes.length, qc))
          report.violated(
            `process ${node} keeps an invalid certificate of view ${qc.view}: ${flawOf(nodes.length, qc)}`,
            look.event,
          );
      }
    },
  });

/** The promises that a replica has made by voting. */
interface Promises {
  readonly last: Cast<BlockVote> | null;
  readonly parentView: number;
  readonly lockedView: number;
}

const noPromises: Promises = { last: null, parentView: 0, lockedView: 0 };

/** A vote locks the grandparent of its block. */
const withVote = (before: Promises, cast: Cast<BlockVote>, { tree }: Replica): Promises => {
  const parent = tree.get(tree.get(cast.vote.block)?.parent ?? "");
  return {
    last: cast.vote.view > (before.last?.vote.view ?? 0) ? cast : before.last,
    parentView: Math.max(before.parentView, parent?.view ?? 0),
    lockedView: Math.max(before.lockedView, tree.get(parent?.parent ?? "")?.view ?? 0),
  };
};

const flawOfVote = (vote: BlockVote, before: Promises, { tree }: Replica, isProposed: boolean): string | null => {
  const block = tree.get(vote.block);
  const parent = tree.get(block?.parent ?? "");
  if (block?.view !== vote.view || parent === undefined) return "although it has no such block";
  if (!isProposed || parent.view >= block.view) return "which its leader did not propose on a certified, older parent";
  if (vote.view < (before.last?.vote.view ?? 0)) return `after one of view ${before.last!.vote.view}`;
  return parent.view < before.lockedView
    ? `which conflicts with its lock on the block of view ${before.lockedView}`
    : null;
};

const forgottenOf = ({ last, parentView, lockedView }: Promises, look: Inspection, node: NodeId): string | null => {
  if (last === null) return null;
  if (numberOf(look, node, "votedView") < last.vote.view) return "its vote";
  if (numberOf(look, node, "lockedView") < lockedView) return "its lock";
  return highQCOf(look, node).view < parentView ? "the certificate of the parent" : null;
};

interface Voter {
  promises: Promises;
  /**
   * The replica's votes that have become binding since its last step. `isNew` says whether it sent the vote in this
   * step.
   */
  fresh: { readonly cast: Cast<BlockVote>; readonly isNew: boolean }[];
  /** The blocks that it knows from a proper proposal. */
  readonly proposed: Set<string>;
}

/** HS5: correct replicas follow the voting rule, even across restarts. */
export const votingRule = (): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly ledger: VoteLedger<BlockVote>; readonly voters: Voter[] }>({
    id: "HS5",
    name: "Voting rule",
    kind: "safety",
    text: "A correct replica votes in ascending views, and only for a leader's block whose parent is certified and not older than its lock. It remembers its votes, their blocks and its lock, even if it restarts.",
    port: "log.links",
    init: ({ nodes }) => ({
      nodes,
      ledger: new Map(),
      voters: perNode(nodes, () => ({ promises: noPromises, fresh: [], proposed: new Set() })),
    }),
    on({ nodes, ledger, voters }, event) {
      const { kind, node, args } = event;
      for (const cast of recordVotes(ledger, event, votesIn))
        voters[cast.node]!.fresh.push({ cast, isNew: kind === "request" });
      const fresh = kind === "crash" ? bindingVotes(ledger, node).map((cast) => ({ cast, isNew: false })) : null;
      if (fresh !== null) Object.assign(voters[node]!, { promises: noPromises, fresh });
      const m = (args[1] as { kind?: unknown } | undefined)?.kind === "proposal" ? certifiedIn(event) : undefined;
      if (m?.kind !== "proposal" || m.block.view % nodes.length !== (kind === "request" ? node : args[0])) return;
      if (m.block.parent === m.qc.block && isValid(nodes.length, m.qc))
        voters[node]!.proposed.add(simulatedDigest(m.block));
    },
    inspect({ nodes, voters }, look, report) {
      for (const node of changedNodes(nodes, look)) {
        const voter = voters[node]!;
        const replica = replicaAt(look, node);
        if (replica === undefined) continue;
        for (const { cast, isNew } of voter.fresh.splice(0)) {
          const { vote, event } = cast;
          report.premise();
          const flaw = flawOfVote(vote, isNew ? voter.promises : noPromises, replica, voter.proposed.has(vote.block));
          if (flaw !== null)
            report.violated(`process ${node} supports a block of view ${vote.view}, ${flaw}`, event, look.event);
          voter.promises = withVote(voter.promises, cast, replica);
        }
        const forgotten = forgottenOf(voter.promises, look, node);
        const { last } = voter.promises;
        if (forgotten !== null)
          report.violated(
            `process ${node} voted in view ${last!.vote.view}, and does not remember ${forgotten}`,
            last!.event,
            look.event,
          );
      }
    },
  });

/** Whether `length` blocks of consecutive views begin at `view`, and end in `tip`. */
const isChain = (tree: Replica["tree"], tip: string, view: number, length: number): boolean => {
  const block = tree.get(tip);
  return block?.view === view + length - 1 && (length === 1 || isChain(tree, block.parent, view, length - 1));
};

/** HS6: the commit rule. The variant with two phases commits with a chain of `length` 2. */
export const commitRule = (length: number): AnyProperty =>
  property<{
    readonly nodes: readonly NodeId[];
    readonly certified: Map<number, string>;
    readonly committed: number[];
  }>({
    id: "HS6",
    name: "Commit rule",
    kind: "safety",
    text: "A correct replica commits a block only if the blocks of the next two views extend it, and the last one is certified.",
    port: "log.links",
    init: ({ nodes }) => ({ nodes, certified: new Map(), committed: perNode(nodes, () => 0) }),
    on({ nodes, certified }, event) {
      const qc = certifiedIn(event)?.qc;
      if (qc !== undefined && !certified.has(qc.view) && isValid(nodes.length, qc)) certified.set(qc.view, qc.block);
    },
    inspect({ nodes, certified, committed }, look, report) {
      for (const node of changedNodes(nodes, look)) {
        const replica = replicaAt(look, node);
        const view = replica?.committedView ?? 0;
        if (view === committed[node]) continue;
        committed[node] = view;
        if (replica === undefined || view === 0) continue;
        report.premise();
        if (!isChain(replica.tree, certified.get(view + length - 1) ?? "", view, length))
          report.violated(
            `process ${node} commits the block of view ${view} without a certified chain of ${length} consecutive views`,
            look.event,
          );
      }
    },
  });

/**
 * HS7: liars cannot force a view change. Otherwise they could end every view, or lure a replica far ahead of the
 * others, and so break liveness.
 */
export const noForcedView = (): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly views: number[]; readonly wishes: number[] }>({
    id: "HS7",
    name: "No forced view change",
    kind: "safety",
    text: "A correct replica enters a view only with a certificate of the view before, or if f + 1 correct replicas ask for that view. It never asks for a view more than one beyond the highest view of a correct replica.",
    port: "log.pacemaker.links",
    init: ({ nodes }) => ({ nodes, views: perNode(nodes, () => 1), wishes: perNode(nodes, () => 0) }),
    on({ wishes }, { kind, node, args }) {
      if (kind === "request") wishes[node] = Math.max(wishes[node]!, (args[1] as ViewWish).view);
    },
    inspect({ nodes, views, wishes }, look, report) {
      const enough = nodes.length - 2 * liarsMax(nodes.length);
      for (const node of changedNodes(nodes, look)) {
        const view = numberOf(look, node, "view");
        if (view > views[node]!) {
          views[node] = view;
          report.premise();
          if (highQCOf(look, node).view < view - 1 && wishes.filter((wish) => wish >= view).length < enough)
            report.violated(`process ${node} enters view ${view}, although the view before has not ended`, look.event);
        }
        if (wishes[node]! > view + 1 && wishes[node]! > Math.max(...views) + 1)
          report.violated(
            `process ${node} asks for view ${wishes[node]}, far ahead of all correct replicas`,
            look.event,
          );
      }
    },
  });

/** HS8: timeouts grow while views fail. */
export const backoff = (): AnyProperty =>
  timeoutsGrow("HS8", "log.pacemaker.links", (look, node) => {
    const pacemaker = look.state(node, "log.pacemaker") as PacemakerSpec["state"] | undefined;
    return pacemaker && { asked: pacemaker.wishes.get(node) ?? 0, progress: replicaAt(look, node)!.committedView };
  });
