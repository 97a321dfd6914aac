import type { NodeId, Port } from "../../../model/index.ts";

/** Mutual exclusion: at most one process is in the critical section (ME1), and every request is granted (ME2). */
export interface MutualExclusion extends Port {
  readonly requests: {
    /** Asks to enter. Not allowed while this process waits or is inside. */
    readonly acquire: () => void;
    /** Leaves the critical section. Only allowed after `enter`. */
    readonly release: () => void;
  };
  readonly indications: {
    /** This process is in the critical section until it calls `release`. */
    readonly enter: () => void;
  };
}

/** Where a process is, relative to the critical section. */
export type SectionStatus = "idle" | "waiting" | "inside";

/** A request with its Lamport timestamp. */
export interface TimedRequest {
  readonly time: number;
  readonly node: NodeId;
}

/** The total order of requests: by timestamp, then by process id. */
export const byTimestamp = (a: TimedRequest, b: TimedRequest): number => a.time - b.time || a.node - b.node;
