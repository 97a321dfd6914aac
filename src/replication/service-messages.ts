import type { CommandEnd, CommandRun } from "./entry.ts";
import type { CommandFailure, QueryFailure } from "./outcome.ts";

/** Why a replica does not take what a client asks: for good, or because another one leads. */
export type Refused<Why> = Why | "not leader";

/**
 * What a query may see. `linearizable`: every command that was answered before it was asked. `serializable`: the state
 * of the replica that answers, which may be behind, at the cost of no message to others.
 */
export type Consistency = "linearizable" | "serializable";

/** What a client says to a replica. */
export type ToReplica<Query> =
  /** Opens a session. `token` is the client's, to know the answer by. */
  | { readonly kind: "open"; readonly token: number }
  | { readonly kind: "execute"; readonly run: CommandRun }
  /** Queries with their numbers, which are the client's. */
  | {
      readonly kind: "query";
      readonly consistency: Consistency;
      readonly ids: readonly number[];
      readonly queries: readonly Query[];
    }
  | { readonly kind: "close"; readonly session: number }
  /** Asks a follower to forward requests to the leader from now on. Only for a replica that offered it by `forwards`. */
  | { readonly kind: "forward" };

/** Who leads, as far as the replica knows. */
export interface LeaderHint {
  readonly leader: number | null;
  /** The replica can forward requests to that leader; absent where it can't, and from releases that never do. */
  readonly forwards?: boolean;
}

/** What a replica says to a client. */
export type ToClient<Answer, Result> =
  | { readonly kind: "opened"; readonly token: number; readonly session: number; readonly commandsMax: number }
  | ({ readonly kind: "open refused"; readonly token: number; readonly why: Refused<CommandFailure> } & LeaderHint)
  /** What came of the commands from number `first` on. */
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
  /** Whole answers to queries, all of the state right after one index. */
  | {
      readonly kind: "results";
      readonly index: number;
      readonly ids: readonly number[];
      readonly results: readonly Result[];
    }
  /** These queries wait for a change, and are answered within `holdMs`. Older clients send no such queries. */
  | { readonly kind: "held"; readonly ids: readonly number[]; readonly holdMs: number }
  /** A part of an answer; the parts of one query follow each other from `number` 0 on. */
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
   * Another one leads, or, where `leader` is the replica that says so, it does itself from now on. What was asked here before
   * and not answered may be applied all the same, and may not.
   */
  | ({ readonly kind: "redirect" } & LeaderHint);

/** What goes between clients and replicas. */
export type ServiceMessage<Answer, Query, Result> = ToReplica<Query> | ToClient<Answer, Result>;
