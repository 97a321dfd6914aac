import type { Configuration, MembershipChange, Refusal, Role, Term } from "../../consensus/raft/index.ts";
import type { NodeId, Port } from "../../model/index.ts";
import type { MemberAddress } from "../entry.ts";
import type { ToClient, ToReplica } from "../service-messages.ts";
import type { Remembered } from "../sessions/client-sessions.ts";
import type { StateSize } from "../state-machine.ts";
import type { Restore } from "../timeline.ts";

/** How a replica stands. */
export interface ReplicaStatus {
  readonly role: Role;
  readonly term: Term;
  readonly leader: NodeId | null;
  /** Index of the last entry that was applied. */
  readonly applied: number;
  /** Index of the last entry that is known to be committed. */
  readonly commit: number;
  /** The hash of the state, null where none can be made; and the index right after which it was taken. */
  readonly stateHash: number | null;
  readonly hashedAt: number;
  /** Why no hash can be made of the state, with machine and path: this replica ends at its next snapshot at the latest. */
  readonly stateFault: string | null;
  /** Who takes part, as far as this replica knows. */
  readonly configuration: Configuration;
  /** Index of the last snapshot that is complete and durable. */
  readonly snapshot: number;
  /** Commands of clients that wait for their turn here. */
  readonly waiting: number;
  /** The first index at which another replica was seen to have another state; null while all is well. */
  readonly divergedAt: number | null;
  /** How large the state is; null where the state machine does not say. Releases before 0.2.0 leave this and the next out. */
  readonly stateSize?: StateSize | null;
  /** The disk is nearly full. */
  readonly spaceLow?: boolean;
  /** Tells this cluster from an earlier one with the same name. Absent until every replica runs 0.3.0 or later. */
  readonly origin?: number;
}

/** Why an operation is refused: by the log, or because a member runs a release that does not know the feature. */
export type OperationRefusal = Refusal | "unsupported";

/** What an operator asks of the leader. */
export type OperatorAction =
  | { readonly kind: "transfer"; readonly to: NodeId }
  | { readonly kind: "change members"; readonly change: MembershipChange }
  | { readonly kind: "address"; readonly member: NodeId; readonly address: MemberAddress | null }
  /** Declares that the log was set back. Any replica takes this. */
  | { readonly kind: "restore"; readonly restore: Restore }
  /** Uses a feature from now on, if every member knows it. */
  | { readonly kind: "enable"; readonly feature: string };

/** A replica of a service, for whatever brings it its clients: a client is a number that is unique here. */
export interface ServiceReplica<Command, Answer, Query, Result> extends Port {
  readonly requests: {
    /** A message of a client. */
    readonly receive: (client: number, message: ToReplica<Query>) => void;
    /** A client is gone: nothing that it waits for will be said to it. */
    readonly left: (client: number) => void;
    /** Whether a client reads as fast as it is answered. While it doesn't, the next parts of its long answers wait. */
    readonly keepsUp: (client: number, keepsUp: boolean) => void;
    /** Asks for the status. */
    readonly askStatus: () => void;
    /** Asks the leader, which must be this replica, to do something that an operator wants. `id` is the caller's. */
    readonly operate: (id: number, operation: OperatorAction) => void;
    /** Whether commands are taken: not while the disk is nearly full. */
    readonly takeCommands: (takes: boolean) => void;
    /** The features that another replica announced, each time that a session with it opens. */
    readonly learnFeatures: (peer: NodeId, features: readonly string[]) => void;
  };
  readonly indications: {
    /** A message for a client. */
    readonly reply: (client: number, message: ToClient<Answer, Result>) => void;
    /** The alarm: after the same entries another replica has another state. One of them is wrong; nobody knows which. */
    readonly diverged: (index: number, peer: NodeId, ownHash: number, peerHash: number) => void;
    /** How this replica stands. */
    readonly status: (status: ReplicaStatus) => void;
    /** What became of an operation: done, or refused, and then it had no effect. */
    readonly operated: (id: number, refusal: OperationRefusal | null, leader: NodeId | null) => void;
    /** Where members are reached that came, or moved, since the service began. */
    readonly addresses: (addresses: ReadonlyMap<NodeId, MemberAddress>) => void;
    /**
     * A command had its turn here, for the first time, as the one at `place` of those at `index`; only where the replica
     * was told to tell.
     */
    readonly applied: (index: number, place: number, command: Command, end: Remembered<Answer>) => void;
  };
}
