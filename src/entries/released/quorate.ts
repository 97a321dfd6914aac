/*
 * Names that 0.1.0 exported from `quorate`. They keep working, and the documentation leaves them out. The build marks
 * each name as deprecated, with the notice above its list.
 */

/** @deprecated Import it from `quorate/model`. */

// biome-ignore format: one name a line would take pages
export {
  type Answer, type AnyBound, type Append, anything, applyFrame, type Blueprint, type Channel, type Choices,
  type ClockKind, type Decision, DIFFERENCES_MAX, type DiskImage, type DurableNotice, decode, derivedSeed,
  describeModel, diffPlain, type Edit, type Ends, type EventId, edited, encode, type FamilyIO, type Frame, fieldsOf,
  following, freeze, harmless, hashPlain, type Incarnation, isAtMostAsWeakAs, kindsOf, type LogImage, type LogIO,
  listOf, type Message, type ModuleDescription, type ModuleImage, marksOf, modulesOf, type NodeHost, NodeMachine,
  type NodeOptions, networkModels, nodeModels, Odometer, type Output, OutputGate, observing, optional,
  type PlainDifference, type Ports, type Program, perNode, programOf, type RecordIO, recording, type Shape, type Spec,
  type Storage, seeded, signedOf, someBytes, type TimerIO, type TraceHeader, type TraceKind, timingModels,
  traceFormat, traceVersion, type Write, wholeNumber,
} from "../model.ts";

/** @deprecated Import it from `quorate/check`. */

// biome-ignore format: one name a line would take pages
export {
  type AnomalyKind, type Applied, abortValidity, acknowledgedSurvives, anomaliesForbiddenBy, appliedAtMostOnce,
  attackIfNobodyIsCaught, attackTogether, bestEffortBroadcastProperties, bestEffortValidity, binomial,
  broadcastAgreement, broadcastNoCreation, broadcastValidity, byzantineReliableBroadcastProperties,
  type CausalCulprit, type CausalLimits, type CausalVerdict, type ConsistencyModel, type ConvergenceVerdict,
  type CounterIntervalOptions, type Culprit, type CycleKind, type CycleVariant, callsAreAnswered, causalOrder,
  characterisesCausality, checkCausalConsistency, checkConvergence, checkCounterInterval, checkEventualDelivery,
  checkListAppend, checkMonotonicReads, checkMonotonicWrites, checkPramConsistency, checkReadYourWrites,
  checkRecorded, checkRecordedTransactions, checkRegisters, checkSequentialConsistency, checkSetInterval, checkTrace,
  checkWritesFollowReads, clockCondition, clocksAgree, codecIsFaithful, commitAgreement, commitIntegrity,
  commitTermination, committedAgree, committedOnQuorum, commitValidity, configurationFromLog, consensusSafety,
  consistencyModels, cycleKinds, type DependencyStep, drawsMax, elapsedIsNotNegative, electableIsComplete,
  electionSafety, estimateUnavailability, eventualAccuracy, eventualAgreement, eventualDelivery, eventualDetection,
  eventuallyTimelyDelivery, eventualStrongAccuracy, everybodyApplies, everyCallEnds, everyCommitEnds,
  everyGeneralDecides, executedAtLeastOnce, executedAtMostOnce, externallyConsistent, fairLoss, fifoDelivery,
  fifoOrder, finiteDuplication, gapFreeTotalOrder, generalsProperties, guessModel, type HistoryFormat,
  HistoryFormatError, type HistoryModel, historyFormats, historyModels, type IntervalCulprit, type IntervalOptions,
  type IntervalVerdict, type LinkSpeed, type ListAppendOperation, type ListAppendTransaction, latencyBySize,
  leaderAccuracy, leaderAppendOnly, leaderAsWished, leaderCompleteness, leaderIsAhead, linearizableCasRegister,
  linearizableRegister, logMatching, membersAsWished, membershipInvariants, modelsRuledOutBy, monotonicNeverDecreases,
  noAlarm, noCreation, noDuplication, noInversion, nonBlocking, notExecutedLate, nothingTakenInTransfer,
  type ObjectConsistency, type ObjectRules, type Operations, objectConsistencies, offsetErrorWithin, oneChangeAtATime,
  oneHolder, oneVote, operationTermination, ordersOnlyCausality, outcomesAreTrue, type Parameters,
  type PlainAnomalyKind, type PramCulprit, type PramVerdict, type PropertyKind, panicCorrectsNothing,
  panicIsIndicated, probabilisticValidity, probabilityOfAtLeast, probabilityOfDown, quiescence, type ReadWriteHistory,
  type ReadWriteInput, type RecordedCheck, type RecordedHistory, type RecordedInput, type RecordedOperation,
  type RecordedSpecification, type RecordedVerdict, type RegisterOperation, type RegisterOptions,
  type RegisterTransaction, type ReplicaState, type ReplicatedSpecification, type RunSite, raftInvariants,
  raftProperties, readHistory, readsAreFresh, regularValidity, reliableBroadcastProperties, reliableDelivery,
  replicatedCounter, replicatedMultiValueRegister, replicatedRegister, replicatedSet, replicatedValue,
  type SequentialCulprit, type SequentialVerdict, type SerialView, type SessionCulprit, type SessionKnowledge,
  type SessionVerdict, type SetIntervalOptions, type SnapshotMoment, type StampOrder, sameCommandOrder, sameState,
  sameStateAtIndex, sessionLossIsAnnounced, sessionOrder, slewedNeverGoesBack, stateMachineSafety, staysNearTimeOfDay,
  steppedWithin, strictOrder, strongAccuracy, strongCompleteness, strongConvergence, stubbornDelivery,
  survivesRecovery, type TerminationPremise, type TextPosition, type ToldCulprit, type ToldDependency,
  type ToldOperation, type ToldView, type TraceReading, type TraceVerdict, type Transaction, type TransactionAnomaly,
  type TransactionOptions, type TransactionsFound, type TransactionsVerdict, type TransactionValue,
  type TransactionWorkload, timelyDelivery, timingsAreExact, totalOrder, totalOrderOfStamps, tracePropertiesOf,
  tracePropertyNames, transactionBytesMaxDefault, type Unavailability, unavailability, uniformBroadcastAgreement,
  uniformBroadcastProperties, uniformTotalOrder, type VersionAssumptions, type ViewChange, type VisibleUpdate,
} from "../check.ts";

