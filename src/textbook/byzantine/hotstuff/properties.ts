import { type AnyProperty, type Inspection, type PropertyEvent, property } from "../../../check/properties/property.ts";
import type { NodeId, SystemModel } from "../../../model/index.ts";
import { simulatedDigest } from "../simulated-digest.ts";
import { type BlockVote, faultyMax } from "./blocks.ts";
import type { HotStuffMessage, HotStuffSpec } from "./hotstuff-types.ts";

type Counted = "request" | "indication";

/**
 * A restart takes back a vote that has not left, so only votes that arrive count there. Elsewhere they count when they are
 * sent, since properties do not see what a liar receives.
 */
const countedIn = ({ nodes }: SystemModel): Counted => (nodes === "crash-recovery" ? "indication" : "request");

/** The vote in an event of the links. A proposal stands for the vote of its leader. */
const voteIn = ({ kind, node, args }: PropertyEvent, counted: Counted): (BlockVote & { from: NodeId }) | null => {
  if (kind !== counted) return null;
  const [peer, m] = args as [NodeId, HotStuffMessage<unknown>];
  const from = kind === "request" ? node : peer;
  if (m.kind === "vote") return { ...m.vote.body, from };
  return m.kind === "proposal" ? { view: m.block.view, block: simulatedDigest(m.block), from } : null;
};

const replicaAt = (look: Inspection, node: NodeId) =>
  look.state(node, "log") as HotStuffSpec<unknown>["state"] | undefined;

/** HS1, for replicas at the port `log`. */
export const oneVotePerView = (): AnyProperty =>
  property<{ readonly counted: Counted; readonly votes: Map<string, { block: string; event: number }> }>({
    id: "HS1",
    name: "One vote per view",
    kind: "safety",
    text: "A correct replica proposes or votes for at most one block in a view.",
    port: "log.links",
    init: ({ model }) => ({ counted: countedIn(model), votes: new Map() }),
    on({ counted, votes }, seen, report) {
      const vote = voteIn(seen, counted);
      if (vote === null) return;
      const { from, view, block } = vote;
      const { event } = seen;
      report.premise();
      const first = votes.get(`${from}/${view}`);
      if (first === undefined) votes.set(`${from}/${view}`, { block, event });
      else if (first.block !== block)
        report.violated(`process ${from} supports two blocks in view ${view}`, first.event, event);
    },
  });

/** HS2, for replicas at the port `log`. This is what the third round buys. */
export const responsiveness = (): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[] }>({
    id: "HS2",
    name: "Responsiveness",
    kind: "safety",
    text: "A leader waits for at most n − f replicas, and still no replica in its view is locked against its block.",
    init: ({ nodes }) => ({ nodes }),
    inspect({ nodes }, look, report) {
      for (const node of look.node === undefined ? nodes : [look.node]) {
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

/** HS3, for replicas at the port `log`: the lemma behind agreement. It fails long before a liar can exploit the fork. */
export const noCertifiedFork = (): AnyProperty =>
  property<{
    readonly nodes: readonly NodeId[];
    readonly counted: Counted;
    /** By block: the event of each voter. */
    readonly voters: Map<string, Map<NodeId, number>>;
    /** Blocks that liars can complete a certificate for, until their parent is looked up. */
    readonly certifiable: Set<string>;
    /** By view: a later certifiable block whose parent is older. */
    readonly bypassedBy: Map<number, BlockVote>;
  }>({
    id: "HS3",
    name: "No certified fork",
    kind: "safety",
    text: "No block of a later view that bypasses the newest committed block has enough votes for a certificate.",
    port: "log.links",
    init: ({ nodes, model }) => ({
      nodes,
      counted: countedIn(model),
      voters: new Map(),
      certifiable: new Set(),
      bypassedBy: new Map(),
    }),
    on({ nodes, counted, voters, certifiable }, event) {
      const vote = voteIn(event, counted);
      if (vote === null) return;
      const known = (voters.get(vote.block) ?? new Map<NodeId, number>()).set(vote.from, event.event);
      voters.set(vote.block, known);
      if (known.size === nodes.length - 2 * faultyMax(nodes.length)) certifiable.add(vote.block);
    },
    inspect({ nodes, voters, certifiable, bypassedBy }, look, report) {
      for (const node of look.node === undefined ? nodes : [look.node]) {
        const replica = replicaAt(look, node);
        if (replica === undefined) continue;
        const { tree, committedView } = replica;
        for (const digest of certifiable) {
          const block = tree.get(digest);
          if (block === undefined) continue;
          certifiable.delete(digest);
          for (let view = tree.get(block.parent)!.view + 1; view < block.view; view++)
            bypassedBy.set(view, { view: block.view, block: digest });
        }
        if (committedView > 0) report.premise();
        const fork = bypassedBy.get(committedView);
        if (fork !== undefined)
          report.violated(
            `process ${node} has committed the block of view ${committedView}, but a conflicting block of view ${fork.view} has enough votes for liars to certify it`,
            ...voters.get(fork.block)!.values(),
            look.event,
          );
      }
    },
  });
