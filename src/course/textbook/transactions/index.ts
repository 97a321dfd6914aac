export { type SnapshotIsolationOptions, snapshotIsolation } from "./snapshot-isolation.ts";
export type { StoreOperation, TransactionalStore } from "./transactional-store.ts";
export { type TwoPhaseLockingOptions, twoPhaseLocking } from "./two-phase-locking.ts";
