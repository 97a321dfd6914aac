/*
 * The entry `quorate/check`: verdicts on recorded histories, and the properties of every protocol.
 */

// Verdicts.

export type { Outcome, Strength, Verdict } from "../tools/checkers/index.ts";

// Custom properties.

export {
  type AnyProperty,
  at,
  type Inspection,
  invariant,
  named,
  type Parameters,
  type ProcessView,
  type Property,
  type PropertyEvent,
  type PropertyKind,
  type Prospect,
  processNames,
  properties,
  type Report,
  type RunSite,
  TooHardError,
  type ViewChange,
  type ViewingProperty,
} from "../tools/checkers/index.ts";
export { ownProperty as property, ownViewing as viewing } from "../tools/checkers/properties/own-property.ts";

// Histories of operations, and specifications of the objects that they use.

export {
  type Applied,
  type Contradiction,
  type History,
  HistoryBuilder,
  HistoryError,
  illegal,
  type Monitor,
  type MonitorVerdict,
  type ObservedOperations,
  type Operation,
  type SequentialObject,
  type Specification,
  SpecificationError,
} from "../tools/checkers/index.ts";
/** Ready-made specifications, each a function of its initial value: `specifications.register(0)`. */
export * as specifications from "../tools/checkers/specifications/index.ts";

// Linearizability.

export {
  type CheckLimits,
  type Culprit,
  checkLinearizability,
  type LinearizabilityVerdict,
  linearizable,
  linearizableCasRegister,
  linearizableRegister,
  type Operations,
} from "../tools/checkers/index.ts";

// Isolation of transactions.

export {
  type ConsistencyModel,
  consistencyModels,
  type TransactionOptions,
  type VersionAssumptions,
} from "../tools/checkers/index.ts";

// Recorded histories of any system, in the formats of `quorate check`.

export {
  checkRecorded,
  checkRecordedTransactions,
  type EventOrder,
  type HistoryFormat,
  HistoryFormatError,
  type HistoryModel,
  InitialValueError,
  type ObjectConsistency,
  type ReadHistoryOptions,
  type RecordedCheck,
  type RecordedHistory,
  type RecordedInput,
  type RecordedOperation,
  type RecordedSpecification,
  type RecordedTransactionsCheck,
  type RecordedVerdict,
  readHistory,
  type TextPosition,
  type ToldCulprit,
  type ToldDependency,
  type ToldOperation,
  type ToldView,
  type TransactionWorkload,
} from "../tools/checkers/recorded/index.ts";

// Properties of links and remote calls.

export {
  eventuallyTimelyDelivery,
  type LinkSpeed,
  latencyBySize,
  timelyDelivery,
} from "../course/textbook/links/network/timing.properties.ts";
export {
  fairLoss,
  fifoDelivery,
  finiteDuplication,
  noCreation,
  noDuplication,
  quiescence,
  reliableDelivery,
  stubbornDelivery,
  survivesRecovery,
} from "../course/textbook/links/properties.ts";
export { sessionLossIsAnnounced, sessionOrder } from "../course/textbook/links/session.properties.ts";
export {
  acknowledgedSurvives,
  answeredWasExecuted,
  codecIsFaithful,
  everyCallEnds,
  executedAtLeastOnce,
  executedAtMostOnce,
  notExecutedLate,
} from "../course/textbook/rpc/properties.ts";

// Properties of clocks.

export {
  panicCorrectsNothing,
  panicIsIndicated,
  slewedNeverGoesBack,
  steppedWithin,
  timingsAreExact,
} from "../course/textbook/clocks/physical/discipline.properties.ts";
export {
  characterisesCausality,
  clockCondition,
  clocksAgree,
  elapsedIsNotNegative,
  everyCommitEnds,
  externallyConsistent,
  monotonicNeverDecreases,
  offsetErrorWithin,
  oneHolder,
  ordersOnlyCausality,
  type StampOrder,
  staysNearTimeOfDay,
  strictOrder,
  totalOrderOfStamps,
} from "../course/textbook/clocks/properties.ts";

