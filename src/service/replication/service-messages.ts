import type { CommandEnd, CommandRun } from "./entry.ts";
import type { CommandFailure, QueryFailure } from "./outcome.ts";

/** Why a replica rejects a request: one of the failures in `Why`, or because it is not the leader. */
export type Refused<Why> = Why | "not leader";

/**
 * The guarantee of a query. `linearizable`: it sees every command that was answered before the query started.
 * `serializable`: it sees the local state of one replica, which may be stale, and costs no messages between replicas.
 */
export type Consistency = "linearizable" | "serializable";

/** A message from a client to a replica. */
export type ToReplica<Query> =
  /** Opens a session. The reply repeats `token`. */
  | { readonly kind: "open"; readonly token: number }
  | { readonly kind: "execute"; readonly run: CommandRun }
  /** A batch of queries. The client chooses the ids. */
  | {
      readonly kind: "query";
      readonly consistency: Consistency;
      readonly ids: readonly number[];
      readonly queries: readonly Query[];
      /** Asks for `pushed` results. */
      readonly follows?: boolean;
    }
  /** Ends followed queries. This message and the next are sent only to a replica that has pushed a result. */
  | { readonly kind: "unfollow"; readonly ids: readonly number[] }
  /** Asks for a `progress` message that covers all commands answered so far. Ignored if the client follows no query. */
  | { readonly kind: "ask progress" }
  | { readonly kind: "close"; readonly session: number }
  /**
   * Asks a follower to forward this client's requests to the leader. Sent only to a replica that has set `forwards`.
   */
  | { readonly kind: "forward" };

/** The leader, as far as the replica knows. */
export interface LeaderHint {
  readonly leader: number | null;
  /**
   * Whether the replica can forward requests to that leader. Absent if it cannot, and in releases without forwarding.
   */
  readonly forwards?: boolean;
}

/** A message from a replica to a client. */
export type ToClient<Answer, Result> =
  | { readonly kind: "opened"; readonly token: number; readonly session: number; readonly commandsMax: number }
  | ({ readonly kind: "open refused"; readonly token: number; readonly why: Refused<CommandFailure> } & LeaderHint)
  /** The outcomes of consecutive commands, starting at sequence number `first`. */
  | {
      readonly kind: "executed";
      readonly session: number;
      readonly first: number;
      readonly ends: readonly CommandEnd<Answer>[];
    }
  /** These copies of the commands were not applied and never will be. Earlier copies may have been. */
  | ({
      readonly kind: "commands refused";
      readonly session: number;
      readonly first: number;
      readonly count: number;
      readonly why: Refused<CommandFailure>;
    } & LeaderHint)
  /** Complete answers to queries, all read from the state right after `index`. */
  | {
      readonly kind: "results";
      readonly index: number;
      readonly ids: readonly number[];
      readonly results: readonly Result[];
    }
  /** These queries wait for a change, and are answered within `holdMs`. */
  | { readonly kind: "held"; readonly ids: readonly number[]; readonly holdMs: number }
  /** The next results of followed queries. From the first one on, `progress` is sent about once in `holdMs`. */
  | {
      readonly kind: "pushed";
      readonly index: number;
      readonly ids: readonly number[];
      readonly results: readonly Result[];
      readonly holdMs: number;
    }
  /** All results up to `position` were pushed, for each query that has had a result and is not in `behind`. */
  | { readonly kind: "progress"; readonly position: number; readonly behind: readonly number[] }
  /** The replica has ended a followed query. To learn why, the client asks again from its current position. */
  | { readonly kind: "unfollowed"; readonly id: number }
  /** A part of a long answer. The parts of a query are numbered from 0 and sent in order. */
  | {
      readonly kind: "part";
      readonly id: number;
      readonly index: number;
      readonly number: number;
      readonly result: Result;
      readonly isLast: boolean;
    }
  | ({
      readonly kind: "queries refused";
      readonly ids: readonly number[];
      readonly why: Refused<QueryFailure>;
    } & LeaderHint)
  /**
   * The leader has changed, possibly to the sender itself. The client must retry its pending requests, which may or may
   * not have been applied.
   */
  | ({ readonly kind: "redirect" } & LeaderHint);

/** A message between a client and a replica, in either direction. */
export type ServiceMessage<Answer, Query, Result> = ToReplica<Query> | ToClient<Answer, Result>;
