import type { IO, Port } from "../../model/index.ts";
import type { End, Entry, MemberAddress } from "../entry.ts";
import type { ClientSessions, SessionLimits } from "../sessions/client-sessions.ts";
import type { Slicing, StateHash, StateMachine, StateSize } from "../state-machine.ts";
import type { HeldQueries } from "./held-queries.ts";
import type { Incoming, ServiceData, SnapshotChunk, Taking } from "./service-snapshot.ts";

/** The answer to a query, or a part of it, where the machine had one. */
export type Answered<Result> =
  | { readonly kind: "answer"; readonly result: Result; readonly isLast: boolean }
  /** There is no news yet. `woken` tells when there is. */
  | { readonly kind: "held" }
  /** No connection could carry the result. */
  | { readonly kind: "too large" }
  | { readonly kind: "machine failed" };

/**
 * A state machine with its clients' sessions around it: what every replica has of the service. It does what the log says
 * and nothing else.
 */
export interface HostedMachine<Answer, Query, Result> extends Port {
  readonly requests: {
    /** The entry at the next index. */
    readonly apply: (index: number, entry: Entry) => void;
    /**
     * Answers from the state as it is when this request has its turn; a long answer gives its first part. The first query
     * is `first`, those after it have the next numbers. Once the work exceeds `workMax`, the rest get no answer.
     */
    readonly query: (first: number, queries: readonly Query[], workMax?: number) => void;
    /** The next part of an answer that was not complete, or the answer to a held query. */
    readonly more: (id: number) => void;
    /** Nobody waits for the rest of an answer. */
    readonly drop: (id: number) => void;
    /** Asks for the hash of the state as it is when this request has its turn. */
    readonly askHash: () => void;
    /** Begins a snapshot of the state as it is; one that was under way is dropped. */
    readonly snapshot: () => void;
    /** The next slice of the snapshot that was begun. */
    readonly slice: () => void;
    /** A chunk of a snapshot to go on from. Number 0 forgets the state. */
    readonly restore: (index: number, number: number, chunk: SnapshotChunk, isLast: boolean) => void;
  };
  readonly indications: {
    /** An entry had its turn. */
    readonly applied: (index: number, entry: Entry, end: End<Answer>) => void;
    /** The hash of the state right after an index, the same indexes at every replica. */
    readonly hashed: (index: number, hash: number) => void;
    /** The hash that was asked for, and how large the state is. To ask must end nobody: all replicas of a machine that is at fault would be asked. */
    readonly hashNow: (index: number, hash: StateHash, size?: StateSize | null) => void;
    /** The service's time at which the machine has something to do by itself; only from a machine that says so. */
    readonly due: (timeMs: number) => void;
    /** Where members are reached that came, or moved, since the service began; also after a snapshot was restored. */
    readonly addresses: (addresses: ReadonlyMap<number, MemberAddress>) => void;
    /** The answers to queries that were asked together, or their first parts, from the state right after `index`. */
    readonly answered: (first: number, index: number, answers: readonly Answered<Result>[], work?: number) => void;
    /** These held queries have news, which `more` fetches. */
    readonly woken: (ids: readonly number[]) => void;
    /** The next part of an answer, from the state right after `index`. */
    readonly further: (id: number, index: number, answer: Answered<Result>, work?: number) => void;
    /** A slice of the snapshot that was begun at `index`. */
    readonly sliced: (index: number, number: number, chunk: SnapshotChunk, isLast: boolean) => void;
    /** The snapshot is complete: the state is that right after `index`, and the service's time was this. */
    readonly restored: (index: number, timeMs: number) => void;
  };
}

/** The decisions on which it rests that a command takes effect once, and the same everywhere. */
export interface HostRules {
  /** What the machine is given of a command: the command, whatever this replica's clock shows. */
  readonly resolve: <Command>(command: Command, clockMs: () => number) => Command;
  /** The time by which sessions live: that of the log, not that of the replica. */
  readonly sessionTime: (ofLogMs: number, ofReplicaMs: () => number) => number;
  /** Whether a command in a session that is not known may be applied. */
  readonly appliesUnknown: () => boolean;
  /** Whether the end of a command is remembered. */
  readonly remembers: () => boolean;
  /** What of the sessions goes into a snapshot. */
  readonly kept: <Answer>(sessions: ClientSessions<Answer>) => ClientSessions<Answer>;
  /** What a snapshot is restored into: an empty state, not the one that is there. */
  readonly restoredInto: <State>(empty: State, present: State) => State;
}

/** The correct decisions. */
export const hostRules: HostRules = {
  resolve: (command) => command,
  sessionTime: (ofLogMs) => ofLogMs,
  appliesUnknown: () => false,
  remembers: () => true,
  kept: (sessions) => sessions,
  restoredInto: (empty) => empty,
};

/** How a machine is hosted. The same at every replica of a service. */
export interface MachineHostOptions {
  readonly limits: SessionLimits;
  /** So many entries from one hash of the state to the next, however many commands are in them; the first come earlier. */
  readonly hashEvery: number;
  readonly rules?: Partial<HostRules>;
}

/** An answer that goes in parts, of a state that stands still. */
export interface Answering<State, Query> {
  readonly index: number;
  readonly view: State;
  readonly query: Query;
  readonly cursor: unknown;
}

/** All that a host knows. */
export interface HostState<State, Answer, Query> extends ServiceData<State, Answer> {
  /** Index of the last entry. */
  index: number;
  /** Any client may ask for the status at any rate, and a hash may read the whole state. */
  lastHash: { readonly index: number; readonly hash: StateHash } | null;
  taking: Taking<State> | null;
  incoming: Incoming<State, Answer> | null;
  answering: Map<number, Answering<State, Query>>;
  readonly held: HeldQueries<Query>;
}

/** The types of the host's module. */
export type HostSpec<State, Answer, Query, Result> = {
  provides: HostedMachine<Answer, Query, Result>;
  uses: Record<never, never>;
  state: HostState<State, Answer, Query>;
};

/** Inside the host states, commands, queries and answers are opaque. */
export type Host = HostState<unknown, unknown, unknown>;
/** What its handlers get as `io`. */
export type HostIO = IO<HostSpec<unknown, unknown, unknown, unknown>>;

/** The state machine, and how it is hosted. */
export interface Settings extends Omit<MachineHostOptions, "rules"> {
  readonly machine: StateMachine<unknown, unknown, unknown, unknown, unknown>;
  readonly slicing: Slicing<unknown>;
  readonly rules: HostRules;
}
