export { type PaxosCommitOptions, paxosCommit } from "./paxos-commit.ts";
export { type ThreePhaseOptions, threePhaseCommit } from "./three-phase-commit.ts";
export * from "./total-order-commit.ts";
export * from "./transaction.ts";
export * from "./two-phase-coordinator.ts";
export * from "./two-phase-participant.ts";
