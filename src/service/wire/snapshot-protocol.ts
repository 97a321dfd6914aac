import type { BackupStep, Consistency } from "../replication/index.ts";

/** Asks a replica for a snapshot file. One per connection. */
export interface SnapshotRequest {
  readonly kind: "save snapshot";
  readonly consistency: Consistency;
}

/** The bytes of the file, in order, or the reason why no more follow. */
export type SnapshotResponse =
  | { readonly kind: "snapshot bytes"; readonly bytes: Uint8Array; readonly isLast: boolean }
  | {
      readonly kind: "snapshot refused";
      readonly why: (BackupStep & { readonly kind: "refused" })["why"] | "busy";
      readonly detail?: string;
    };
