/* The work that a host does beside applying entries. None of it is part of the replicated state. */
import type { CommandRun } from "../entry.ts";
import type { Handles } from "../transactions/changes.ts";
import type { StateView } from "../transactions/state-view.ts";

/** What a leader asks to be decided. */
export interface Batch {
  readonly timeMs: number;
  readonly runs: readonly CommandRun[];
  readonly setting: number | undefined;
}

/** A base that this leader is making. The state doesn't change meanwhile, so its view needs no protection. */
export interface Basing {
  readonly after: number;
  readonly version: number;
  view: StateView;
  /** The copy for `migrate`, while it is incomplete. */
  copy: Handles | null;
  slices: number;
}

/** The hash of the state right after `index`, as far as it has got. */
export interface Hashing {
  readonly index: number;
  readonly view: StateView;
  hash: number;
}

/** A followed query of a state machine without `polling`. */
export interface LiveQuery {
  readonly query: unknown;
  readonly resultHash: number;
  /** Whether the replica knows that the query must run again. Further entries then cost it nothing. */
  isWoken: boolean;
}
