import type { Port } from "../../../model/index.ts";

/**
 * Consensus on one value: every process may propose, and all correct processes decide the same value (C1–C4).
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, modules 5.1 and 5.2.
 */
export interface Consensus<V> extends Port {
  readonly requests: {
    /** At most once per process. A different value may be decided. */
    readonly propose: (value: V) => void;
  };
  readonly indications: {
    /**
     * The decided value was proposed by some process (C2). Each process decides at most once (C3), and all decide the
     * same value (C4).
     */
    readonly decide: (value: V) => void;
  };
}
