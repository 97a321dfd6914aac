export * from "./consistency/causal-consistency.ts";
export * from "./consistency/pram-consistency.ts";
export * from "./consistency/sequential-consistency.ts";
export * from "./consistency/session-guarantees.ts";
export * from "./history.ts";
export {
  type CheckLimits,
  checkLinearizability,
  type LinearizabilityVerdict,
} from "./linearizability/linearizability.ts";
export type { Culprit } from "./linearizability/linearizability-culprit.ts";
export type {
  Contradiction,
  Monitor,
  MonitorVerdict,
  ObservedOperations,
  SequentialObject,
} from "./linearizability/monitors/monitor.ts";
export { invariant } from "./properties/invariant.ts";
export * from "./properties/linearizability-properties.ts";
export { processNames, withNames } from "./properties/process-names.ts";
export * from "./properties/property.ts";
export * from "./properties/register-linearizability.ts";
export * from "./properties/verdict.ts";
export * from "./recorded/index.ts";
/** Ready-made specifications, each a function of its initial value: `specifications.register(0)`. */
export * as specifications from "./specifications/index.ts";
export * from "./specifications/specification.ts";
export type { TransactionAnomaly } from "./transactions/anomaly.ts";
export * from "./transactions/check-list-append.ts";
export * from "./transactions/check-registers.ts";
export * from "./transactions/consistency-models.ts";
export * from "./transactions/transaction.ts";
export type { VersionAssumptions } from "./transactions/version-order.ts";
