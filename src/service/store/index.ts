export * from "./kv/bytes.ts";
export * from "./kv/key-value-machine.ts";
export type { KeyValueState } from "./kv/key-value-state.ts";
export * from "./kv/key-value-types.ts";
export * from "./leases/coordination-types.ts";
