export type { ChainOptions } from "./chain-master.ts";
export { chainReplication } from "./chain-replication.ts";
export * from "./compare-and-set.ts";
export { primaryBackup } from "./primary-backup.ts";
export type { ReplicatedList } from "./replicated-list.ts";
export * from "./replicated-state-machine.ts";
export * from "./state-machine.ts";
export type { PrimaryBackupOptions } from "./view-service.ts";
