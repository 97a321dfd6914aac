import type { Links, Log, NodeId } from "../../../../model/index.ts";
import type { Quorums } from "../../registers/quorums.ts";
import type { Ballot } from "../paxos/ballot.ts";
import type { CommandLog } from "./command-log.ts";

/** A command for a slot of the log. Null is a no-op. */
export interface SlotEntry<Command> {
  readonly slot: number;
  readonly command: Command | null;
}

/** What an acceptor accepted for a slot, and in which ballot. */
export interface SlotVote<Command> extends SlotEntry<Command> {
  readonly ballot: Ballot;
}

/** The messages of Multi-Paxos. `firstUnchosen` is the first slot that the sender has not committed. */
export type MultiPaxosMessage<Command> = Readonly<
  | { kind: "prepare"; ballot: Ballot; firstUnchosen: number }
  | { kind: "promise"; ballot: Ballot; chosen: readonly SlotEntry<Command>[]; votes: readonly SlotVote<Command>[] }
  | { kind: "accept"; ballot: Ballot; slot: number; command: Command | null }
  | { kind: "accepted"; ballot: Ballot; slot: number }
  | { kind: "reject"; ballot: Ballot }
  | { kind: "heartbeat"; ballot: Ballot; firstUnchosen: number }
  | { kind: "behind"; firstUnchosen: number }
  | { kind: "chosen"; entries: readonly SlotEntry<Command>[] }
>;

/** What a replica keeps and uses. */
export interface MultiPaxosSpec<Command> {
  provides: CommandLog<Command>;
  uses: { links: Links<MultiPaxosMessage<Command>> };
  state: {
    /** A candidate or a leader needs no field for its own ballot: that is the ballot that it has promised. */
    role: "follower" | "candidate" | "leader";
    /** Phase 1: the votes that each acceptor reported. */
    promises: Map<NodeId, readonly SlotVote<Command>[]>;
    /** Phase 2, by slot. A proposal is overdue once it has waited through a heartbeat. */
    proposals: Map<number, { readonly command: Command | null; readonly acceptors: NodeId[]; isOverdue: boolean }>;
    nextSlot: number;
    /** Chosen entries that wait behind a hole, by slot. */
    chosen: Map<number, Command | null>;
    /** The elections that this replica has started since its last commit. */
    elections: number;
  };
  disk: {
    promised: Ballot;
    /** The latest vote for each slot that is not in `entries` yet. */
    votes: readonly SlotVote<Command>[];
    /** The chosen entries up to the first hole. */
    entries: Log<SlotEntry<Command>>;
  };
  timers: { election: []; heartbeat: [] };
}

/** Known bugs of Multi-Paxos. */
export type MultiPaxosBug =
  | "skips-phase-1"
  | "leaves-holes"
  | "overwrites-votes"
  | "reuses-compacted-slots"
  | "id-before-round"
  | "elected-by-phase-2-quorum";

/** Options of a replica. */
export interface MultiPaxosOptions {
  /** Phase 1 needs a read quorum and phase 2 a write quorum. They must intersect. Default: majorities. */
  readonly quorums?: Quorums;
  /** Each election timeout is random between this and twice this value. It doubles while elections commit nothing. */
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  readonly bug?: MultiPaxosBug;
}
