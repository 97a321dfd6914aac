import type { NodeId } from "../../../../model/index.ts";
import type { EventClock } from "./stamped-links.ts";

/** A Lamport timestamp: the counter, with the process id as tie-breaker. */
export interface LamportStamp {
  readonly time: number;
  readonly node: NodeId;
}

/** The two rules of the clock. */
export interface LamportRules {
  /** IR1: the counter grows between two events of the same process. */
  tick(time: number): number;
  /** IR2: a receipt is later than the sending and than all previous local events. */
  receive(own: number, theirs: number): number;
}

/** Lamport's rules with increments of one. */
const lamportRules: LamportRules = {
  tick: (time) => time + 1,
  receive: (own, theirs) => Math.max(own, theirs) + 1,
};

/**
 * Lamport's logical clock: if a → b then L(a) < L(b) (LC1). The converse is false: one of two concurrent events also
 * has the smaller stamp. Counters alone give a partial order, because several events may share one. Counter and process
 * id give a total order.
 *
 * Source: Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System, rules IR1 and IR2.
 */
export const lamportClock = ({
  rules: changed = {},
}: {
  readonly rules?: Partial<LamportRules>;
} = {}): EventClock<{ time: number }, LamportStamp> => {
  const rules: LamportRules = { ...lamportRules, ...changed };
  return {
    name: "Lamport clock",
    source: "Lamport 1978, rules IR1 and IR2",
    init: () => ({ time: 0 }),
    tick(s, { self }) {
      s.time = rules.tick(s.time);
      return { time: s.time, node: self };
    },
    receive(s, theirs, _from, { self }) {
      s.time = rules.receive(s.time, theirs.time);
      return { time: s.time, node: self };
    },
  };
};

/** Lamport's total order ⇒: by counter, then by process. Zero only if both stamps belong to the same event. */
export const compareLamport = (a: LamportStamp, b: LamportStamp): number => a.time - b.time || a.node - b.node;
