import type { Message, NodeId } from "../../../model/index.ts";
import type { PartitionForm } from "../faults/fault.ts";
import type { Draw } from "../scenario/scenario.ts";

/** A temporary rule that delays or drops the messages on some links. */
export interface Block {
  readonly cuts: (from: NodeId, to: NodeId) => boolean;
  /** The kind of message that the block withholds, or null for all kinds. */
  readonly kind: number | null;
  readonly fromUs: number;
  readonly untilUs: number;
  /** Whether the messages are lost. Otherwise they arrive when the block ends. */
  readonly drops: boolean;
}

/** The node that has just acted, and the recent traffic from which a new block chooses its links and kind. */
export interface Target {
  readonly node: NodeId;
  readonly nodes: readonly NodeId[];
  /** The kind and the receiver of the run's latest message. If the node's action is a send, this is that message. */
  readonly kind: number;
  readonly receiver: NodeId;
  readonly kindsSeen: readonly number[];
}

const blockShapes = ["isolate", "mute", "deafen", "one link", "this kind", "another kind", "split"] as const;
export type BlockShape = (typeof blockShapes)[number];

/** The forms of partition that a block of this shape can create. Withholding one kind of message counts as one-way. */
const formsOf = (shape: BlockShape): readonly PartitionForm[] =>
  shape === "isolate" || shape === "split" ? ["full"] : shape === "one link" ? ["one-way", "bridge"] : ["one-way"];

/** The shapes of block that a fault budget allows, given the forms of partition that the budget lists. */
export const blockShapesOf = (forms: readonly PartitionForm[]): readonly BlockShape[] =>
  blockShapes.filter((shape) => formsOf(shape).every((form) => forms.includes(form)));

const drawGroup = (draw: Draw, nodes: readonly NodeId[], share: number): readonly boolean[] =>
  nodes.map(() => draw.chance("member", share));

/** Draws a set of receivers: one node, all nodes but one, or a random subset. */
const drawReceivers = (draw: Draw, nodes: readonly NodeId[]): readonly boolean[] => {
  const extent = draw.pick("receivers", ["one", "all but one", "some"]);
  if (extent === "some") return drawGroup(draw, nodes, 0.6);
  const one = draw.pick("receiver", nodes);
  return nodes.map((node) => (node === one) === (extent === "one"));
};

/** Draws the links and the kind of message that a block withholds. */
export const drawCut = (draw: Draw, shape: BlockShape, target: Target): Pick<Block, "cuts" | "kind"> => {
  const { node, nodes } = target;
  switch (shape) {
    case "isolate":
    case "split": {
      const side = drawGroup(draw, nodes, shape === "split" ? 0.5 : 0.1).with(node, true);
      return { cuts: (from, to) => side[from] !== side[to], kind: null };
    }
    case "mute": {
      const receivers = drawGroup(draw, nodes, 0.7);
      return { cuts: (from, to) => from === node && receivers[to]!, kind: null };
    }
    case "deafen":
      return { cuts: (_from, to) => to === node, kind: null };
    case "one link": {
      const peer =
        target.receiver !== node && draw.chance("to its receiver", 0.5) ? target.receiver : draw.pick("peer", nodes);
      const isMutual = draw.chance("both ways", 0.5);
      return {
        cuts: (from, to) => (from === node && to === peer) || (isMutual && from === peer && to === node),
        kind: null,
      };
    }
    case "this kind":
    case "another kind": {
      const receivers = drawReceivers(draw, nodes);
      const isOwn = shape === "this kind" || target.kindsSeen.length === 0;
      return { cuts: (_from, to) => receivers[to]!, kind: isOwn ? target.kind : draw.pick("kind", target.kindsSeen) };
    }
  }
};

/**
 * The active blocks. When their number reaches the limit, a new block replaces the oldest, so that the network changes
 * shape instead of only getting worse. For example, the old leader becomes reachable just as the new leader is cut off.
 */
export class MessageBlocks {
  /** The time by which every message that a block delays has been released. */
  holdsUntilUs = 0;
  readonly #blocksMax: number;
  readonly #blocks: Block[] = [];

  constructor(blocksMax: number) {
    this.#blocksMax = blocksMax;
  }

  add(block: Block): void {
    if (!block.drops) this.holdsUntilUs = Math.max(this.holdsUntilUs, block.untilUs);
    this.#blocks.push(block);
    if (this.#blocks.length > this.#blocksMax) this.#blocks.shift();
  }

  /** The block that withholds a message, if there is one. */
  against({ from, to }: Message, kind: number, nowUs: number): Block | undefined {
    for (const block of this.#blocks) {
      const isInForce = block.fromUs <= nowUs && nowUs < block.untilUs;
      if (isInForce && (block.kind === null || block.kind === kind) && block.cuts(from, to)) return block;
    }
    return undefined;
  }
}
