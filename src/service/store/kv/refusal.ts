import type { EtcdRefusal, EtcdRefused } from "../etcd/etcd-types.ts";
import type { KeyValueState } from "./key-value-state.ts";

export const refusal = ({ revision }: KeyValueState, why: EtcdRefusal): EtcdRefused => ({
  kind: "refused",
  why,
  revision,
});

/** The refusal of a request for a revision that was compacted. */
export const compactedBefore = (state: KeyValueState, oldest: number): EtcdRefused => ({
  ...refusal(state, "compacted"),
  oldest,
});

/** Why the store cannot be read as it was at a revision, or null. */
export const revisionRefusal = (state: KeyValueState, revision: number, oldest: number): EtcdRefused | null => {
  if (revision > state.revision) return refusal(state, "future revision");
  // The current revision is always readable, even if the history is empty and starts only after it.
  const readable = oldest === state.revision + 1 ? state.revision : oldest;
  return revision < readable ? compactedBefore(state, readable) : null;
};
