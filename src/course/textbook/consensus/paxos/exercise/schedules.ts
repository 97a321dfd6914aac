// Fault schedules that random faults would produce only once in thousands of runs. Their times are drawn, because
// solutions differ in how often they wait for the disk, and some wait for their retry timer before each proposal.

import type { NodeId } from "../../../../../model/index.ts";
import type { Draw, Fault, Script } from "../../../../../tools/simulator/index.ts";
import { noRandomFaults, type Variant } from "../../../exercise.setup.ts";
import { unguessable } from "../../../exercise-workloads.setup.ts";
import { oneWay, partition } from "../../../timed-example.setup.ts";
import type { Pace } from "./paces.ts";

/** A round trip takes two messages and two disk writes. */
const roundTripMs = 40;
/** Longer than any retry timer. A paused process has no events, so the length costs nothing. */
const pauseMs = 20_000;

export type Schedule = (draw: Draw, pace: Pace) => Variant;

/** A schedule aims at the first ballot, or else at the first retry. */
const drawWaitMs = (draw: Draw, { waitMs, retryMs }: Pace): number => draw.pick("wait", [waitMs, waitMs, retryMs]);

const windowMsOf = ({ waitMs, retryMs }: Pace): number => 400 + 2 * Math.max(waitMs, retryMs);

/** Nearly constant delays and sync times, many late duplicates, and no other faults. */
const stageOf = (waitMs: number, windowMs: number): Variant => ({
  windowMs,
  faults: noRandomFaults,
  dials: {
    gstMs: 0,
    delayMsMin: 8,
    delayMsMax: 10,
    syncMsMin: 8,
    syncMsMax: 10,
    loss: 0,
    duplication: 0.9,
    copyDelayMsMax: 3 * roundTripMs + 1.5 * waitMs,
  },
});

const proposer = (draw: Draw, node: NodeId, delaysMs: readonly number[]): Script => ({
  node,
  resumes: true,
  calls: delaysMs.map((afterMs, at) => ({
    request: "propose",
    args: [unguessable(`v${node}.${at + 1}`, draw, "faults")],
    afterMs,
    until: ["decide"],
  })),
});

/**
 * Process 0 reaches only process 1, restarts, reaches only process 2, and then nobody. The other two agree without it. A
 * proposer that counts answers to its earlier ballots decides another value.
 */
export const wanderingProposer: Schedule = (draw, pace) => {
  const waitMs = drawWaitMs(draw, pace);
  const windowMs = windowMsOf(pace);
  const crashAt = waitMs + draw.between("restart", roundTripMs / 2, 1.5 * roundTripMs);
  const aloneAt = crashAt + waitMs + draw.between("alone", roundTripMs / 4, 1.25 * roundTripMs);
  return {
    ...stageOf(waitMs, windowMs),
    workload: (own) => [proposer(own, 0, [0, 0]), proposer(own, 1, [aloneAt + roundTripMs])],
    plan: [
      oneWay([0], [2], 0, crashAt),
      { kind: "crash", node: 0, at: crashAt, recoverAt: crashAt + 1 },
      oneWay([0], [1], crashAt, windowMs),
      oneWay([0], [2], aloneAt, windowMs),
    ],
  };
};

/**
 * Two processes propose at once. One of them reaches only its rival, then only process 2, and then no process. If an
 * acceptor accepts a ballot without also promising it, the rival can replace a chosen value.
 */
export const overtakingProposer: Schedule = (draw, pace) => {
  const node = draw.pick("overtaker", [1, 0]);
  const waitMs = drawWaitMs(draw, pace);
  const windowMs = windowMsOf(pace);
  const turnAt = waitMs + draw.between("turn", roundTripMs / 8, roundTripMs);
  const aloneAt = turnAt + draw.between("alone", roundTripMs / 4, 1.25 * roundTripMs);
  return {
    ...stageOf(waitMs, windowMs),
    workload: (own) => [proposer(own, 0, [0]), proposer(own, 1, [0])],
    plan: [
      oneWay([node], [2], 0, turnAt),
      oneWay([node], [1 - node], turnAt, windowMs),
      oneWay([node], [2], aloneAt, windowMs),
    ],
  };
};

/** Two proposers reach only process 2, which restarts between its promises and their requests to accept. */
export const restartingAcceptor: Schedule = (draw, pace) => {
  const waitMs = drawWaitMs(draw, pace);
  const windowMs = windowMsOf(pace);
  const crashAt = waitMs + draw.between("restart", roundTripMs / 2, 1.5 * roundTripMs);
  return {
    ...stageOf(waitMs, windowMs),
    workload: (own) => [proposer(own, 0, [0]), proposer(own, 1, [0])],
    plan: [
      oneWay([0], [1], 0, windowMs),
      oneWay([1], [0], 0, windowMs),
      { kind: "crash", node: 2, at: crashAt, recoverAt: crashAt + 1 },
    ],
  };
};

