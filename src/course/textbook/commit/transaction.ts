import type { ByKey, NodeId, Port } from "../../../model/index.ts";

/** A participant's vote. A yes promises that the participant is able to commit, even after a crash. */
export type CommitVote = "yes" | "no";

/** The outcome of a transaction, the same at all processes. */
export type Decision = "commit" | "abort";

/** The coordinator's interface for one transaction. */
export interface Coordination extends Port {
  readonly requests: {
    /** Asks all participants to vote. A single no aborts the transaction. */
    readonly commit: () => void;
  };
  readonly indications: {
    /** The outcome, for the client that started the transaction. */
    readonly decide: (decision: Decision) => void;
    /** The coordinator timed out waiting for a vote, and aborts. */
    readonly gaveUp: () => void;
  };
}

/** A participant's interface for one transaction. */
export interface Participation extends Port {
  readonly requests: {
    /** The resource's vote. The resource votes unasked, once its work for the transaction is done. */
    readonly vote: (vote: CommitVote) => void;
  };
  readonly indications: {
    /** The outcome. The resource applies it and releases its locks. */
    readonly decide: (decision: Decision) => void;
    /** The participant aborts on its own, after a timeout or when asked. It hadn't voted yes. */
    readonly gaveUp: () => void;
    /** The participant voted yes and doesn't know the outcome. It keeps its locks, and may neither commit nor abort. */
    readonly inDoubt: () => void;
  };
}

/** The coordinator's interface for clients. Transactions are identified by numbers that are never reused. */
export type TransactionCoordinator = ByKey<Coordination>;

/** A participant's interface for a resource (a database), with transactions by number. */
export type TransactionParticipant = ByKey<Participation>;

/** Messages between coordinator and participants of one transaction. */
export type CommitFrame =
  | { readonly kind: "prepare"; readonly participants: readonly NodeId[] }
  | { readonly kind: "vote"; readonly vote: CommitVote }
  | { readonly kind: "decide"; readonly decision: Decision }
  | { readonly kind: "acknowledge" }
  | { readonly kind: "ask" }
  | { readonly kind: "undecided" };
