import type { AccessRefusal } from "./access-control.ts";
import type { SnapshotChunk } from "./apply/service-snapshot.ts";
import type { StateSize } from "./state-machine.ts";

/** A replica's answer in the course of a backup: the backup has begun, here are its next chunks, or it has failed. */
export type BackupStep =
  /** The backup has the state right after `index`. */
  | {
      readonly kind: "begun";
      readonly index: number;
      readonly machine: string;
      readonly version: number;
      readonly size: StateSize | null;
      /** The state comes in chunks of the kind `changes`. */
      readonly hasChanges?: true;
    }
  | { readonly kind: "chunks"; readonly chunks: readonly SnapshotChunk[]; readonly isLast: boolean }
  | {
      readonly kind: "refused";
      readonly why: "not ready" | "machine failed" | AccessRefusal;
      readonly detail?: string;
    };
