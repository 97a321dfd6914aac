import type { Port } from "../../../model/index.ts";
import type { Dot, Seen } from "./seen.ts";

/**
 * A replica of shared data that answers immediately, even if the network is down, and converges later: replicas that
 * have seen the same updates show the same value (SEC1), and an update seen by one replica eventually reaches all
 * (SEC2).
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, Conflict-free Replicated Data Types: strong eventual consistency.
 */
export interface ReplicatedData<Update, Value> extends Port {
  readonly requests: {
    /** Takes effect here immediately, and at the other replicas later. */
    readonly update: (update: Update) => void;
  };
  readonly indications: {
    /** The replica's current value, and the updates that it has seen. */
    readonly changed: (value: Value, seen: Seen) => void;
  };
}

/**
 * A data type whose replicas exchange whole states. The states form a join semilattice with `merge` (idempotent,
 * commutative, associative), and `update` only moves up in it. So lost, duplicated and reordered states do no harm. All
 * functions are pure. Shapiro et al. 2011, section 2.1 (CvRDT).
 */
export interface StateBasedType<State, Update, Value> {
  readonly name: string;
  readonly initial: State;
  /** `dot` identifies this update uniquely among all replicas. */
  readonly update: (state: State, update: Update, dot: Dot) => State;
  /** The least upper bound: exactly the updates that either side has seen. */
  readonly merge: (local: State, remote: State) => State;
  /** The value shown to readers. */
  readonly value: (state: State) => Value;
  /**
   * Removes data, such as tombstones, that is needed only as long as some replica hasn't seen an update. `mayForget`
   * returns whether all replicas have seen that update.
   */
  readonly collect?: (state: State, mayForget: (dot: Dot) => boolean) => State;
}

/**
 * A data type whose replicas exchange operations: `prepare` runs at the replica of the update, `apply` at all.
 * Concurrent operations must commute. The others must arrive in causal order, each exactly once. All functions are
 * pure. Shapiro et al. 2011, section 2.2 (CmRDT).
 */
export interface OperationBasedType<State, Update, Operation, Value> {
  readonly name: string;
  readonly initial: State;
  /** The operation that all replicas will apply, computed from the local state. Has no side effects. */
  readonly prepare: (state: State, update: Update, dot: Dot) => Operation;
  /** Applies an operation, at the local replica and the others. */
  readonly apply: (state: State, operation: Operation) => State;
  /** The value shown to readers. */
  readonly value: (state: State) => Value;
}

/** A state-based type whose updates are small states. Almeida, Shoker, Baquero 2018, Delta State Replicated Data Types. */
export interface DeltaType<State, Update, Value> extends StateBasedType<State, Update, Value> {
  /** What the update adds: merging it into `state` gives the same as `update`. */
  readonly delta: (state: State, update: Update, dot: Dot) => State;
}
