import { type NodeId, perNode } from "../../../../model/index.ts";
import type { EventClock } from "./stamped-links.ts";

/** For each process, the number of its events in the causal past of the stamped event, including that event itself. */
export type VectorStamp = readonly number[];

/** The rules of the clock. */
export interface VectorRules {
  /** The vector of a process after a receipt. */
  receive(own: VectorStamp, theirs: VectorStamp, self: NodeId, from: NodeId): VectorStamp;
  /** The vector that travels with a message. */
  carried(stamp: VectorStamp, self: NodeId): VectorStamp;
}

const bump = (stamp: VectorStamp, node: NodeId): VectorStamp => stamp.with(node, stamp[node]! + 1);

/** The element-wise maximum: everything that either side knows. */
export const mergeVectors = (a: VectorStamp, b: VectorStamp): VectorStamp =>
  a.map((count, node) => Math.max(count, b[node]!));

/**
 * Merge, then count the receipt itself. Without the increment, sending and receipt of a message could have the same
 * vector, so that a → b without V(a) < V(b).
 */
const vectorRules: VectorRules = {
  receive: (own, theirs, self) => bump(mergeVectors(own, theirs), self),
  carried: (stamp) => stamp,
};

/**
 * The vector clock: V(a) < V(b) if and only if a → b (VC1). No smaller clock achieves this (Charron-Bost 1991), and the
 * set of processes must be known in advance.
 *
 * Source: Mattern 1989, Virtual Time and Global States of Distributed Systems; Fidge 1988, Timestamps in
 * Message-Passing Systems That Preserve the Partial Ordering.
 */
export const vectorClock = ({
  rules: changed = {},
}: {
  readonly rules?: Partial<VectorRules>;
} = {}): EventClock<{ known: VectorStamp }, VectorStamp> => {
  const rules: VectorRules = { ...vectorRules, ...changed };
  return {
    name: "vector clock",
    source: "Mattern 1989; Fidge 1988",
    init: ({ nodes }) => ({ known: perNode(nodes, () => 0) }),
    tick(s, { self }) {
      s.known = bump(s.known, self);
      return s.known;
    },
    receive(s, theirs, from, { self }) {
      s.known = rules.receive(s.known, theirs, self, from);
      return s.known;
    },
    carried: (stamp, self) => rules.carried(stamp, self),
  };
};

/** Whether `a` precedes `b`: no entry is larger, and at least one is smaller. */
export const isVectorBefore = (a: VectorStamp, b: VectorStamp): boolean =>
  a.every((count, node) => count <= b[node]!) && a.some((count, node) => count < b[node]!);
