/*
 * The log of a state machine that runs in transactions. The leader alone runs the user's code, and logs what it did as a
 * *decision*. Replicas only apply decisions, so neither an edit of the code nor a clock can change what the log means.
 *
 * A log begins with entries that every replica executes, and the logs of older releases have only those. To end that, a
 * leader logs `freeze`, after which no entry runs user code, and then its whole state as the *base* of all decisions. A
 * migration logs a new base.
 */
import type { ClientSession, CommandEnd } from "../sessions/client-sessions.ts";
import type { Changes } from "./changes.ts";

/** Announced by a replica whose state machine runs in transactions. */
export const transactionsFeature = "transactions";

/** The other state machines need not have a plain state, so every replica executes their commands. */
export const runsInTransactions = (
  machine: Partial<Record<"name" | "slicing" | "parts" | "polling" | "access" | "onVolume", unknown>>,
): boolean =>
  [machine.slicing, machine.parts, machine.polling, machine.access, machine.onVolume].every((part) => !part);

/** What entries have asked of the state machine, and the next decision must do. */
export interface Owed {
  readonly policy?: unknown;
  readonly floor?: number;
  readonly features?: readonly string[];
}

/** The part of the replicated state that belongs to transactions. */
export interface Transactions {
  /**
   * The index of the last decision, base, `freeze` or epoch. An entry that was made after another one has no effect, so
   * safety doesn't depend on the leader's timing.
   */
  readonly serial: number;
  /** The version of the state's form. Null until the first base is complete. */
  readonly version: number | null;
  readonly dueMs: number;
  /** Why the last decision could not do what is owed, or could not run the timers. */
  readonly fault?: string;
  readonly owed?: Owed;
  /** Set from `freeze` until the first decision. */
  readonly isNew?: true;
}

/** A slice of a base. The last one replaces the state. */
export interface BaseSlice {
  /** The `serial` of the state that it was made from. */
  readonly after: number;
  readonly number: number;
  readonly changes: Changes;
  readonly version: number;
  readonly isLast: boolean;
}

/** Consecutive commands of one session, as in a `CommandRun`. */
export interface DecidedRun {
  readonly session: number;
  readonly doneBelow: number;
  readonly first: number;
  readonly count: number;
  readonly throttle?: NonNullable<ClientSession<unknown>["throttle"]>;
  /** Only for the properties of a simulation. */
  readonly commands?: readonly unknown[];
}

export interface Decision {
  /** The `serial` of the state that it was made on. */
  readonly after: number;
  /** The `index` and the `setting` of the commands' turns. */
  readonly index: number;
  readonly setting?: number;
  readonly changes: Changes;
  readonly runs: readonly DecidedRun[];
  /** The outcomes of the commands of all runs. A duplicate has null, since its session has the outcome. */
  readonly ends: readonly (CommandEnd<unknown> | null)[];
  readonly version: number;
  readonly dueMs: number;
  readonly fault?: string;
  /** Set if what is owed has failed, and so is still owed. */
  readonly owes?: true;
  /** An estimate of the encoded size. */
  readonly bytes: number;
}

/** The state machine's version, and whether it has `migrate`. */
export interface CodeVersion {
  readonly version: number;
  readonly migrates: boolean;
}

/** Whether code may run on a state. Without `migrate`, a newer version must understand the older forms itself. */
export const understands = ({ version, migrates }: CodeVersion, stateVersion: number): boolean =>
  version === stateVersion || (version > stateVersion && !migrates);
