import type { NodeId } from "../../../../model/index.ts";
import { type AnyProperty, property } from "../../../../tools/checkers/properties/property.ts";
import { type Cast, isBinding, recordVotes, type VoteLedger } from "../vote-ledger.properties.ts";
import type { BlockVote } from "./blocks.ts";
import { changedNodes, liarsMax, replicaAt, votesIn } from "./replica-view.properties.ts";

/** HS1: at most one vote per view, for replicas at the port `log`. */
export const oneVotePerView = (): AnyProperty =>
  property<{ readonly ledger: VoteLedger<BlockVote>; readonly votes: Map<string, readonly Cast<BlockVote>[]> }>({
    id: "HS1",
    name: "One vote per view",
    kind: "safety",
    text: "A correct replica proposes or votes for at most one block in a view.",
    port: "log.links",
    init: () => ({ ledger: new Map(), votes: new Map() }),
    on({ ledger, votes }, event, report) {
      for (const cast of recordVotes(ledger, event, votesIn)) {
        const { node, vote } = cast;
        report.premise();
        const earlier = votes.get(`${node}/${vote.view}`) ?? [];
        votes.set(`${node}/${vote.view}`, [...earlier, cast]);
        const other = earlier.find((one) => isBinding(ledger, one) && one.vote.block !== vote.block);
        if (other !== undefined)
          report.violated(`process ${node} supports two blocks in view ${vote.view}`, other.event, cast.event);
      }
    },
  });

/** HS2: responsiveness, for replicas at the port `log`. HotStuff has its third round in order to guarantee this. */
export const responsiveness = (): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[] }>({
    id: "HS2",
    name: "Responsiveness",
    kind: "safety",
    text: "A leader waits for at most n − f replicas, and still no replica in its view is locked against its block.",
    init: ({ nodes }) => ({ nodes }),
    inspect({ nodes }, look, report) {
      for (const node of changedNodes(nodes, look)) {
        const view = (look.record(node, "log", "view") ?? 1) as number;
        const leader = nodes[view % nodes.length]!;
        const own = replicaAt(look, leader)?.own;
        if (own?.view !== view) continue;
        report.premise();
        const locked = (look.record(node, "log", "lockedView") ?? 0) as number;
        if (locked > own.parentView)
          report.violated(
            `in view ${view}, process ${leader} extends the block of view ${own.parentView}, but process ${node} is locked on that of view ${locked}`,
            look.event,
          );
      }
    },
  });

/** How many votes of correct replicas the liars need to complete a certificate. */
const enoughOf = ({ length }: readonly NodeId[]): number => length - 2 * liarsMax(length);

/**
 * HS3: no fork can be certified, for replicas at the port `log`. Agreement follows from this lemma, which is violated
 * long before a liar can exploit the fork.
 */
export const noCertifiedFork = (): AnyProperty =>
  property<{
    readonly nodes: readonly NodeId[];
    readonly ledger: VoteLedger<BlockVote>;
    /** By block. */
    readonly votes: Map<string, readonly Cast<BlockVote>[]>;
    /**
     * The blocks for which liars could complete a certificate. A block stays here until its parent has been looked up.
     */
    readonly certifiable: Set<string>;
    /**
     * For each view, the certifiable blocks that bypass it: they belong to a later view, and their parent to an earlier
     * one.
     */
    readonly bypassedBy: Map<number, readonly string[]>;
  }>({
    id: "HS3",
    name: "No certified fork",
    kind: "safety",
    text: "No block of a later view that bypasses the newest committed block has enough votes for a certificate.",
    port: "log.links",
    init: ({ nodes }) => ({
      nodes,
      ledger: new Map(),
      votes: new Map(),
      certifiable: new Set(),
      bypassedBy: new Map(),
    }),
    on({ nodes, ledger, votes, certifiable }, event) {
      for (const cast of recordVotes(ledger, event, votesIn)) {
        const known = [...(votes.get(cast.vote.block) ?? []).filter(({ node }) => node !== cast.node), cast];
        votes.set(cast.vote.block, known);
        if (known.length === enoughOf(nodes)) certifiable.add(cast.vote.block);
      }
    },
    inspect({ nodes, ledger, votes, certifiable, bypassedBy }, look, report) {
      for (const node of changedNodes(nodes, look)) {
        const replica = replicaAt(look, node);
        if (replica === undefined) continue;
        const { tree, committedView } = replica;
        for (const digest of certifiable) {
          const block = tree.get(digest);
          if (block === undefined) continue;
          certifiable.delete(digest);
          for (let view = tree.get(block.parent)!.view + 1; view < block.view; view++)
            bypassedBy.set(view, [...(bypassedBy.get(view) ?? []), digest]);
        }
        if (committedView > 0) report.premise();
        for (const digest of bypassedBy.get(committedView) ?? []) {
          const binding = votes.get(digest)!.filter((one) => isBinding(ledger, one));
          if (binding.length >= enoughOf(nodes))
            report.violated(
              `process ${node} has committed the block of view ${committedView}, but a conflicting block of view ${binding[0]!.vote.view} has enough votes for liars to certify it`,
              ...binding.map(({ event }) => event),
              look.event,
            );
        }
      }
    },
  });
