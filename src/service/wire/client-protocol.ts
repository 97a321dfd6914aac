import { fieldsOf, kindsOf, optional, type Shape, wholeNumber } from "../../model/index.ts";
import { isUint8Array } from "../../model/plain/realm.ts";
import type { CommandRun, MemberAddress, ReplicaStatus, Restore, ToReplica } from "../replication/index.ts";
import type { LoginRequest } from "./login-protocol.ts";
import type { SnapshotRequest } from "./snapshot-protocol.ts";

/**
 * The protocol version between clients and replicas. Since version 3, all but the first frame in each direction use the
 * compact encoding.
 */
export const clientProtocol = 3;

/** The first frame of a client. */
export interface ClientHello {
  readonly protocol: number;
  /** The oldest version that the client also supports; equal to `protocol` if absent. */
  readonly protocolMin?: number;
  readonly cluster: string;
}

/** The first frame of a replica: its id, or the reason for a refusal. */
export type ReplicaHello =
  | {
      readonly kind: "welcome";
      readonly protocol: number;
      readonly member: number;
      readonly features: readonly string[];
    }
  | { readonly kind: "refused"; readonly why: string };

/** An operator's request that changes the cluster. */
type Operation =
  | { readonly kind: "transfer"; readonly id: number; readonly to: number }
  | {
      readonly kind: "change members";
      readonly id: number;
      readonly voters: readonly number[];
      readonly learners: readonly number[];
      readonly removed: readonly number[];
    }
  | { readonly kind: "address"; readonly id: number; readonly member: number; readonly address: MemberAddress | null }
  | { readonly kind: "restore"; readonly id: number; readonly restore: Restore }
  /** Uses a feature of the machine from now on. */
  | { readonly kind: "enable"; readonly id: number; readonly feature: string };

/** An operator's request to one replica. It is not part of the replicated service. */
export type OperatorRequest =
  /** `hasBackup` reports that the client has just stored and verified a backup. */
  | { readonly kind: "status"; readonly id: number; readonly hasBackup?: boolean }
  /** With `acceptsUnknown`, a client states that it knows the failure "outcome unknown". Others are refused. */
  | (Operation & { readonly acceptsUnknown?: boolean });

/** The status of a replica and its process. */
export interface ReplicaReport extends ReplicaStatus {
  readonly member: number;
  readonly pid: number;
  /** The version of quorate that it runs. */
  readonly version: string;
  /**
   * Age of the pending write in milliseconds. It grows while a disk is full or stalled. The rest of the report is then
   * out of date by the same time.
   */
  readonly syncPendingMs: number;
  /** How often its process has found damage on its disk. */
  readonly damageFound: number;
  /** The command that restarts it. */
  readonly start: string;
  /** The client addresses of the members that this replica knows, from its configuration file and the log. */
  readonly endpoints: readonly { readonly id: number; readonly client: string }[];
  /** Where this replica reaches the other members, and listens for them. */
  readonly peers: readonly { readonly id: number; readonly peer: string }[];
  /** Members that this replica refuses, or that refuse it, with the reason. */
  readonly unlinked: readonly { readonly id: number; readonly why: string }[];
  /** Members that are not connected, each with its address and the last error. */
  readonly unreached: readonly { readonly id: number; readonly why: string }[];
  /** It has an etcd listener. */
  readonly servesEtcd?: true;
  /** The voters that a replica with a new data directory waits for. Absent once the cluster is founded. */
  readonly waitsFor?: readonly number[];
}

/** The response to an operator's request. */
export type OperatorAnswer =
  | { readonly kind: "report"; readonly id: number; readonly report: ReplicaReport }
  | { readonly kind: "done"; readonly id: number }
  | { readonly kind: "failed"; readonly id: number; readonly why: string; readonly leader: number | null };

const text: Shape = (value) => typeof value === "string";

/** Validates the first frame of a client. */
export const clientHelloShape: Shape = fieldsOf<ClientHello>(
  { protocol: wholeNumber, protocolMin: optional(wholeNumber), cluster: text },
  "ignored",
);

// Addresses and runs are written to the log unchanged, so unknown fields in them are refused. A field that only newer
// replicas understand would make the replicas' states diverge.
const addressShape: Shape = fieldsOf<MemberAddress>({ peer: text, client: text });
const wholeNumbers: Shape = (value) => Array.isArray(value) && value.every(wholeNumber);

const consistency: Shape = (value) => value === "linearizable" || value === "serializable";

const restoreFields: Shape = fieldsOf<Restore>({ after: wholeNumber, floor: wholeNumber });

/** The highest floor of a restore: it leaves 10^15 revisions below the largest safe integer. */
export const floorMax = 8_000_000_000_000_000;

/** Validates the declaration of a restore. */
export const restoreShape: Shape = (value) => {
  if (!restoreFields(value)) return false;
  const { after, floor } = value as Restore;
  return after < floor && floor <= floorMax;
};

/** A run with a principal is refused: only a replica may add one. */
const runFields: Shape = fieldsOf<Omit<CommandRun, "principal">>({
  session: wholeNumber,
  doneBelow: wholeNumber,
  first: wholeNumber,
  count: wholeNumber,
  commands: (value) => isUint8Array(value),
});

/**
 * A run can't claim more commands than it has bytes, since each command takes at least one. This limits the number of
 * outcomes that a replica has to create for a run.
 */
const runShape: Shape = (value) => {
  if (!runFields(value)) return false;
  const { count, commands } = value as CommandRun;
  return count > 0 && count <= commands.length;
};

const flag: Shape = optional((value) => typeof value === "boolean");
const operation = { id: wholeNumber, acceptsUnknown: flag };

/**
 * Validates the later messages of a client. Commands and queries are validated by the state machine. Unknown fields,
 * from newer clients, are ignored.
 */
export const requestShape: Shape = kindsOf<ToReplica<unknown> | OperatorRequest | SnapshotRequest | LoginRequest>(
  {
    open: { token: wholeNumber },
    execute: { run: runShape },
    query: {
      ids: wholeNumbers,
      queries: Array.isArray,
      consistency,
      follows: flag,
    },
    unfollow: { ids: wholeNumbers },
    "ask progress": {},
    close: { session: wholeNumber },
    forward: {},
    "log in": { user: text, password: text },
    "act for": { principal: text },
    status: { id: wholeNumber, hasBackup: flag },
    transfer: { ...operation, to: wholeNumber },
    address: { ...operation, member: wholeNumber, address: (value) => value === null || addressShape(value) },
    restore: { ...operation, restore: restoreShape },
    "save snapshot": { consistency },
    enable: { ...operation, feature: text },
    "change members": { ...operation, voters: wholeNumbers, learners: wholeNumbers, removed: wholeNumbers },
  },
  "ignored",
);