/** @deprecated Import it from `quorate/simulate`. */

// biome-ignore format: one name a line would take pages
export {
  type Behaviour, type DelayDistribution, dialDefinitions, dialNames, dialsOf, type ExpectedCounterexample,
  eventsMaxDefault, type FaultBudget, type FaultKind, firstDifference, type Goal, type Limit, type NotClaimed,
  type ParameterDefinition, type ParameterDefinitions, type PartitionForm, parseParameter, type RunHash,
  type RunInput, type RunSource, runHashes, runWith, type ShrinkBudget, type StateSearch, signSymbolically, traceOf,
  verifySymbolically,
} from "../simulate.ts";

/** @deprecated Import it from `quorate/explore`. */

// biome-ignore format: one name a line would take pages
export {
  abdReference, type Cut, decideLiveness, type ExploredRun, explorePacked, type Growth, type LivenessFinding,
  managersMax, type NetworkKind, type PackedInvariant, type PackedOptions, type PackedResult, type PackedSystem,
  paxosReference, type ReductionEffort, type ReductionReport, type StageReport, singleCopyReference, twoPhaseCommit,
} from "../explore.ts";

/** @deprecated Import it from `quorate/machines`. */

// biome-ignore format: one name a line would take pages
export {
  type Bytes, bytesOf, type CommandFailure, type CommandOutcome, type Consistency, commandBytesMax, type Happened,
  type Keys, type KeyValue, type KeyValueAnswer, type KeyValueCompare, type KeyValueLimits, type KeyValueOperation,
  type KeyValueRefusal, type KeyValueResponse, type KeyValueResult, type KeyValueState, type KeyValueTransaction,
  keyValueLimits, keyValueMachine, MachineStateError, type MemberAddress, type OperatorAction, type Part, type Parts,
  type QueryFailure, type QueryOutcome, type RangeRequest, type RangeResponse, type ReplicaOptions, type ReplicaRules,
  type ReplicaStatus, type ReplicatedService, replicatedService, type Service, type ServiceClientOptions,
  type ServiceClientRules, type ServiceMessage, type ServiceOptions, type ServiceReplica, type ServiceRules,
  type SessionLimits, type Slice, type Slicing, SnapshotVersionError, type SortTarget, type StateHash, serviceClient,
} from "../machines.ts";

