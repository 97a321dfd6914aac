export type {
  CallOptions,
  CloseOptions,
  ConnectMachineOptions,
  ConnectOptions,
} from "./client-options.ts";
export * from "./connect.ts";
export * from "./connection/service-connection.ts";
export type { CacheOptions, KeyValueCache } from "./coordination/cache.ts";
export type { Leader, Leadership } from "./coordination/election.ts";
export type { Lease, LeaseInfo, LeaseOptions, ManualLeases } from "./coordination/lease.ts";
export type { Lock, LockOptions } from "./coordination/lock.ts";
export type { Registration, RegistrationOptions } from "./coordination/registration.ts";
export type { Watch, WatchBatch, WatchEvent, WatchOptions } from "./coordination/watch.ts";
export type { BytesLike, Entry, KeySelector } from "./kv/entries.ts";
export * from "./kv/key-value-client.ts";
export {
  type BranchResults,
  compare,
  op,
  type PutOptions,
  type RangeResult,
  type ReadOptions,
  type StoreOperation,
} from "./kv/operations.ts";
export {
  CompactedError,
  KeyValueError,
  LeaseLostError,
  LockLostError,
  UnsupportedError,
} from "./kv/store-errors.ts";
export type { Transaction } from "./kv/transaction.ts";
export * from "./service-errors.ts";
