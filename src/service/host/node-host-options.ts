import type { KeyObject } from "node:crypto";
import type { AnyBound, NodeHost as MachineHost, NodeId, Port, Signed } from "../../model/index.ts";
import type { Address } from "./address.ts";
import type { HandshakeError } from "./errors.ts";
import type { Files } from "./files/files.ts";

/**
 * How members authenticate each other. `tls`: mutual TLS 1.3. Each certificate names cluster and member, and both are
 * verified on every connection. The files are PEM, and are reloaded when they change. `open`: no authentication, for
 * tests and isolated networks.
 */
export type Security =
  | { readonly kind: "open" }
  | {
      readonly kind: "tls";
      readonly authorityFile: string;
      readonly certificateFile: string;
      readonly keyFile: string;
    };

/** Ed25519 keys: the node's own private key, and the public key of each member. */
export interface SigningKeys {
  readonly own: KeyObject;
  readonly all: ReadonlyMap<NodeId, KeyObject>;
}

/** Proves who said something, for protocols that use more than one kind of proof. */
export interface Authenticator {
  /** Adds a proof that this node said `body`. */
  readonly sign: <T>(body: T) => Signed<T>;
  /** Whether the signer said it. Must not throw, whatever the proof is. */
  readonly verify: (signed: Signed<unknown>) => boolean;
}

/** Limits of the transport. */
export interface TransportLimits {
  /** Maximum size of a frame. A larger one ends its connection. */
  readonly frameBytesMax: number;
  /** Maximum size of the send queue of a peer. Beyond it the session ends, and the queue is lost. */
  readonly queueBytesMax: number;
  /** Maximum number of connections that are not identified yet. */
  readonly strangersMax: number;
  /** Milliseconds for a connection to identify itself. */
  readonly handshakeMsMax: number;
  /**
   * Milliseconds without data from a peer before its session ends. Idle peers send a heartbeat after a third of this.
   */
  readonly silenceMsMax: number;
  /** Milliseconds before reconnecting to a peer: doubled after each failure, with jitter. */
  readonly reconnectMsMin: number;
  readonly reconnectMsMax: number;
}

/** Options of the storage. */
export interface StorageOptions {
  /** Bytes of a segment. Space is freed by whole segments. */
  readonly segmentBytes: number;
  /** Milliseconds after which a pending write counts as stuck. */
  readonly stuckMs: number;
  /** Bytes of large entries that each log keeps in memory. Older ones are read from disk on demand. Absent: all stay. */
  readonly residentBytesMax?: number;
  /** The file system. Replaced only in tests that tear writes. */
  readonly files: Files;
}

/** An event for operators. Modules do not see it. */
export type HostEvent =
  | {
      readonly kind: "session opened";
      readonly peer: NodeId;
      readonly session: number;
      /** The features that the peer announced in this session. */
      readonly features: readonly string[];
    }
  | { readonly kind: "session ended"; readonly peer: NodeId; readonly session: number }
  | { readonly kind: "connection refused"; readonly error: HandshakeError }
  /** A message for a peer exceeds `frameBytesMax`, so the session was ended. */
  | { readonly kind: "message too large"; readonly peer: NodeId; readonly bytes: number; readonly bytesMax: number }
  | { readonly kind: "queue overflow"; readonly peer: NodeId; readonly bytes: number }
  /** Only processes in the same network namespace can see that the directory is locked. */
  | { readonly kind: "lock narrow"; readonly cause: Error }
  | { readonly kind: "torn tail cut"; readonly file: string; readonly bytes: number }
  /**
   * Synced bytes are wrong or missing. The node repairs them: from a `copy` in its directory, from its `memory`, or from
   * its `peers`. A replica reports `none` if it can't repair them, and then fails.
   */
  | {
      readonly kind: "disk damaged";
      readonly finding: string;
      /** The path of the damaged file. */
      readonly file?: string;
      readonly source: "copy" | "memory" | "peers" | "none";
    }
  | { readonly kind: "disk stuck"; readonly forMs: number }
  | { readonly kind: "disk recovered" }
  | { readonly kind: "space low"; readonly cause: Error }
  | { readonly kind: "space back" }
  /** This node has a new data directory and waits for these voters before the cluster is founded. */
  | { readonly kind: "founding waits"; readonly missing: readonly NodeId[] }
  /** Another member reports that this one was removed from the cluster. */
  | { readonly kind: "removed"; readonly peer: NodeId }
  | { readonly kind: "certificates reloaded" }
  | { readonly kind: "certificates refused"; readonly error: Error };

/** Additional information about the addresses of members. */
export interface AddressOptions {
  /** A second address of a member, tried alternately with the first, since one of them may be out of date. */
  readonly alternates?: ReadonlyMap<NodeId, Address>;
  /** Removed members. This node does not connect to them, and refuses them with the reason. */
  readonly removed?: ReadonlySet<NodeId>;
}

