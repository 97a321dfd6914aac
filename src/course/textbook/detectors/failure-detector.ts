import type { NodeId, Port } from "../../../model/index.ts";

/**
 * A perfect failure detector, P: reports crashes, and never retracts a report (PFD1 strong completeness, PFD2 strong
 * accuracy).
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, module 2.6; Chandra, Toueg 1996.
 */
export interface PerfectFailureDetector extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** Final, and never indicated for a live process (PFD2). */
    readonly crash: (node: NodeId) => void;
  };
}

/**
 * An eventually perfect failure detector, ◇P: it may suspect live processes and restore them, but eventually makes no
 * more mistakes (EPFD1 strong completeness, EPFD2 eventual strong accuracy).
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, module 2.8; Chandra, Toueg 1996.
 */
export interface EventuallyPerfectFailureDetector extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** `node` seems to have crashed, but may only be slow. */
    readonly suspect: (node: NodeId) => void;
    /** The suspicion was wrong. */
    readonly restore: (node: NodeId) => void;
  };
}

/** Heartbeat messages of these detectors. */
export type Heartbeat = "request" | "reply";
