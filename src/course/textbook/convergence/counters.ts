import type { OperationBasedType, StateBasedType } from "./replicated-data.ts";

/** One count per process; 0 for processes without a known update. */
export type Counts = readonly number[];

/** The decisions that the counters' convergence depends on. */
export interface CounterRules {
  /** Merges two known counts of the same process. */
  readonly merge: (local: number, remote: number) => number;
}

const counterRules: CounterRules = { merge: (local, remote) => Math.max(local, remote) };

const zipWith = (a: Counts, b: Counts, merge: CounterRules["merge"]): Counts =>
  (a.length < b.length ? b : a).map((_, node) => merge(a[node] ?? 0, b[node] ?? 0));

const adding = (counts: Counts, node: number, amount: number): Counts =>
  Array.from({ length: Math.max(counts.length, node + 1) }, (_, at) => (counts[at] ?? 0) + (at === node ? amount : 0));

const sumOf = (counts: Counts): number => counts.reduce((sum, count) => sum + count, 0);

/**
 * A grow-only counter: each process increments its own entry, and the value is the sum. The larger of two counts of a
 * process is the newer one. If counts were merged by addition, a state received twice would count twice. Updates are
 * amounts of at least 0.
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, specification 6, "G-Counter".
 */
export const growOnlyCounter = (changed: Partial<CounterRules> = {}): StateBasedType<Counts, number, number> => {
  const rules: CounterRules = { ...counterRules, ...changed };
  return {
    name: "grow-only counter",
    initial: [],
    update: (state, amount, { node }) => adding(state, node, amount),
    merge: (local, remote) => zipWith(local, remote, rules.merge),
    value: sumOf,
  };
};

/** The state of a positive-negative counter: all increments and all decrements. */
export interface PositiveNegative {
  readonly plus: Counts;
  readonly minus: Counts;
}

/**
 * A counter with increments and decrements, built from two grow-only counters. A single vector of signed counts would
 * lose decrements: the larger of two counts is the newer one only if counts never shrink (see `signedCounter`). Updates
 * are positive or negative amounts.
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, specification 7, "PN-Counter".
 */
export const positiveNegativeCounter = (
  changed: Partial<CounterRules> = {},
): StateBasedType<PositiveNegative, number, number> => {
  const rules: CounterRules = { ...counterRules, ...changed };
  return {
    name: "positive-negative counter",
    initial: { plus: [], minus: [] },
    update: ({ plus, minus }, amount, { node }) =>
      amount >= 0 ? { plus: adding(plus, node, amount), minus } : { plus, minus: adding(minus, node, -amount) },
    merge: (local, remote) => ({
      plus: zipWith(local.plus, remote.plus, rules.merge),
      minus: zipWith(local.minus, remote.minus, rules.merge),
    }),
    value: ({ plus, minus }) => sumOf(plus) - sumOf(minus),
  };
};

/** An incorrect counter, as a demonstration: it merges signed counts by maximum, which loses decrements. */
export const signedCounter: StateBasedType<Counts, number, number> = {
  name: "signed counter",
  initial: [],
  update: (state, amount, { node }) => adding(state, node, amount),
  merge: (local, remote) => zipWith(local, remote, counterRules.merge),
  value: sumOf,
};

/**
 * An operation-based counter: additions commute, so any reliable broadcast suffices. Shapiro et al. 2011, specification
 * 5.
 */
export const operationCounter: OperationBasedType<number, number, number, number> = {
  name: "counter by operations",
  initial: 0,
  prepare: (_state, amount) => amount,
  apply: (state, amount) => state + amount,
  value: (state) => state,
};
