import type { Port } from "../../../model/index.ts";

/**
 * The interface of all shared registers: safe, regular and atomic (Lamport 1986, On Interprocess Communication; Cachin,
 * Guerraoui, Rodrigues 2011, chapter 4). They differ only in their properties. Each process has at most one pending
 * operation. A register that was never written reads null.
 */
export interface Register<V> extends Port {
  readonly requests: {
    /** Starts a read, which ends with `readReturn`. */
    readonly read: () => void;
    /**
     * Starts a write, which ends with `writeReturn`. The result of concurrent reads depends on the register's strength.
     */
    readonly write: (value: V) => void;
  };
  readonly indications: {
    /** Null if the register was never written. */
    readonly readReturn: (value: V | null) => void;
    /** The pending write has completed. */
    readonly writeReturn: () => void;
  };
}

/**
 * A register with compare-and-set: `cas` takes effect only if the register holds `expected`, and reports whether it
 * did. It can't be built from read/write registers (Herlihy 1991, Wait-Free Synchronization: consensus number ∞ against
 * 1).
 */
export interface CompareAndSetRegister<V> extends Port {
  readonly requests: {
    /** Starts a read, which ends with `readReturn`. */
    readonly read: () => void;
    /** Starts an unconditional write, which ends with `writeReturn`. */
    readonly write: (value: V) => void;
    /** Starts a conditional write, which ends with `casReturn`. */
    readonly cas: (expected: V | null, value: V) => void;
  };
  readonly indications: {
    /** Null if the register was never written. */
    readonly readReturn: (value: V | null) => void;
    /** The pending write took effect. */
    readonly writeReturn: () => void;
    /** Whether the register held `expected`, so that the write took effect. */
    readonly casReturn: (done: boolean) => void;
  };
}
