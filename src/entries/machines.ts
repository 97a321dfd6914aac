/*
 * The entry `quorate/machines`: replicated state machines and their clients.
 */

// Custom state machines.

export {
  type LongPolling,
  type MachineOnVolume,
  MachineStateError,
  type Part,
  type Parts,
  type Slice,
  type Slicing,
  SnapshotVersionError,
  type StateMachine,
  type StateSize,
  type Turn,
  type Volume,
  withFiles,
} from "../service/replication/index.ts";

// The key-value store.

export {
  type Bytes,
  type CoordinationLimits,
  type Keys,
  type KeyValue,
  type KeyValueAnswer,
  type KeyValueCompare,
  type KeyValueLimits,
  type KeyValueOperation,
  type KeyValueRefusal,
  type KeyValueRefused,
  type KeyValueResponse,
  type KeyValueResult,
  type KeyValueState,
  type KeyValueTransaction,
  keyValueMachine,
  type RangeRequest,
  type RangeResponse,
  type Retention,
  type SortTarget,
} from "../service/store/index.ts";

// A replicated service: a state machine above a replicated log.

export {
  type MemberAddress,
  type OperatorAction,
  type ReplicaOptions,
  type ReplicaRules,
  type ReplicaStatus,
  type ReplicatedService,
  replicatedService,
  type ServiceOptions,
  type ServiceReplica,
  type ServiceRules,
  type SessionLimits,
} from "../service/replication/index.ts";

// The client's side: sessions, retries, outcomes.

export {
  type CommandFailure,
  type CommandOutcome,
  type Consistency,
  commandBytesMax,
  type Happened,
  type QueryFailure,
  type QueryOutcome,
  type Service,
  type ServiceClientOptions,
  type ServiceClientRules,
  type ServiceMessage,
} from "../service/replication/index.ts";
