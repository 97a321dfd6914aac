export type { ShardedStore } from "./shard-client.ts";
export type { ShardingOptions } from "./shard-messages.ts";
export { shardedStore } from "./sharded-store.ts";
