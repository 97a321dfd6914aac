import type { Edit, NodeId } from "../../model/index.ts";
import type { Behaviour } from "../../tools/simulator/faults/fault.ts";
import type { Fault } from "../../tools/simulator/index.ts";
import type { TimedExample } from "../../tools/simulator/scenario/timed-example.ts";

/** Examples by the id of their scenario. */
export interface TimedExamples {
  readonly [scenario: string]: TimedExample;
}

export const crash = (node: NodeId, at: number, recoverAt?: number): Fault => ({
  kind: "crash",
  node,
  at,
  ...(recoverAt !== undefined && { recoverAt }),
});

/** A crash in the middle of a step, after this many outputs. */
export const crashAfter = (node: NodeId, at: number, outputs: number): Fault => ({ kind: "crash", node, at, outputs });

export const partition = (left: readonly NodeId[], right: readonly NodeId[], at: number, until: number): Fault => ({
  kind: "partition",
  form: "full",
  left,
  right,
  at,
  until,
});

export const oneWay = (left: readonly NodeId[], right: readonly NodeId[], at: number, until: number): Fault =>
  ({ ...partition(left, right, at, until), form: "one-way" }) as Fault;

export const traitor = (node: NodeId, behaviour: Behaviour): Fault => ({ kind: "byzantine", node, at: 0, behaviour });

export const detector = { "heartbeats of the failure detector": ['"request"', '"reply"'] } as const;
export const acknowledgements = { acknowledgements: ["acknowledgement"] } as const;

/** The network forges the message with this number on a link. */
export const forges = (link: number, count: number): Edit => ({
  name: "forge",
  which: link,
  count,
  value: 1,
});
