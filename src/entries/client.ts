/*
 * The entry `quorate/client`: clients of a cluster.
 */

// The key-value store.

export {
  type BytesLike,
  type Entry,
  KeyValueClient,
  KeyValueError,
  type RangeOptions,
} from "../service/client/index.ts";
export type { KeyValueRefusal } from "../service/store/index.ts";

// Transactions, watches, leases, locks and elections.

export {
  type BranchResults,
  type CacheOptions,
  CompactedError,
  compare,
  type KeySelector,
  type KeyValueCache,
  type Leader,
  type Leadership,
  type Lease,
  type LeaseInfo,
  LeaseLostError,
  type LeaseOptions,
  type Lock,
  LockLostError,
  type LockOptions,
  type ManualLeases,
  op,
  type PutOptions,
  type RangeResult,
  type ReadOptions,
  type Registration,
  type RegistrationOptions,
  type StoreOperation,
  type Transaction,
  UnsupportedError,
  type Watch,
  type WatchBatch,
  type WatchEvent,
  type WatchOptions,
} from "../service/client/index.ts";

// Any replicated service.

export {
  type CallOptions,
  type CloseOptions,
  type ConnectMachineOptions,
  type ConnectOptions,
  connect,
  type MembersChange,
  ServiceConnection,
} from "../service/client/index.ts";
export type { Consistency } from "../service/replication/index.ts";

// The file that says where the replicas are.

export { type ClusterFile, type ClusterMember, readClusterFile } from "../service/wire/index.ts";

// Errors, and what they say about the command.

export { ArgumentError } from "../model/arguments/argument-error.ts";
export { ClientClosedError, CommandError, OperatorError, QueryError } from "../service/client/index.ts";
export type { CommandFailure, Happened, QueryFailure } from "../service/replication/index.ts";
export { ConfigurationError } from "../service/wire/index.ts";
