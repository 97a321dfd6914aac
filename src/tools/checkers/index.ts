export * from "./consistency/causal-consistency.ts";
export { type CounterIntervalOptions, checkCounterInterval } from "./consistency/counter-interval.ts";
export type { IntervalCulprit, IntervalOptions, IntervalVerdict } from "./consistency/interval-verdict.ts";
export * from "./consistency/pram-consistency.ts";
export type { ReadWriteHistory, ReadWriteInput } from "./consistency/reads-from.ts";
export * from "./consistency/sequential-consistency.ts";
export * from "./consistency/session-guarantees.ts";
export * from "./consistency/set-interval.ts";
export type { SessionKnowledge } from "./consistency/version-knowledge.ts";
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
export * from "./properties/availability.ts";
export * from "./properties/convergence.ts";
export { invariant } from "./properties/invariant.ts";
export * from "./properties/linearizability-properties.ts";
export { processNames, withNames } from "./properties/process-names.ts";
export * from "./properties/property.ts";
export * from "./properties/register-linearizability.ts";
export * from "./properties/verdict.ts";
export * from "./recorded/index.ts";
/** Ready-made specifications, each a function of its initial value: `specifications.register(0)`. */
export * as specifications from "./specifications/index.ts";
export type { RegisterAccess, RegisterView } from "./specifications/register-view.ts";
export * from "./specifications/specification.ts";
export type { DependencyStep, TransactionAnomaly } from "./transactions/anomaly.ts";
export * from "./transactions/check-list-append.ts";
export * from "./transactions/check-registers.ts";
export * from "./transactions/consistency-models.ts";
export type { SnapshotMoment } from "./transactions/snapshot-schedule.ts";
export * from "./transactions/transaction.ts";
export type { TransactionsFound, TransactionsVerdict } from "./transactions/transactions-verdict.ts";
export type { VersionAssumptions } from "./transactions/version-order.ts";
