import type { NodeId, Port } from "../../../model/index.ts";

/**
 * Leader election: indicates the leader. A new leader is elected only after the previous one has crashed (LE1, LE2).
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, module 2.7.
 */
export interface LeaderElection extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** `node` leads until it crashes. */
    readonly leader: (node: NodeId) => void;
  };
}

/**
 * An eventual leader detector, Ω: eventually all correct processes trust the same correct process (ELD1, ELD2).
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, module 2.9; Chandra, Hadzilacos, Toueg 1996.
 */
export interface EventualLeaderDetector extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** Replaces the previously trusted process. Until Ω stabilises, other processes may trust a different one. */
    readonly trust: (node: NodeId) => void;
  };
}
