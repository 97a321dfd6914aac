import { IntBuffer } from "../states/int-buffer.ts";
import { PairTable } from "../states/pair-table.ts";
import type { LocalTransitions } from "../steps/local-transitions.ts";
import type { Prediction, ReachOfNode } from "./prediction.ts";

/** Multipliers for two independent 32-bit hashes, which together form a 64-bit signature. */
const lanes = [0x85ebca6b, 0x27d4eb2f] as const;

const mix = (hash: number, value: number, lane: 0 | 1): number => {
  const mixed = Math.imul(hash ^ Math.imul(value + 0x7f4a7c15, 0x9e3779b1), lanes[lane]);
  return Math.imul(mixed ^ (mixed >>> 15), 0xc2b2ae35) ^ (mixed >>> 13);
};

/** The maximum number of signatures to compute for one process. */
const signaturesMax = 600_000;

/** The predicted events of one local state, and their rows. */
interface StateRows {
  readonly state: number;
  /** In ascending order. */
  readonly events: readonly number[];
  readonly rows: Int32Array;
}

/**
 * Merges bisimilar local states by partition refinement. Two states are bisimilar if, on every predicted event, they
 * send the same messages, show the properties the same events and move to bisimilar states. Typical examples differ in
 * the order in which votes arrived, or in a field that is never read again. One representative replaces each class.
 *
 * Merging preserves every verdict, except for properties that inspect all processes' states directly.
 *
 * Source: Park 1981; Kanellakis, Smolka 1990 (partition refinement); Graf, Steffen 1990 (minimising parts before they
 * are composed).
 */
export class LocalQuotient {
  /** The number of local states before merging; `after` is the number of classes. */
  readonly before: number;
  after = 0;
  readonly #local: LocalTransitions;
  readonly #prediction: Prediction;
  readonly #isOrdered: boolean;
  /** By local state: its class, numbered from 1. */
  #classes = new IntBuffer();
  /** By local state: 1 + its representative, or 0 if it has none. */
  readonly #representatives = new IntBuffer();
  /** By outcome: a 64-bit hash of its sends, its observed events and whether it throws. */
  readonly #labelLow: IntBuffer = new IntBuffer();
  readonly #labelHigh: IntBuffer = new IntBuffer();
  /** By outcome: its target before `apply`. */
  #originalTargets: Int32Array = new Int32Array(0);

  constructor(local: LocalTransitions, prediction: Prediction, isOrdered: boolean) {
    this.#local = local;
    this.#prediction = prediction;
    this.#isOrdered = isOrdered;
    this.before = prediction.reach.reduce((sum, { states }) => sum + states.length, 0);
    for (const each of prediction.reach) this.#refine(each);
  }

  /** The representative of a local state. A state outside the prediction represents itself. */
  of(state: number): number {
    return state < this.#representatives.length && this.#representatives.at(state) > 0
      ? this.#representatives.at(state) - 1
      : state;
  }

  /** Redirects every outcome in the transition table to the representative of its target. */
  apply(): void {
    const { to } = this.#local;
    this.#originalTargets = to.data.slice(0, to.length);
    for (let outcome = 0; outcome < to.length; outcome++) this.#redirect(outcome, this.of(to.at(outcome)));
  }

  /** Restores the targets that `apply` changed. */
  undo(): void {
    for (const [outcome, into] of this.#originalTargets.entries()) this.#redirect(outcome, into);
  }

  #redirect(outcome: number, into: number): void {
    const { to, low, high, atoms } = this.#local;
    const from = to.at(outcome);
    if (from === into) return;
    to.data[outcome] = into;
    low.data[outcome] = (low.at(outcome) - atoms.low.at(from) + atoms.low.at(into)) | 0;
    high.data[outcome] = (high.at(outcome) - atoms.high.at(from) + atoms.high.at(into)) | 0;
  }