/**
 * Processes 0 and 2 get a promise from process 1, but only they themselves accept their values. Then both retry, and
 * process 2 reaches only process 0. A proposer that keeps anything from its first ballot may decide without a majority.
 */
export const retryingProposers: Schedule = (draw, pace) => {
  const { waitMs, retryMs } = pace;
  const windowMs = windowMsOf(pace) + retryMs;
  const laterMs = draw.between("later", 1, roundTripMs);
  const preparedAt = Math.ceil(waitMs + roundTripMs / 3);
  const retryAt = Math.max(preparedAt + laterMs + roundTripMs, Math.ceil(waitMs + retryMs / 2));
  const stage = stageOf(waitMs, windowMs);
  return {
    ...stage,
    dials: { ...stage.dials, delayMsMin: 1, syncMsMin: 1, duplication: 0 },
    workload: (own) => [proposer(own, 0, [0]), proposer(own, 2, [laterMs])],
    plan: [
      oneWay([0], [2], 0, retryAt),
      oneWay([2], [0], 0, retryAt),
      oneWay([0], [1], preparedAt, retryAt),
      oneWay([2], [1], preparedAt + laterMs, windowMs),
    ],
  };
};

/**
 * Process 2 outbids process 0 at process 1, and each accepts only its own value. In its next ballot, process 0 reaches
 * process 1, but its own acceptor gets the request too late. If it counts its earlier acceptance, it decides a value
 * that processes 0 and 2 then replace. Retransmissions change nothing: the first ballot of process 0 is outbid, and
 * process 2 is cut off until its own is.
 */
export const outbidProposer: Schedule = (draw, pace) => {
  const { waitMs, retryMs } = pace;
  const laterMs = draw.between("later", 3, roundTripMs / 2);
  const outbidAt = waitMs + 2 * roundTripMs;
  // After a pause, a retry timer of any length fires at once. Only a proposer that counts ticks needs its pace.
  const isPaused = draw.chance("pause", 0.5);
  const retryAt = isPaused
    ? outbidAt + pauseMs
    : waitMs + draw.between("retry", retryMs >> 1, retryMs + (retryMs >> 1));
  const acceptAt = retryAt + draw.between("accept", roundTripMs / 4, 1.25 * roundTripMs);
  const turnAt = acceptAt + roundTripMs;
  const crashAt = turnAt + roundTripMs / 2;
  const windowMs = crashAt + 3 * retryMs;
  const pauses = [0, 1, 2].map((node): Fault => ({ kind: "pause", node, at: outbidAt, until: retryAt }));
  const stage = stageOf(waitMs, windowMs);
  return {
    ...stage,
    dials: { ...stage.dials, duplication: 0 },
    workload: (own) => [proposer(own, 0, [0]), proposer(own, 2, [laterMs])],
    plan: [
      partition([0], [2], 0, turnAt),
      oneWay([2], [1], waitMs + laterMs + roundTripMs / 2, windowMs),
      ...(isPaused ? pauses : []),
      { kind: "slow", node: 0, at: acceptAt, until: acceptAt + 0.4 * roundTripMs, factor: 3 * retryMs },
      partition([1], [0, 2], turnAt, windowMs),
      // A timer that was set during the slowdown would outlast the liveness timeout.
      { kind: "crash", node: 0, at: crashAt, recoverAt: crashAt + 1 },
    ],
  };
};

/**
 * Process 0 restarts after process 1 has accepted its value, and before it has received its own messages. It proposes
 * another value, and reaches only process 2. If it uses the same ballot again, process 1 can take the first value for the
 * chosen one.
 */
export const forgetfulProposer: Schedule = (draw, pace) => {
  const waitMs = drawWaitMs(draw, pace);
  const windowMs = windowMsOf(pace) + pace.waitMs;
  const preparedAt = waitMs + Math.ceil(roundTripMs / 3);
  const crashAt = waitMs + draw.between("restart", 0.75 * roundTripMs, 1.5 * roundTripMs);
  // Only a slow process gets its own messages late. It is fast while the promises are sent.
  const slow = (at: number, until: number): Fault => ({ kind: "slow", node: 0, at, until, factor: 5 * roundTripMs });
  const stage = stageOf(waitMs, windowMs);
  return {
    ...stage,
    dials: { ...stage.dials, duplication: 0 },
    workload: (own) => [proposer(own, 0, [1, 0]), proposer(own, 1, [crashAt + pace.waitMs + 2 * roundTripMs])],
    plan: [
      slow(waitMs, preparedAt),
      slow(waitMs + 0.6 * roundTripMs, crashAt),
      oneWay([0], [2], preparedAt, crashAt),
      { kind: "crash", node: 0, at: crashAt, recoverAt: crashAt + 1 },
      oneWay([0], [1], crashAt, windowMs),
      oneWay([1], [0], crashAt, windowMs),
    ],
  };
};