/**
 * How a node with a new data directory takes part in founding its cluster. The reasons are in `founding/founding.ts`.
 */
export interface FoundingOptions {
  /** The initial voters of the cluster. */
  readonly voters: readonly NodeId[];
  /** Found the cluster even while voters are missing. Each of those may join once, with a new directory. */
  readonly founds?: boolean;
}

/** Options of a node. `P` is the port that its stack provides. */
export interface NodeHostOptions<P extends Port = Port> extends AddressOptions {
  readonly stack: AnyBound;
  /** Name of the cluster. Directories and certificates of another one are refused. */
  readonly cluster: string;
  readonly self: NodeId;
  /** The address of each member, including this one. More can be added at run time. */
  readonly addresses: ReadonlyMap<NodeId, Address>;
  /** The ids that modules see as `io.nodes`; by default those of `addresses`, ascending. */
  readonly nodes?: readonly NodeId[];
  /** The address to listen on, if others use a different one. Port 0 selects a free port. */
  readonly listen?: Address;
  /** The data directory; created if it does not exist. It is locked while the process runs. */
  readonly directory: string;
  readonly security: Security;
  /** Needed by protocols that sign. */
  readonly signing?: SigningKeys | Authenticator;
  /** Without this the stack starts immediately, whatever data the other members have. */
  readonly founding?: FoundingOptions;
  /**
   * Whether a member may come back with a new or older data directory; false by default, since it may have forgotten its
   * votes. Only for protocols that tolerate such a member as one of the faulty ones.
   */
  readonly admitsForgetful?: boolean;
  /**
   * The stack has started and accepts requests. With `founding`, this may be long after `start`; `late` are the voters
   * that the cluster was founded without.
   */
  readonly onBoot?: (late: readonly NodeId[]) => void;
  /**
   * Handlers for the indications of the stack, by name. They run in the same iteration of the event loop as the step, and must
   * not throw.
   */
  readonly on?: Partial<P["indications"]>;
  /** Receives every indication, whatever its name. Required if `on` is absent. */
  readonly onIndication?: (name: string, args: readonly unknown[]) => void;
  /** Receives events for operators. */
  readonly onEvent?: (event: HostEvent) => void;
  /** The node has stopped because a handler threw or the disk failed. Called at most once, and never after `close`. */
  readonly onFailure: (error: Error) => void;
  /** Receives every event at the inner ports. Slow; for tests and demonstrations. */
  readonly onInside?: NonNullable<MachineHost["observe"]>;
  /** A module took a rare path that it declares. */
  readonly onMark?: NonNullable<MachineHost["mark"]>;
  /** Aborting this signal closes the node like `close`. During the start, `start` rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  readonly limits?: Partial<TransportLimits>;
  /** The features that this node announces; by default all of this release. */
  readonly features?: readonly string[];
  /**
   * The feature that a release needs to read a stored value. After the first such value, releases without the feature
   * refuse the directory, and this node refuses peers without it.
   */
  readonly featureOf?: (value: unknown) => string | undefined;
  readonly storage?: Partial<StorageOptions>;
  /**
   * Whether to copy what modules send, indicate and write, since it may wait for the disk while they change their
   * state. True by default. False is faster, but only safe for stacks that never modify what they have sent, as
   * simulated runs can show.
   */
  readonly copies?: boolean;
  /** Number of latest events to keep for the trace; 0 disables it. */
  readonly traceEventsMax?: number;
}

/** Counters since the start and current values of one node. Sizes in bytes, times in milliseconds. */
export interface NodeHostMetrics {
  readonly steps: number;
  readonly messagesSent: number;
  readonly messagesReceived: number;
  /** Messages to peers without a session, or over a limit. */
  readonly messagesDropped: number;
  readonly bytesSent: number;
  readonly bytesReceived: number;
  readonly socketWrites: number;
  readonly sessionsOpen: number;
  readonly sessionsEnded: number;
  readonly connectionsRefused: number;
  /** Steps that wrote to disk, and the batches in which they were written. */
  readonly frames: number;
  readonly syncs: number;
  readonly logBytes: number;
  readonly logBytesLive: number;
  readonly segments: number;
  /** The size of the files that modules keep beside the log. */
  readonly filesBytes: number;
  /** Space on the disk of the data directory available to this process, and the disk's size. Zero until known. */
  readonly diskFreeBytes: number;
  readonly diskSizeBytes: number;
  /** Complete passes of the scan for damage. */
  readonly diskScans?: number;
  /** The size of the files that hold space for a full disk, and the size that they should have. */
  readonly reserveBytes?: number;
  readonly reserveTargetBytes?: number;
  /** Age of the pending write; 0 if there is none. */
  readonly syncPendingMs: number;
  readonly syncMsMax: number;
  readonly outputsHeld: number;
  readonly eventLoopDelayMsMax: number;
  readonly eventLoopDelayMsP99: number;
}
