import { assert, type Delay, type IO, type NodeId, type Port, type Sessions } from "../../../model/index.ts";
import type { CommandOutcome, QueryOutcome } from "../outcome.ts";
import type { Consistency, ServiceMessage } from "../service-messages.ts";
import type { ClientState } from "./client-state.ts";

/**
 * The client's interface to a replicated service. The caller gives each call a number that no other pending call has.
 */
export interface Service<Command, Answer, Query, Result> extends Port {
  readonly requests: {
    /** Executes a command at most once. One `outcome` follows. If `waits` is set, the command has no timeout. */
    readonly execute: (call: number, command: Command, waits?: boolean) => void;
    /**
     * Reads the state. If `streams` is set, each part of a long answer is a separate `result`. After the first part,
     * such a query has no timeout, and fails if the connection to its server closes.
     */
    readonly query: (call: number, query: Query, consistency: Consistency, streams?: boolean) => void;
    /**
     * Starts a linearizable query for which the server keeps pushing results, each with `moreFrom`. The query fails
     * with `timeout` if that server is lost or cut off, and with `cancelled` if the caller should simply ask again. The
     * caller resumes it under a new call number. A server that can't push answers only once, as it would a long poll.
     */
    readonly follow?: (call: number, query: Query) => void;
    /** Requests a progress report for the followed queries now. It is omitted if it would repeat the last one. */
    readonly askProgress?: () => void;
    /** Ends a call at once. A command that was already sent may still take effect. */
    readonly cancel: (call: number) => void;
    /** Closes the session, so that the replicas can forget this client before the session expires. */
    readonly leave: () => void;
  };
  readonly indications: {
    /** The outcome of a command. */
    readonly outcome: (call: number, outcome: CommandOutcome<Answer>) => void;
    /** The result of a query. If `moreFrom` is set, that server will send further parts of the stream. */
    readonly result: (call: number, outcome: QueryOutcome<Result>, moreFrom?: NodeId) => void;
    /** These followed queries have had all their results up to a position of the state machine. */
    readonly progressed?: (calls: readonly number[], position: number) => void;
  };
}

/**
 * The client's decisions that a test can override to inject a known bug. `copiesAtLarge` is how many times a command
 * was sent, minus the rejections.
 */
export interface ServiceClientRules {
  /** The sequence number of a retry. */
  readonly sequenceAgain: (sequence: number, next: () => number) => number;
  /** Whether a command may be retried in a new session after its session has expired. */
  readonly mayMove: (copiesAtLarge: number) => boolean;
  /** Whether an unanswered command was certainly not applied. */
  readonly isCertain: (copiesAtLarge: number) => boolean;
}

const serviceClientRules: ServiceClientRules = {
  sequenceAgain: (sequence) => sequence,
  mayMove: (copiesAtLarge) => copiesAtLarge === 0,
  isCertain: (copiesAtLarge) => copiesAtLarge === 0,
};

/** Which replicas a client uses, and how long it waits for them. */
export interface ServiceClientOptions<Result = unknown> {
  readonly servers: readonly NodeId[];
  /** Milliseconds after which a call times out, rounded up to the next tick of `retryMs`. */
  readonly timeoutMs: number;
  /** Milliseconds without any reply after which the client tries the next replica, and between retries without a leader. */
  readonly retryMs: Delay;
  /**
   * Milliseconds before the client resends a command to a replica that has neither answered nor rejected it, on the same
   * connection. The default is 5,000. It can be long, because an open connection loses no messages.
   */
  readonly resendMs?: number;
  /**
   * Whether queries are spread over all replicas. That gives more throughput and higher latency than the leader alone.
   */
  readonly spreadsQueries?: boolean;
  /**
   * The batch size: this many commands, or half as many queries, are sent without waiting for further calls. The
   * default is 256. Smaller batches cost the replicas more time than they save.
   */
  readonly togetherMax?: number;
  /** Joins the parts of a long answer. */
  readonly join?: (parts: readonly Result[]) => Result;
  readonly rules?: Partial<ServiceClientRules>;
}

export type ClientSpec<Command, Answer, Query, Result> = {
  provides: Service<Command, Answer, Query, Result>;
  uses: { servers: Sessions<ServiceMessage<Answer, Query, Result>> };
  state: ClientState<Command, Query>;
  timers: { tick: [] };
};

/** Commands, queries and answers are opaque inside the client. */
export type Client = ClientState<unknown, unknown>;
export type ClientIO = IO<ClientSpec<unknown, unknown, unknown, unknown>>;

/** The options with their defaults filled in. */
export interface Settings {
  readonly servers: readonly NodeId[];
  /** The mean of `retryMs`. */
  readonly tickMs: number;
  readonly timeoutTicks: number;
  readonly retryMs: Delay;
  readonly resendTicks: number;
  readonly spreadsQueries: boolean;
  readonly togetherMax: number;
  readonly join: (parts: readonly unknown[]) => unknown;
  readonly rules: ServiceClientRules;
}

/** The default for `join`. It rejects several parts, because the first part alone would look like the whole answer. */
const onlyPart = (parts: readonly unknown[]): unknown => {
  assert(parts.length === 1, `an answer in ${parts.length} parts, and this client has no \`join\` option`);
  return parts[0];
};

export const settingsOf = <Result>(options: ServiceClientOptions<Result>): Settings => {
  const {
    servers,
    timeoutMs,
    retryMs,
    resendMs = 5_000,
    spreadsQueries = false,
    togetherMax = 256,
    rules = {},
  } = options;
  const tickMs = typeof retryMs === "number" ? retryMs : (retryMs.from + retryMs.to) / 2;
  return {
    servers,
    // Add one tick, because the timer may already be running and fire right after the call starts.
    timeoutTicks: 1 + Math.ceil(timeoutMs / tickMs),
    tickMs,
    retryMs,
    resendTicks: Math.ceil(resendMs / tickMs),
    spreadsQueries,
    togetherMax,
    join: (options.join as Settings["join"] | undefined) ?? onlyPart,
    rules: { ...serviceClientRules, ...rules },
  };
};
