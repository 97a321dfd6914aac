import {
  kindsOf,
  type Links,
  type Log,
  listOf,
  type NodeId,
  type Shape,
  type Signed,
  wholeNumber,
} from "../../../../model/index.ts";
import type { CommandLog } from "../../consensus/log/command-log.ts";
import {
  type Block,
  type BlockVote,
  isBlock,
  isQC,
  isVote,
  type PlacedBlock,
  type QuorumCertificate,
} from "./blocks.ts";
import type { Pacemaker } from "./pacemaker.ts";

/** The messages of HotStuff. The parent of a proposed block is the block that `qc` certifies. */
export type HotStuffMessage<Command> = Readonly<
  | { kind: "new-view"; view: number; qc: QuorumCertificate }
  | { kind: "proposal"; block: Block<Command>; qc: QuorumCertificate }
  | { kind: "vote"; vote: Signed<BlockVote> }
  | { kind: "certified"; qc: QuorumCertificate }
  | { kind: "fetch"; afterView: number; qc: QuorumCertificate }
  | { kind: "branch"; blocks: readonly Block<Command>[]; qc: QuorumCertificate }
>;

/** Whether a correct replica could have sent a message of this shape. */
export const isHotStuffMessage: Shape = kindsOf<HotStuffMessage<unknown>>({
  "new-view": { view: wholeNumber, qc: isQC },
  proposal: { block: isBlock, qc: isQC },
  vote: { vote: isVote },
  certified: { qc: isQC },
  fetch: { afterView: wholeNumber, qc: isQC },
  branch: { blocks: listOf(isBlock), qc: isQC },
});

/** What a replica keeps and uses. */
export interface HotStuffSpec<Command> {
  provides: CommandLog<Command>;
  uses: { links: Links<HotStuffMessage<Command>>; pacemaker: Pacemaker };
  state: {
    /** The known blocks, by digest. */
    tree: Map<string, PlacedBlock<Command>>;
    committedView: number;
    /** Commands that are not committed yet, oldest first. */
    pending: Command[];
    /** The latest view that each replica has announced to this one. */
    newViews: Map<NodeId, number>;
    /** The latest proposal of each leader. It is kept until this replica has entered the proposal's view. */
    proposals: Map<NodeId, Block<Command>>;
    /** The latest message of each replica that refers to an unknown block. */
    deferred: Map<NodeId, HotStuffMessage<Command>>;
    /** The latest block that this replica proposed, and the votes for it. */
    own: (BlockVote & { readonly parentView: number; votes: readonly Signed<BlockVote>[] }) | null;
    /** Whether the leader has waited long enough for a command. */
    isIdle: boolean;
  };
  disk: { view: number; votedView: number; lockedView: number; highQC: QuorumCertificate; blocks: Log<Block<Command>> };
  timers: { idle: [] };
}

/** Known bugs of HotStuff. */
export type HotStuffBug =
  | "ignores-lock"
  | "two-chain"
  | "commits-across-gaps"
  | "votes-for-both-blocks"
  | "counts-signer-twice"
  | "forgets-voted-view";

/** Options of a replica. */
export interface HotStuffOptions {
  /** How long a leader without commands waits before it proposes an empty block. Keep it well below the view timeout. */
  readonly idleMs?: number;
  /** The digest of a block. The default has 53 bits and suits simulations only: a real liar could find collisions. */
  readonly digestOf?: (block: Block<unknown>) => string;
  readonly bug?: HotStuffBug;
}
