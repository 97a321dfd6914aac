export type { ReplicaReport } from "./client-protocol.ts";
export * from "./cluster-file.ts";
export * from "./configuration-error.ts";
export { addressAt, addressOf, addressText, isPbft, memberMax, securityAt } from "./configuration-fields.ts";