  #label(outcome: number): void {
    const { sends, sendsAt, sendsCount, observed, thrown } = this.#local;
    const isThrown = thrown.at(outcome) === 0 ? 0 : 1;
    let low = mix(observed.at(outcome), isThrown, 0);
    let high = mix(observed.at(outcome), isThrown, 1);
    const at = sendsAt.at(outcome);
    const sent = sends.data.slice(at, at + sendsCount.at(outcome));
    // On an unordered network, the order of sends within a step does not matter.
    if (!this.#isOrdered) sent.sort();
    for (const message of sent) {
      low = mix(low, message, 0);
      high = mix(high, message, 1);
    }
    this.#labelLow.push(low);
    this.#labelHigh.push(high);
  }

  #rowsOf(state: number): StateRows {
    const events = [...this.#prediction.messagesIn(state), ...this.#prediction.ownOf(state)].sort((a, b) => a - b);
    return { state, events, rows: Int32Array.from(events, (event) => this.#local.row(state, event)) };
  }

  /** Refines the classes of one process until no step distinguishes two states of a class. */
  #refine({ states }: ReachOfNode): void {
    const stateRows = states.map((state) => this.#rowsOf(state));
    while (this.#labelLow.length < this.#local.to.length) this.#label(this.#labelLow.length);
    for (const state of states) this.#set(this.#classes, state, 1);
    for (let classes = 1, signatures = 0; ; signatures += stateRows.length) {
      // Refinement can take many rounds, such as one for each value of a counter. If it exceeds the limit, no states of
      // this process are merged.
      if (signatures > signaturesMax) {
        this.after += states.length;
        return;
      }
      const found = this.#split(stateRows);
      if (found === classes) break;
      classes = found;
    }
    const first = new Map<number, number>();
    for (const state of states) {
      const of = this.#classes.at(state);
      if (!first.has(of)) first.set(of, state);
      this.#set(this.#representatives, state, first.get(of)! + 1);
    }
    this.after += first.size;
  }

  /** Runs one round of refinement and returns the number of classes. */
  #split(stateRows: readonly StateRows[]): number {
    const known = new PairTable();
    const next = stateRows.map((each) => {
      const [low, high] = this.#signatureOf(each);
      const found = known.get(low, high);
      if (found > 0) return found;
      known.set(low, high, known.size + 1);
      return known.size;
    });
    for (const [at, { state }] of stateRows.entries()) this.#classes.data[state] = next[at]!;
    return known.size;
  }

  #signatureOf({ state, rows, events }: StateRows): readonly [number, number] {
    const { rowFirst, rowCount, to, stopped } = this.#local;
    const before = this.#classes.at(state);
    let low = mix(before, stopped.at(state), 0);
    let high = mix(before, stopped.at(state), 1);
    for (const event of events) {
      low = mix(low, event, 0);
      high = mix(high, event, 1);
    }
    for (const row of rows) {
      // The outcomes of a step form a set, so their hashes are summed to ignore their order.
      let sumLow = 0;
      let sumHigh = 0;
      const first = rowFirst.at(row);
      for (let outcome = first; outcome < first + rowCount.at(row); outcome++) {
        const into = this.#classOf(to.at(outcome));
        sumLow = (sumLow + mix(this.#labelLow.at(outcome), into, 0)) | 0;
        sumHigh = (sumHigh + mix(this.#labelHigh.at(outcome), into, 1)) | 0;
      }
      low = mix(low, sumLow + rowCount.at(row), 0);
      high = mix(high, sumHigh + rowCount.at(row), 1);
    }
    return [low, high];
  }

  /** A state outside the prediction is in a class by itself. */
  #classOf(state: number): number {
    const known = state < this.#classes.length ? this.#classes.at(state) : 0;
    return known > 0 ? known : -1 - state;
  }

  #set(column: IntBuffer, at: number, value: number): void {
    while (column.length <= at) column.push(0);
    column.data[at] = value;
  }
}
