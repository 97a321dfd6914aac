import type { NodeId } from "../../../model/index.ts";
import type { Consistency } from "../../replication/index.ts";
import type { LeaderRequest } from "./leader-request.ts";

/** Receives what a replica pushes for one query. It is called within a step of the client, so it must not make calls. */
export interface Follower<Result> {
  /** The caller's number for the query. */
  readonly call: number;
  readonly onResult: (call: number, result: Result) => void;
  /**
   * Called once for each progress report, with all queries that the report covers. So all followers of a connection
   * must pass the same function.
   */
  readonly onProgress: (calls: readonly number[], position: number) => void;
}

/**
 * The calls of a connection, but without validating and copying each command and query. Those two steps take a tenth of
 * a client's CPU time. Only this package's own clients may skip them, because they build plain data from validated
 * arguments, and never modify it.
 */
export interface CheckedCalls<Command, Answer, Query, Result> {
  /** A command that `waits` has no timeout. */
  readonly execute: (command: Command, signal: AbortSignal | undefined, waits?: boolean) => Promise<Answer>;
  readonly query: (query: Query, consistency: Consistency, signal: AbortSignal | undefined) => Promise<Result>;
  /**
   * The parts of a result, all from one state. A slow reader pauses the connection to that replica, so other calls of the
   * client have to fail over. On PBFT there is one part, since f + 1 replicas have to agree on it.
   */
  readonly stream: (query: Query, consistency: Consistency) => AsyncIterable<Result>;
  /**
   * Subscribes to a query: a replica pushes each new result to `follower`. Ends when the query fails, or when it is
   * answered by a replica that can't push results. Not available on PBFT.
   */
  readonly follow: (query: Query, signal: AbortSignal | undefined, follower: Follower<Result>) => Promise<Result>;
  /** Requests a progress report for the followed queries. */
  readonly askProgress: () => void;
  /** Sends an operator request to the leader; null on PBFT. @throws OperatorError. */
  readonly lead: ((request: LeaderRequest) => Promise<void>) | null;
  /** For each replica that is not connected or is too old: its address and the cause. */
  readonly failures: () => ReadonlyMap<NodeId, string>;
  /** Whether the connection to some replica waits for the first lookup of its name. */
  readonly awaitsLookup: () => boolean;
  /** Aborted when the connection has closed. */
  readonly stopped: AbortSignal;
}

/**
 * The `CheckedCalls` of each connection. The package does not export them, since a command that is not plain data would
 * crash the client.
 */
// biome-ignore lint/suspicious/noExplicitAny: connections to any state machine.
export const checkedCalls: WeakMap<object, CheckedCalls<any, any, any, any>> = new WeakMap();
