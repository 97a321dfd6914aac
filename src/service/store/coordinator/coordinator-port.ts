import type { Port } from "../../../model/index.ts";
import type { CommandOutcome } from "../../replication/outcome.ts";
import type { Bytes, ChangesRequest, KeyValueRefused, StoreAnswer, StoreCommand, StoreEvent } from "../index.ts";

/** A request for a lock. Contenders form a queue of keys with a common prefix. */
export interface LockRequest {
  readonly prefix: Bytes;
  readonly value: Bytes;
  /** Whether to wait if the lock is taken. */
  readonly waits: boolean;
}

/** A lease that is held, with or without a lock. */
export interface Grant {
  readonly lease: number;
  /** The key of the lock; empty without one. */
  readonly key: Bytes;
  /** The fencing token: the revision that created the key. */
  readonly token: number;
}

/** Why a watch, lease or lock has ended. */
export type Ending =
  /** The caller released it. */
  | { readonly kind: "released" }
  /** It was revoked, or no renewal was confirmed in time. */
  | { readonly kind: "lost" }
  /** Another client has the lock, and this one does not wait. */
  | { readonly kind: "taken" }
  | KeyValueRefused
  | Extract<CommandOutcome<never>, { readonly kind: "failed" }>;

/** Watches, leases and locks of one client. The caller gives each an id, and never reuses it. */
export interface Coordinator extends Port {
  readonly requests: {
    /** Starts a watch. */
    readonly watch: (id: number, request: ChangesRequest) => void;
    /** Back-pressure: stops or resumes fetching the events of a watch. */
    readonly setPaused: (id: number, isPaused: boolean) => void;
    /** Requests `progressed` now, for the watches that are not at the current revision. */
    readonly askProgress: () => void;
    /** Acquires a lease, and a lock if one is given. The lease is renewed until it is released. */
    readonly acquire: (id: number, ttlMs: number, lock: LockRequest | null) => void;
    /** Ends a watch, lease or lock, or the wait for one. */
    readonly release: (id: number) => void;
    /** Passes a command on to the store. */
    readonly execute: (id: number, command: StoreCommand) => void;
  };
  readonly indications: {
    /** The next events of a watch: all up to the revision `until`. */
    readonly changed: (id: number, events: readonly StoreEvent[], until: number) => void;
    /** These watches have had all their events up to the revision `until`. */
    readonly progressed: (ids: readonly number[], until: number) => void;
    /** Whether a watch is connected to a replica that is in touch with the leader. A watch starts out disconnected. */
    readonly connected: (id: number, isConnected: boolean) => void;
    /** The lease lasts at least until this reading of the monotonic clock. */
    readonly renewed: (id: number, lease: number, untilMs: number) => void;
    /** The lease, and its lock, are held. */
    readonly acquired: (id: number, grant: Grant) => void;
    /** The last indication for an id. */
    readonly ended: (id: number, ending: Ending) => void;
    /** The outcome of a command. */
    readonly outcome: (id: number, outcome: CommandOutcome<StoreAnswer>) => void;
  };
}
