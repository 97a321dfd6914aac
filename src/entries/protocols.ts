/*
 * The entry `quorate/protocols`: the protocols of the textbook, and Raft.
 */

// Links.

export {
  type AcknowledgedLinkOptions,
  acknowledgedLink,
  authenticatedLink,
  durableFifoLink,
  fifoLink,
  type LoggedLinkOptions,
  loggedLink,
  perfectLink,
  relayedLink,
  resumingLink,
  type SessionLinkOptions,
  type StubbornLinkOptions,
  sessionLink,
  stubbornLink,
} from "../course/textbook/links/index.ts";
export type { Sessions } from "../model/index.ts";

// Remote calls.

export {
  type AtLeastOnceClientOptions,
  type AtMostOnceClient,
  type AtMostOnceClientOptions,
  type AtMostOnceServerOptions,
  atLeastOnceClient,
  atLeastOnceServer,
  atMostOnceClient,
  atMostOnceServer,
  type Calls,
  exactlyOnceServer,
  type Failure,
  type Invocation,
  type MarshallingOptions,
  type Methods,
  marshalling,
  type Outcome,
  type ServiceMachine,
  type Serving,
  type Stub,
  stub,
  waitingMax,
} from "../course/textbook/rpc/index.ts";

// The two generals.

export {
  type AnyFiniteProtocol,
  alternatingMessengers,
  type Campaign,
  disagreement,
  type FiniteProtocol,
  type FiniteProtocolFailure,
  failureOf,
  type General,
  general,
  labelledMessengers,
  oneMessengerEach,
  type Play,
  play,
  repeatUntilTimeout,
  type SentMessenger,
} from "../course/textbook/generals/index.ts";

// Clocks.

export {
  type BerkeleyOptions,
  berkeley,
  type ClockCorrection,
  type ClockEstimate,
  type ClockGroup,
  type ClockHost,
  type Commits,
  type CommitWaitOptions,
  commitWait,
  compareHybrid,
  compareLamport,
  cristianEstimate,
  type DisciplinedTime,
  type DisciplineOptions,
  disciplinedClock,
  type EventClock,
  type HybridStamp,
  hybridClock,
  isVectorBefore,
  type LamportStamp,
  type LeapSecond,
  type Lease,
  type LeaseOptions,
  lamportClock,
  leaseGranter,
  leaseHolder,
  type StampedLinks,
  type Stopwatch,
  smearedStopwatch,
  stampedLinks,
  stopwatch,
  type TickingLamportOptions,
  type TimeClientOptions,
  type TimeSource,
  tickingLamportClock,
  timeClient,
  timeOfDayClock,
  timeServer,
  type VectorStamp,
  vectorClock,
} from "../course/textbook/clocks/index.ts";

// Failure detectors and leader election.

export {
  type EventuallyPerfectFailureDetector,
  type ExcludeOnTimeoutOptions,
  excludeOnTimeout,
  type IncreasingTimeoutOptions,
  increasingTimeout,
  type PerfectFailureDetector,
} from "../course/textbook/detectors/index.ts";
export {
  type EventualLeaderDetector,
  type LeaderElection,
  monarchicalLeaderDetector,
  monarchicalLeaderElection,
} from "../course/textbook/election/index.ts";
export * from "./protocols/coordination.ts";

// Broadcasts.

export {
  allAckUniformBroadcast,
  type Broadcast,
  bestEffortBroadcast,
  consensusTotalOrderBroadcast,
  type EagerProbabilisticOptions,
  eagerProbabilisticBroadcast,
  eagerReliableBroadcast,
  fifoBroadcast,
  garbageCollectingCausalBroadcast,
  type LazyProbabilisticOptions,
  type LoggedBroadcast,
  type LoggedBroadcastOptions,
  lamportTotalOrderBroadcast,
  lazyProbabilisticBroadcast,
  lazyReliableBroadcast,
  loggedBestEffortBroadcast,
  loggedUniformBroadcast,
  majorityAckUniformBroadcast,
  noWaitingCausalBroadcast,
  type RumourMongeringOptions,
  rumourMongering,
  type SequencerOptions,
  sequencerBroadcast,
  waitingCausalBroadcast,
} from "../course/textbook/broadcast/index.ts";

// Byzantine broadcasts and generals.

export {
  type AuthenticatedEchoOptions,
  authenticatedEchoBroadcast,
  type ByzantineGenerals,
  type Council,
  doubleEchoBroadcast,
  oralMessages,
  signedEchoBroadcast,
  signedMessages,
} from "../course/textbook/byzantine/index.ts";

// Registers, quorums and replicated data types.

export * from "./protocols/replicated-data.ts";

// State machine replication.

export {
  type Applied,
  compareAndSetByRegister,
  compareAndSetByTotalOrder,
  type ReplicatedService,
  replicatedStateMachine,
  type StateMachine,
} from "../course/textbook/replication/index.ts";

// Consensus: Paxos and Ben-Or.

export { type Binary, benOr, type Consensus } from "../course/textbook/consensus/index.ts";
export {
  type Acceptor,
  type AcceptorOptions,
  acceptor,
  type Ballot,
  everybodyLeads,
  type FromAcceptor,
  type Learner,
  type LearnerOptions,
  learner,
  type PaxosOptions,
  type Proposer,
  type ProposerOptions,
  paxos,
  proposer,
  type ToAcceptor,
  type Vote,
} from "../course/textbook/consensus/paxos/index.ts";

// Raft.

export {
  type CheckedChunk,
  type Configuration,
  type Entry,
  type LogIndex,
  type MembershipChange,
  type Raft,
  type RaftOptions,
  type Refusal,
  type ReplicatedLog,
  type RequestId,
  type Role,
  raft,
  type SnapshotHead,
  type Term,
} from "../service/consensus/raft/index.ts";

// Atomic commit.

export {
  type AtomicCommit,
  type CommitVote,
  type Coordination,
  type CoordinatorOptions,
  type Decision,
  type ParticipantOptions,
  type Participation,
  type TotalOrderCommitOptions,
  type TransactionCoordinator,
  type TransactionParticipant,
  totalOrderCommit,
  twoPhaseCoordinator,
  twoPhaseParticipant,
} from "../course/textbook/commit/index.ts";

export * from "./protocols/consensus.ts";
export * from "./protocols/data-stores.ts";

// Practical Byzantine fault tolerance.

export type {
  Application,
  Invocations,
  PbftClientOptions,
  PbftOptions,
  PbftReplica,
} from "../service/consensus/pbft/index.ts";
export { pbftClient, pbftReplica } from "../service/consensus/pbft/index.ts";
