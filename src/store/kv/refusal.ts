import type { KeyValueState } from "./key-value-state.ts";
import type { KeyValueRefusal, KeyValueRefused } from "./key-value-types.ts";

export const refusal = ({ revision }: KeyValueState, why: KeyValueRefusal): KeyValueRefused => ({
  kind: "refused",
  why,
  revision,
});

/** The refusal of a request for a revision that was compacted. */
export const compactedBefore = (state: KeyValueState, oldest: number): KeyValueRefused => ({
  ...refusal(state, "compacted"),
  oldest,
});

/** Why the store cannot be read as it was at a revision, or null. */
export const revisionRefusal = (state: KeyValueState, revision: number, oldest: number): KeyValueRefused | null => {
  if (revision > state.revision) return refusal(state, "future revision");
  // The current revision is always readable, even if the history is empty and starts only after it.
  const readable = oldest === state.revision + 1 ? state.revision : oldest;
  return revision < readable ? compactedBefore(state, readable) : null;
};
