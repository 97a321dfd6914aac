import type { CommandOutcome, QueryOutcome } from "../../../../service/replication/outcome.ts";
import type { Consistency } from "../../../../service/replication/service-messages.ts";
import type { Ending, Grant, LockRequest } from "../../../../service/store/coordinator/coordinator-port.ts";
import type { AnyCommand } from "../../../../service/store/etcd/dialect.ts";
import type {
  ChangesRequest,
  StoreAnswer,
  StoreEvent,
  StoreResult,
} from "../../../../service/store/leases/coordination-types.ts";
import type { ModelQuery } from "../coordination-model.ts";

/** A request that a client made. */
export type Asked = Readonly<
  | { kind: "execute"; command: AnyCommand }
  | { kind: "query"; query: ModelQuery; consistency: Consistency }
  | { kind: "watch"; request: ChangesRequest }
  | { kind: "acquire"; ttlMs: number; lock: LockRequest | null }
>;

/** What happened to a request afterwards. */
export type Followed = Readonly<
  | { kind: "outcome"; outcome: CommandOutcome<StoreAnswer> }
  | { kind: "result"; outcome: QueryOutcome<StoreResult> }
  | { kind: "changed"; events: readonly StoreEvent[]; until: number }
  | { kind: "renewed"; lease: number; forMs: number }
  | { kind: "acquired"; grant: Grant }
  | { kind: "release" }
  | { kind: "ended"; ending: Ending }
>;

/**
 * Everything that a client has asked and received, by the id of the request. A property can observe only one port, and
 * the store's properties observe the replicas' log. So they read this journal from the client's state.
 */
export type Journal = (readonly [id: number, record: Asked | Followed])[];
