import type { Port } from "../../../model/index.ts";

/** Registers with names. Each process has at most one pending operation. */
export interface SharedMemory<V> extends Port {
  readonly requests: {
    /** Starts a read, which ends with `readReturn`. */
    readonly read: (key: string) => void;
    /** Starts a write, which ends with `writeReturn`. */
    readonly write: (key: string, value: V) => void;
  };
  readonly indications: {
    /** Null if the key was never written. */
    readonly readReturn: (value: V | null) => void;
    /** The process may continue. When others see the write depends on the consistency model. */
    readonly writeReturn: () => void;
  };
}
