// Fault schedules that random faults would produce only once in thousands of runs. Their times are drawn, because
// solutions differ in how often they wait for the disk, and some wait for their retry timer before each proposal.

import type { NodeId } from "../../../../model/index.ts";
import type { Draw, Script } from "../../../../simulate/index.ts";
import { noRandomFaults, type Variant } from "../../../exercise.setup.ts";
import { unguessable } from "../../../exercise-workloads.setup.ts";
import { oneWay } from "../../../timed-example.setup.ts";

/** A round trip takes two messages and two disk writes. */
const roundTripMs = 40;
const windowMs = 700;
/** The middle of the retry delays that the task suggests. */
const retryMs = 150;

const drawWaitMs = (draw: Draw): number => draw.pick("wait", [0, retryMs, retryMs]);

/** Nearly constant delays and sync times, many late duplicates, and no other faults. */
const stageOf = (waitMs: number): Variant => ({
  windowMs,
  faults: noRandomFaults,
  dials: {
    knobs: "as set",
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
export const wanderingProposer = (draw: Draw): Variant => {
  const waitMs = drawWaitMs(draw);
  const crashAt = waitMs + draw.between("restart", roundTripMs / 2, 1.5 * roundTripMs);
  const aloneAt = crashAt + waitMs + draw.between("alone", roundTripMs / 4, 1.25 * roundTripMs);
  return {
    ...stageOf(waitMs),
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
export const overtakingProposer = (draw: Draw): Variant => {
  const node = draw.pick("overtaker", [1, 0]);
  const waitMs = drawWaitMs(draw);
  const turnAt = waitMs + draw.between("turn", roundTripMs / 8, roundTripMs);
  const aloneAt = turnAt + draw.between("alone", roundTripMs / 4, 1.25 * roundTripMs);
  return {
    ...stageOf(waitMs),
    workload: (own) => [proposer(own, 0, [0]), proposer(own, 1, [0])],
    plan: [
      oneWay([node], [2], 0, turnAt),
      oneWay([node], [1 - node], turnAt, windowMs),
      oneWay([node], [2], aloneAt, windowMs),
    ],
  };
};

/** Two proposers reach only process 2, which restarts between its promises and their requests to accept. */
export const restartingAcceptor = (draw: Draw): Variant => {
  const waitMs = drawWaitMs(draw);
  const crashAt = waitMs + draw.between("restart", roundTripMs / 2, 1.5 * roundTripMs);
  return {
    ...stageOf(waitMs),
    workload: (own) => [proposer(own, 0, [0]), proposer(own, 1, [0])],
    plan: [
      oneWay([0], [1], 0, windowMs),
      oneWay([1], [0], 0, windowMs),
      { kind: "crash", node: 2, at: crashAt, recoverAt: crashAt + 1 },
    ],
  };
};
