// Part of `quorate/protocols`: replication without consensus, non-blocking commit, concurrency control and sharding.

export {
  type PaxosCommitOptions,
  paxosCommit,
  type ThreePhaseOptions,
  threePhaseCommit,
} from "../../course/textbook/commit/index.ts";
export {
  type ChainOptions,
  chainReplication,
  type PrimaryBackupOptions,
  primaryBackup,
  type ReplicatedList,
} from "../../course/textbook/replication/index.ts";
export { type ShardedStore, type ShardingOptions, shardedStore } from "../../course/textbook/sharding/index.ts";
export {
  type SnapshotIsolationOptions,
  type StoreOperation,
  snapshotIsolation,
  type TransactionalStore,
  type TwoPhaseLockingOptions,
  twoPhaseLocking,
} from "../../course/textbook/transactions/index.ts";
