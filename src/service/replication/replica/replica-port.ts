import type { NodeId, Port } from "../../../model/index.ts";
import type { Configuration, MembershipChange, Refusal, Repair, Role, Term } from "../../consensus/raft/index.ts";
import type { Principal } from "../access-control.ts";
import type { BackupStep } from "../backup-step.ts";
import type { ClientUrls } from "../client-urls.ts";
import type { MemberAddress } from "../entry.ts";
import type { Consistency, ToClient, ToReplica } from "../service-messages.ts";
import type { Remembered } from "../sessions/client-sessions.ts";
import type { StateSize } from "../state-machine.ts";
import type { Restore } from "../timeline.ts";

/** The status of a replica. */
export interface ReplicaStatus {
  readonly role: Role;
  readonly term: Term;
  readonly leader: NodeId | null;
  /** Index of the last entry that was applied. */
  readonly applied: number;
  /** Index of the last entry that is known to be committed. */
  readonly commit: number;
  /**
   * The hash of the state right after the index `hashedAt`. A large state is hashed only now and then. Null until then,
   * and if the state cannot be hashed.
   */
  readonly stateHash: number | null;
  readonly hashedAt: number;
  /** Why the state cannot be hashed or saved, or why `passTime` or `dueMs` fails. Null if the state machine works. */
  readonly stateFault: string | null;
  /** The `version` of a state machine that can run in transactions. Absent for any other. */
  readonly machineVersion?: number;
  /** The version of the state's form. Present from the first decision on, and so exactly if commands are transactions. */
  readonly stateVersion?: number;
  /** The members, as far as this replica knows. */
  readonly configuration: Configuration;
  /** Index of the last snapshot that is complete and durable. */
  readonly snapshot: number;
  /** The number of pending commands. */
  readonly waiting: number;
  /** The first index at which another replica's state was found to differ, or null. */
  readonly divergedAt: number | null;
  /** The size of the state. Null if the state machine reports none. */
  readonly stateSize?: StateSize | null;
  /** The number of watches and other held queries of the replica's clients. Absent with PBFT. */
  readonly watches?: number;
  /** How often the replica has learned of a new leader since its start. Absent with PBFT. */
  readonly leaderChanges?: number;
  /**
   * The damage that the replica is repairing. Absent if its disk is undamaged. `rewrite` means that the replica replaces
   * a damaged file from a copy or from memory, and needs no other replica for that.
   */
  readonly repair?: Repair | "rewrite";
  /** The disk is nearly full. */
  readonly spaceLow?: boolean;
  /** This leader refuses ordinary writes, because its own disk is full or no majority has disk space. */
  readonly refusesWrites?: boolean;
  /** This follower has no disk space for what the leader sends, so its state is out of date. */
  readonly behindForSpace?: boolean;
  /** The replica has fallen behind because of a full disk or a repair, and answers no reads until it has caught up. */
  readonly catchesUp?: boolean;
  /** Distinguishes this cluster from an earlier one with the same name. Absent before the first epoch, and with PBFT. */
  readonly origin?: number;
  /** The cluster was restored from a backup or a copy of etcd. */
  readonly isRestored?: true;
}

/** Why an operation was refused: a refusal of the log, or `unsupported` if a member's release lacks the feature. */
export type OperationRefusal = Refusal | "unsupported";

/** An operator's request to the leader. */
export type OperatorAction =
  | { readonly kind: "transfer"; readonly to: NodeId }
  | { readonly kind: "change members"; readonly change: MembershipChange }
  | { readonly kind: "address"; readonly member: NodeId; readonly address: MemberAddress | null }
  /** Declares a restore from a backup. Any replica accepts this request. */
  | { readonly kind: "restore"; readonly restore: Restore }
  /** Enables a feature, if every member supports it. */
  | { readonly kind: "enable"; readonly feature: string };

/** The interface of a replica for the layer that connects its clients. That layer gives each client a unique number. */
export interface ServiceReplica<Command, Answer, Query, Result> extends Port {
  readonly requests: {
    /** Handles a message from a client. The principal is for a state machine with access control. */
    readonly receive: (client: number, message: ToReplica<Query>, principal?: Principal) => void;
    /** The client has disconnected. Its pending queries are dropped. */
    readonly left: (client: number) => void;
    /** Back-pressure: reports whether a client reads its replies fast enough. While it doesn't, its queries wait. */
    readonly keepsUp: (client: number, keepsUp: boolean) => void;
    /** Requests a `status` indication. */
    readonly askStatus: () => void;
    /** Starts an operator's action. The `operated` indication repeats `id`. */
    readonly operate: (id: number, operation: OperatorAction) => void;
    /** Whether to accept ordinary commands. The host sets this to false while the disk is full. */
    readonly takeCommands: (takes: boolean) => void;
    /** Records the features of a replica, which may be this one. Peers announce theirs whenever a session opens. */
    readonly learnFeatures: (peer: NodeId, features: readonly string[]) => void;
    /** Takes a checkpoint if that shortens the next start. The replica keeps working. Absent with PBFT. */
    readonly prepareStop?: () => void;
    /** Frees the disk space of deleted data now, instead of within a minute. Absent with PBFT. */
    readonly freeSpace?: () => void;
    /** Starts a backup: a portable snapshot whose chunks the caller pulls. The backup requests are absent with PBFT. */
    readonly beginBackup?: (id: number, consistency: Consistency, principal?: Principal) => void;
    /** Requests the next chunks of a backup that has begun. */
    readonly continueBackup?: (id: number) => void;
    /** Abandons a backup. */
    readonly endBackup?: (id: number) => void;
  };
  readonly indications: {
    /** The answer to `prepareStop`. */
    readonly stopPrepared?: () => void;
    /** The URLs at which members serve etcd's API, whenever the log changes them. */
    readonly clientUrls?: (urls: ClientUrls) => void;
    /** The answer to `freeSpace`, and to all earlier such requests. */
    readonly spaceFreed?: () => void;
    /** The answer to `beginBackup` or `continueBackup`. */
    readonly backedUp?: (id: number, step: BackupStep) => void;
    /** A message to send to a client. */
    readonly reply: (client: number, message: ToClient<Answer, Result>) => void;
    /** Another replica has a different state after the same entries. It is unknown which of the two is wrong. */
    readonly diverged: (index: number, peer: NodeId, ownHash: number, peerHash: number) => void;
    /** The replica has begun to repair damage to its disk. Null means that the repair is complete. */
    readonly repairing?: (repair: Repair | null) => void;
    /** A follower has lost entries that it had acknowledged. This leader sends them again. */
    readonly entriesLost?: (follower: NodeId) => void;
    /** The answer to `askStatus`. */
    readonly status: (status: ReplicaStatus) => void;
    /** An operation has ended. Each operation ends exactly once. `refusal` is null if the operation succeeded. */
    readonly operated: (id: number, refusal: OperationRefusal | null, leader: NodeId | null) => void;
    /** The addresses of members that have joined or moved since the cluster was created. */
    readonly addresses: (addresses: ReadonlyMap<NodeId, MemberAddress>) => void;
    /**
     * This replica has applied a command that was not a duplicate. The command is at position `place` of the entry at
     * `index`. Emitted only with the option `tells`.
     */
    readonly applied: (index: number, place: number, command: Command, end: Remembered<Answer>) => void;
  };
}