// Properties of failure detectors and leader election.

export { eventualStrongAccuracy, strongAccuracy, strongCompleteness } from "../course/textbook/detectors/properties.ts";
export {
  eventualAccuracy,
  eventualAgreement,
  eventualDetection,
  leaderAccuracy,
} from "../course/textbook/election/properties.ts";

// Properties of elections by messages, views and locks.

export { electionProperties } from "../course/textbook/election/election.properties.ts";
export {
  groupMembershipProperties,
  sameMessagesInView,
  viewInclusion,
} from "../course/textbook/membership/view.properties.ts";
export { mutualExclusion, noStarvation } from "../course/textbook/mutex/properties.ts";

// Properties of broadcasts.

export {
  bestEffortBroadcastProperties,
  bestEffortValidity,
  broadcastAgreement,
  broadcastNoCreation,
  broadcastValidity,
  causalOrder,
  fifoOrder,
  gapFreeTotalOrder,
  probabilisticValidity,
  reliableBroadcastProperties,
  totalOrder,
  uniformBroadcastAgreement,
  uniformBroadcastProperties,
  uniformTotalOrder,
} from "../course/textbook/broadcast/properties.ts";
export { byzantineReliableBroadcastProperties } from "../course/textbook/byzantine/broadcast.properties.ts";
export { generalsProperties } from "../course/textbook/byzantine/properties.ts";
export { attackIfNobodyIsCaught, attackTogether, everyGeneralDecides } from "../course/textbook/generals/properties.ts";

// Properties of registers, replication and convergence.

export {
  eventualDelivery,
  type ReplicatedSpecification,
  replicatedCounter,
  replicatedMultiValueRegister,
  replicatedRegister,
  replicatedSet,
  replicatedValue,
  strongConvergence,
  type VisibleUpdate,
} from "../course/textbook/convergence/properties.ts";
export { noInversion, operationTermination, regularValidity } from "../course/textbook/registers/properties.ts";
export { everybodyApplies, sameCommandOrder, sameState } from "../course/textbook/replication/properties.ts";

// Properties of consensus and atomic commit.

export {
  abortValidity,
  commitAgreement,
  commitIntegrity,
  commitTermination,
  commitValidity,
  nonBlocking,
} from "../course/textbook/commit/properties.ts";
export { commandLogProperties } from "../course/textbook/consensus/log/properties.ts";
export {
  consensusProperties,
  consensusSafety,
  type TerminationPremise,
} from "../course/textbook/consensus/properties.ts";

// Properties of Raft.

export {
  configurationFromLog,
  indicationsAreCurrent,
  membershipInvariants,
  oneChangeAtATime,
  snapshotHasConfiguration,
} from "../course/service-scenarios/raft/invariants/membership.ts";
export {
  leaderAsWished,
  membersAsWished,
  nothingTakenInTransfer,
} from "../course/service-scenarios/raft/invariants/operator-requests.ts";
export {
  electionSafety,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  oneVote,
  raftProperties,
  stateMachineSafety,
} from "../course/textbook/consensus/raft/invariants/figure-3.properties.ts";
export {
  committedAgree,
  committedOnQuorum,
  electableIsComplete,
  leaderIsAhead,
  raftInvariants,
  readsAreFresh,
} from "../course/textbook/consensus/raft/invariants/log-safety.properties.ts";

// Properties of replicated services.

export {
  appliedAtMostOnce,
  callsAreAnswered,
  noAlarm,
  outcomesAreTrue,
  sameStateAtIndex,
} from "../course/service-scenarios/replication/properties.ts";

// The same properties, checked on a saved trace.

export {
  checkTrace,
  type TraceReading,
  type TraceVerdict,
  tracePropertiesOf,
} from "../course/textbook/trace-properties.ts";

// Recorded watches, leases and locks.

export {
  type CoordinationRecord,
  type CoordinationVerdict,
  checkCoordination,
  type GuaranteeId,
  type RecordedChange,
} from "../tools/checkers/coordination/index.ts";
