import type { NodeId, Port } from "../../../model/index.ts";

/**
 * Interactive consistency: the commander gives an order, and every loyal lieutenant obeys one. All loyal lieutenants
 * obey the same order (IC1). If the commander is loyal, it is the commander's order (IC2).
 *
 * Source: Lamport, Shostak, Pease 1982, The Byzantine Generals Problem, section 1.
 */
export interface ByzantineGenerals<V> extends Port {
  readonly requests: {
    /** For the commander only. A traitor may give different orders to different lieutenants. */
    readonly order: (value: V) => void;
  };
  readonly indications: {
    /** The order that a lieutenant carries out after the last round, or the fallback if no order has a majority. */
    readonly obey: (value: V) => void;
  };
}

/** The options shared by all generals. */
export interface Council<V> {
  readonly commander: NodeId;
  /** How often an order is relayed: the maximum number of traitors. */
  readonly m: number;
  /** Milliseconds per round. Must exceed the longest message delay, because a late message counts as missing. */
  readonly roundMs: number;
  /** The order to obey if none arrived or none has a majority. */
  readonly fallback: V;
}
