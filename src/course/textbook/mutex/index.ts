export * from "./central-mutex.ts";
export * from "./lamport-mutex.ts";
export * from "./maekawa.ts";
export * from "./mutual-exclusion.ts";
export * from "./ricart-agrawala.ts";
export * from "./suzuki-kasami.ts";
export * from "./token-ring.ts";
