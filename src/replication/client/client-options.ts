import { assert, type Delay, type IO, type NodeId, type Port, type Sessions } from "../../model/index.ts";
import type { CommandOutcome, QueryOutcome } from "../outcome.ts";
import type { Consistency, ServiceMessage } from "../service-messages.ts";
import type { ClientState } from "./client-state.ts";

/** A replicated service as its user sees it. The user numbers its calls; the number is unique among its pending calls. */
export interface Service<Command, Answer, Query, Result> extends Port {
  readonly requests: {
    /** Executes a command at most once. An `outcome` always follows, unless it `waits`: then it has no timeout. */
    readonly execute: (call: number, command: Command, waits?: boolean) => void;
    /**
     * Asks without changing anything. If it `streams`, each part of a long answer is a `result`. Once the first has come, the
     * query has no timeout, and fails if the connection to that server ends.
     */
    readonly query: (call: number, query: Query, consistency: Consistency, streams?: boolean) => void;
    /** Ends a call at once. What was sent may take effect all the same. */
    readonly cancel: (call: number) => void;
    /** No more commands will follow: the replicas need not remember this client until its session expires. */
    readonly leave: () => void;
  };
  readonly indications: {
    /** The end of a command. */
    readonly outcome: (call: number, outcome: CommandOutcome<Answer>) => void;
    /** The end of a query, unless more parts of its stream will come from the server `moreFrom`. */
    readonly result: (call: number, outcome: QueryOutcome<Result>, moreFrom?: NodeId) => void;
  };
}

/** The decisions of a client that can be wrong by themselves. `copiesAtLarge` is how many copies may still take effect. */
export interface ServiceClientRules {
  /** The number under which a command is sent again. */
  readonly sequenceAgain: (sequence: number, next: () => number) => number;
  /** Whether a command that was refused for its session may move to a new one. */
  readonly mayMove: (copiesAtLarge: number) => boolean;
  /** Whether a command without an answer was certainly not applied. */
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
  /** Whether queries go to all replicas in turn, and not to the leader alone: more throughput, higher latency. */
  readonly spreadsQueries?: boolean;
  /**
   * This many commands, or half as many queries, are sent at once, without waiting for more of the same turn: the replicas begin with them while
   * their user makes more. 256 when absent: smaller batches cost the replicas more time than they save.
   */
  readonly togetherMax?: number;
  /** Joins an answer that the state machine gives in parts. */
  readonly join?: (parts: readonly Result[]) => Result;
  readonly rules?: Partial<ServiceClientRules>;
}

/** The types of the client's module. */
export type ClientSpec<Command, Answer, Query, Result> = {
  provides: Service<Command, Answer, Query, Result>;
  uses: { servers: Sessions<ServiceMessage<Answer, Query, Result>> };
  state: ClientState<Command, Query>;
  timers: { tick: [] };
};

/** Inside the client commands, queries and answers are opaque. */
export type Client = ClientState<unknown, unknown>;
/** What its handlers get as `io`. */
export type ClientIO = IO<ClientSpec<unknown, unknown, unknown, unknown>>;

/** The options, completed. */
export interface Settings {
  readonly servers: readonly NodeId[];
  /** The mean of `retryMs`. */
  readonly tickMs: number;
  readonly timeoutTicks: number;
  readonly retryMs: Delay;
  readonly spreadsQueries: boolean;
  readonly togetherMax: number;
  readonly join: (parts: readonly unknown[]) => unknown;
  readonly rules: ServiceClientRules;
}

/** Without a way to join them, parts are no answer: the first one alone would look like the whole. */
const onlyPart = (parts: readonly unknown[]): unknown => {
  assert(parts.length === 1, `an answer in ${parts.length} parts, and this client was not told how to join them`);
  return parts[0];
};

/** Completes the options of a client. */
export const settingsOf = <Result>(options: ServiceClientOptions<Result>): Settings => {
  const { servers, timeoutMs, retryMs, spreadsQueries = false, togetherMax = 256, rules = {} } = options;
  const tickMs = typeof retryMs === "number" ? retryMs : (retryMs.from + retryMs.to) / 2;
  return {
    servers,
    // One more, since the first tick may come at once.
    timeoutTicks: 1 + Math.ceil(timeoutMs / tickMs),
    tickMs,
    retryMs,
    spreadsQueries,
    togetherMax,
    join: (options.join as Settings["join"] | undefined) ?? onlyPart,
    rules: { ...serviceClientRules, ...rules },
  };
};
