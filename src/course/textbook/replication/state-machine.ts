import type { Port } from "../../../model/index.ts";

/**
 * A state machine to replicate: its initial state, how a command changes the state, and the command's result. It must
 * be deterministic and free of side effects: if the same state and command gave different results, the replicas would
 * diverge forever. Everything is plain data.
 */
export interface StateMachine<State, Command, Result> {
  readonly name: string;
  readonly initial: State;
  /** Applies one command. */
  readonly apply: (state: State, command: Command) => Applied<State, Result>;
}

/** The state after a command, and the command's result. */
export interface Applied<State, Result> {
  readonly state: State;
  readonly result: Result;
}

/**
 * A replicated service: the caller of a command receives its result once the command has been applied (RSM2). All
 * replicas apply the same commands in the same order (RSM1), so their states are equal (SMR1).
 *
 * Source: Schneider 1990, Implementing Fault-Tolerant Services Using the State Machine Approach; Cachin, Guerraoui,
 * Rodrigues 2011, module 6.2.
 */
export interface ReplicatedService<Command, Result> extends Port {
  readonly requests: {
    /** Every replica will apply the command, after those ordered before it. */
    readonly execute: (command: Command) => void;
  };
  readonly indications: {
    /**
     * The result of a command of this process. Results arrive in the order of its commands if the broadcast is FIFO.
     */
    readonly output: (result: Result) => void;
    /**
     * This replica applied a command of any process. `stateHash` is the hash of the new state, used to detect
     * divergence.
     */
    readonly applied: (command: Command, result: Result, stateHash: number) => void;
  };
}
