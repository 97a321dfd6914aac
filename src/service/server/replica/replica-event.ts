import type { NodeId } from "../../../model/index.ts";
import type { Repair } from "../../consensus/raft/index.ts";

/** An event for operators from the replica itself. */
export type ReplicaEvent =
  /** A line of the log about an election, a peer, a change or a request. Its words may change with a release. */
  | {
      readonly kind: "notice";
      readonly level: "info" | "warn" | "error";
      readonly text: string;
      /** The line is about a start or a stop, or every replica writes one like it for the same event. */
      readonly isRoutine?: true;
    }
  | { readonly kind: "client refused"; readonly error: Error }
  /** The state machine threw, or its answer is not plain data. `untold` counts the errors since the last report. */
  | { readonly kind: "machine failed"; readonly error: unknown; readonly untold: number }
  /** The certificate or the CA expires within thirty days. Reported at the start and once a day. */
  | { readonly kind: "certificate expires"; readonly atMs: number; readonly remedy: string }
  /** The store could run out of memory before it reaches its quota. Reported at the start. */
  | { readonly kind: "quota exceeds memory"; readonly message: string }
  /** Access control is enabled, but any process can pose as a replica. Reported once after each start. */
  | { readonly kind: "access control without tls" }
  /** A read or the scan has met damage, in `file` if that is known. The replica starts again within its process. */
  | { readonly kind: "restarts for repair"; readonly finding: string; readonly file?: string }
  /** The replica repairs its disk, or with null, has done so. */
  | { readonly kind: "repairing"; readonly repair: Repair | null }
  /** A follower of this leader has lost entries that it had acknowledged. */
  | { readonly kind: "entries lost"; readonly peer: NodeId }
  /** ALARM: another replica has a different state after the same entries. */
  | { readonly kind: "diverged"; readonly index: number; readonly peer: NodeId };

export type LogLevel = Extract<ReplicaEvent, { kind: "notice" }>["level"];
