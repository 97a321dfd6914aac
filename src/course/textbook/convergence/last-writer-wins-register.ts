import type { NodeId } from "../../../model/index.ts";
import type { StateBasedType } from "./replicated-data.ts";

/** The latest write known to a replica. */
export interface LastWrite<V> {
  /** Logical time: larger than that of every write known to its writer. 0 before any write. */
  readonly time: number;
  readonly writer: NodeId;
  readonly value: V | null;
}

/** The decisions that the register's convergence depends on. */
export interface LastWriterWinsRules {
  /** Whether a received write replaces the local one. */
  readonly replaces: (local: LastWrite<unknown>, remote: LastWrite<unknown>) => boolean;
}

const lastWriterWinsRules: LastWriterWinsRules = {
  replaces: (local, remote) => remote.time > local.time || (remote.time === local.time && remote.writer > local.writer),
};

/**
 * A last-writer-wins register: of two concurrent writes one is kept and the other is silently lost. Process ids break
 * ties, so all replicas keep the same one. Time is a Lamport clock stored in the state.
 *
 * Source: Johnson, Thomas 1975, RFC 677; Shapiro, Preguiça, Baquero, Zawirski 2011, specification 8, "LWW-Register".
 */
export const lastWriterWinsRegister = <V>(
  changed: Partial<LastWriterWinsRules> = {},
): StateBasedType<LastWrite<V>, V, V | null> => {
  const rules: LastWriterWinsRules = { ...lastWriterWinsRules, ...changed };
  return {
    name: "last-writer-wins register",
    initial: { time: 0, writer: 0, value: null },
    update: ({ time }, value, { node }) => ({ time: time + 1, writer: node, value }),
    merge: (local, remote) => (rules.replaces(local, remote) ? remote : local),
    value: ({ value }) => value,
  };
};
