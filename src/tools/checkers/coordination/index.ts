export * from "./check-coordination.ts";
export type { GuaranteeId } from "./guarantees.ts";
export type { CoordinationRecord, RecordedChange } from "./records.ts";
