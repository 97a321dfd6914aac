import type { Space } from "./filling-files.ts";
import type { Routes } from "./routes.ts";

/** Builds that are wrong on purpose: a run must find the fault. */
export const brokenBuilds = [
  "no-sync",
  "stale-reads",
  "lost-events",
  "early-expiry",
  "no-fencing",
  "two-liars",
] as const;

/** One of the broken builds. */
export type Broken = (typeof brokenBuilds)[number];

/** How the replicas agree. */
export type Consensus = "raft" | "pbft";

/** What a replica process is started with. */
export interface ReplicaOrders {
  /** The file of the replica. */
  readonly file: string;
  readonly broken: Broken | null;
  /** A replica on PBFT that lies: to the others and to clients, or to clients only. */
  readonly lies: "to all" | "to clients" | null;
  /** Milliseconds for which the storage keeps a batch back before it is on disk. */
  readonly syncMs: number;
  /** In how many parts a batch then reaches the disk. */
  readonly parts: number;
  /** Entries from one snapshot to the next, and those that stay in the log behind it. */
  readonly snapshotEvery: number;
  readonly entriesKept: number;
  readonly routes: Routes;
}

/** What the run tells a replica process. */
export type ReplicaCommand =
  | { readonly kind: "space"; readonly space: Space }
  | { readonly kind: "routes"; readonly routes: Routes };

/** The state of a replica, as far as the run needs it. */
export interface Standing {
  readonly role: string;
  readonly term: number;
  readonly commit: number;
  readonly hashedAt: number;
  readonly stateHash: number;
  readonly voters: readonly number[];
  readonly votersOutgoing: readonly number[];
  readonly learners: readonly number[];
}

/** What a replica process tells the run. */
export type ReplicaReportLine =
  | { readonly kind: "serving" }
  | { readonly kind: "standing"; readonly standing: Standing }
  | { readonly kind: "mark"; readonly name: string }
  | { readonly kind: "event"; readonly name: string }
  | { readonly kind: "session"; readonly isOpen: boolean; readonly peer: number }
  | { readonly kind: "diverged"; readonly index: number }
  | { readonly kind: "failed"; readonly code: string; readonly message: string };

/** Exit code of a replica that does not accept its data directory, as `quorate serve` has it. */
export const exitRefused = 64;