/** @deprecated Import it from `quorate/scenarios`. */

// biome-ignore format: one name a line would take pages
export {
  type Performance, perform, raftExercises, raftSituations, type Situation, twoGeneralsOf,
} from "../scenarios.ts";

/** @deprecated Import it from `quorate/trace`. */

// biome-ignore format: one name a line would take pages
export {
  type Causality, type ChainLink, causalityOf, causalSlice, chainText, EXPORT_EVENTS_MAX, eventText, exportFormats,
  exportJson, exportMermaid, exportPerfetto, exportShiviz, exportSvg, SVG_EVENTS_MAX, type SvgOptions,
  TRACE_EVENTS_MAX, TRACE_LINE_LENGTH_MAX, TraceReader, traceLines, VECTOR_ENTRIES_MAX,
} from "../trace.ts";

/** @deprecated Internal to quorate. Use `NodeMachine`, `encode` or `hashPlain` from `quorate/model`. */

// biome-ignore format: one name a line would take pages
export {
  applyWrite, blueprintOf, ChannelTable, childPath, copyImage, decodeWithin, describe, type EncodeOptions,
  type EncodeTarget, type ErasedModule, encodeCompact, encodeInto, erase, hashPlain53, hashText, hashWord,
  type Instance, logImage, markName, moduleImage, readUtf8, refusalOf, type Site, sharedAt, type TimerBox, timerBox,
  toHex, toHex53,
} from "./model.ts";

/** @deprecated Internal to quorate. Use `checkListAppend` or `checkLinearizability` from `quorate/check`. */

// biome-ignore format: one name a line would take pages
export {
  cyclesForbiddenBy, describeOperation, type HistoryPage, historyPage, isDetermined, orderedByEvents, ownModel,
  type RecordedCall, type RegisterAccess, type RegisterView, raftViews, type SourceText, specificationOf,
  type Translated, tellRecorded, tellRecordedTransactions, variantsOf,
} from "./check.ts";

/** @deprecated Internal to quorate. Use `runOnce` or `runWith` from `quorate/simulate`. */

// biome-ignore format: one name a line would take pages
export {
  Adversary, Carrier, causalPast, countEvents, declaredFaults, dialsOfRun, drawPlan, EventHeap, type HashCover,
  type Laws, type Loss, microseconds, neverArrives, type Owed, type PlanSite, Recorder, Simulation, sliceOf,
  type Word, wordsOf,
} from "./simulate.ts";

/** @deprecated Internal to quorate. Use `replicatedService` or `serviceClient` from `quorate/machines`. */

// biome-ignore format: one name a line would take pages
export {
  type Admission, type Answered, admit, arrayOf, type ClientSession, type ClientSessions, type CommandEnd,
  type CommandRun, clientDoor, commandsOf, copyOfBytes, copySessions, type Difference, type End, type Entry,
  enterSession, expireSessions, type HashReport, type HashReports, type HostedMachine, type HostRules, hashOf,
  hashOrFault, isBytes, isHashedAt, type LeafValues, type MachineHostOptions, machineHost, noReports, openSession,
  ownHash, peerHash, type Refused, type Remembered, type ReplicaDesk, type RunEnd, type SnapshotChunk, type Sums,
  serviceReplica, slicingOf, type ToClient, type ToReplica, type TreeNode, wrappedMachine,
} from "./machines.ts";

/** @deprecated Internal to quorate. Use `readTrace` or `writeTrace` from `quorate/trace`. */

// biome-ignore format: one name a line would take pages
export {
  type CountedKind, countedAs, countedEvents, eventLine, headerLine, type Json, kindsDrawn, type TraceView,
  traceKinds, viewOf,
} from "./trace.ts";
