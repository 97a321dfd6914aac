import { IntBuffer } from "../states/int-buffer.ts";
import { componentsOf } from "../states/strongly-connected-components.ts";
import type { LocalTransitions } from "../steps/local-transitions.ts";
import type { NetworkKind } from "../steps/network-draft.ts";
import type { LocalQuotient } from "./local-quotient.ts";
import type { Prediction } from "./prediction.ts";
import type { Symmetry } from "./symmetry.ts";

/** Row flag: the message has no effect in this local state or in any local state reachable from it. */
export const isDead = 1;
/** Row flag: this step alone is an ample set, so the search may skip all other steps of the state. */
export const isAmple = 2;

/** Row flag: the step is part of the `Prediction`, the set of local steps that were analysed. */
const isPredicted = 4;

/** The maximum number of pairs of steps to test for commutativity. */
const comparisonsMax = 30_000_000;

/** The transition graph of one process. A "place" is an index into `states`, its representative local states. */
interface ProcessGraph {
  readonly states: readonly number[];
  readonly placeOf: ReadonlyMap<number, number>;
  /** By place: the enabled local events. `events` maps every predicted event, local or delivery, to its row. */
  readonly own: readonly ReadonlySet<number>[];
  readonly events: readonly ReadonlyMap<number, number>[];
  /** By place: its incoming edges. */
  readonly from: readonly { readonly place: number; readonly event: number }[][];
  readonly messages: ReadonlySet<number>;
}

/** Restrictions on which steps may be ample. */
export interface AmpleScope {
  /** Whether messages can be lost, duplicated or injected by explicit steps. If so, no delivery is ample. */
  readonly hasMessageFaults: boolean;
  readonly isAmpleAllowed: boolean;
}

/** A candidate for an ample step: its only outcome, the place that it leads to, and its event. */
interface Candidate {
  readonly result: number;
  readonly then: number;
  readonly event: number;
}

/** An ample step, before the cycle proviso is applied. */
interface AmpleEdge {
  readonly from: number;
  readonly to: number;
  readonly row: number;
}

/**
 * Partial-order reduction by confluence: finds the local steps that commute with everything that can precede them.
 *
 * A step `t` of process `p` is *ample* in local state `s` if the following holds in `s` and in every local state that
 * `p` can reach from `s` without `t`. First, `t` is enabled, has one outcome, costs no budget and is invisible to the
 * properties. Second, for every other event `e`, taking `e` and `t` in either order gives the same local state and
 * sends the same messages. Steps of other processes always commute with `t`, because they use other local states and a
 * send only adds to the network. So `{t}` is a persistent set and the search takes only `t`. No violation is lost,
 * though the path to it may be longer. The cycle proviso holds because an ample step either leaves its strongly
 * connected component in the graph of ample steps or only consumes a message.
 *
 * A message is *dead* if it has no effect in `s` or in any local state reachable from `s`. It is dropped at once.
 *
 * Source: Godefroid 1996, Partial-Order Methods, 4 (persistent sets); Clarke, Grumberg, Peled 1999, Model Checking, 10
 * (C0–C3); Katz, Peled 1992 (conditional independence); Groote, van de Pol 2000 (confluence).
 */
export class Confluence {
  /** By row: a bit set of `isDead`, `isAmple` and `isPredicted`. */
  readonly flags: IntBuffer = new IntBuffer();
  readonly #local: LocalTransitions;
  readonly #isOrdered: boolean;
  readonly #isSet: boolean;
  readonly #scope: AmpleScope;
  readonly #prediction: Prediction;
  readonly #quotient: LocalQuotient;
  /**
   * Steps that must be added to the prediction. If a message may arrive after an ample step, it may also arrive before
   * that step, so the earlier delivery must be analysed too.
   */
  readonly lifted: (readonly [state: number, event: number])[] = [];
  #comparisons = 0;

  constructor(
    local: LocalTransitions,
    prediction: Prediction,
    quotient: LocalQuotient,
    network: NetworkKind,
    scope: AmpleScope,
  ) {
    this.#local = local;
    this.#isOrdered = network === "ordered";
    this.#isSet = network === "set";
    this.#scope = scope;
    this.#prediction = prediction;
    this.#quotient = quotient;
    for (const { states, messages } of prediction.reach) {
      for (const state of states)
        for (const event of [...prediction.messagesIn(state), ...prediction.ownOf(state)])
          if (prediction.has(state, event)) this.#flag(local.row(state, event), isPredicted);
      this.#analyse(this.#graphOf([...new Set(states.map((state) => quotient.of(state)))], messages));
    }
  }

  /** Whether the step of a row was predicted. */
  predicts(row: number): boolean {
    return row < this.flags.length && (this.flags.data[row]! & isPredicted) !== 0;
  }

  /**
   * Keeps a step ample only if its images under all permutations are ample too. This preserves the cycle proviso under
   * symmetry. Otherwise a path of ample steps between two states of one orbit could form a cycle in the reduced state
   * space.
   */
  keepSymmetric(symmetry: Symmetry): void {
    const local = this.#local;
    const wasAmple = Uint8Array.from(this.flags.data.subarray(0, this.flags.length), (flags) =>
      flags & isAmple ? 1 : 0,
    );
    for (const [row, ample] of wasAmple.entries()) {
      if (ample === 0) continue;
      const images = symmetry.imagesOf(local.rowState.at(row), local.rowEvent.at(row));
      const areAll = images.every(([state, event]) => wasAmple[local.knownRow(state, event)] === 1);
      if (!areAll) this.flags.data[row]! &= ~isAmple;
    }
  }

  #analyse(graph: ProcessGraph): void {
    const candidates = new Set(graph.messages);
    for (const own of graph.own) for (const event of own) if (this.#local.cost.at(event) === 0) candidates.add(event);
    const ample: AmpleEdge[] = [];
    for (const event of candidates) {
      const row = (place: number): number => this.#local.row(graph.states[place]!, event);
      const isMessage = graph.messages.has(event);
      const mayBeAmple = this.#scope.isAmpleAllowed && !(this.#scope.hasMessageFaults && isMessage);
      if (mayBeAmple) this.#findAmple(graph, event, ample);
      if (this.#isOrdered || !isMessage) continue;
      const dead = this.#greatestFixedPoint(graph, event, (place) =>
        this.#doesNothing(graph.states[place]!, row(place)),
      );
      for (const place of dead) this.#flag(row(place), isDead);
    }
    this.#keepAcyclic(graph, ample);
  }

  #findAmple(graph: ProcessGraph, event: number, ample: AmpleEdge[]): void {
    for (const place of this.#greatestFixedPoint(graph, event, (each) => this.#commutesAt(graph, each, event))) {
      const row = this.#local.row(graph.states[place]!, event);
      const to = this.#placeAfter(graph, this.#local.rowFirst.at(row));
      if (to === undefined) continue;
      if (to !== place || this.#onlyVanishes(graph, event, row)) ample.push({ from: place, to, row });
      this.#lift(graph, place, to, event);
    }
  }

  /**
   * Adds to `lifted` the messages that are predicted after an ample step but not before it. They could also arrive
   * before the step, so the step must be tested for commuting with them.
   */
  #lift({ states, events, own }: ProcessGraph, place: number, to: number, event: number): void {
    for (const other of events[to]!.keys()) {
      if (other === event || events[place]!.has(other)) continue;
      if (!this.#prediction.has(states[to]!, other)) continue;
      const isMessage = !own[to]!.has(other);
      if (isMessage) this.lifted.push([states[place]!, other]);
    }
  }

  #placeAfter({ placeOf }: ProcessGraph, outcome: number): number | undefined {
    return placeOf.get(this.#quotient.of(this.#local.to.at(outcome)));
  }

  /**
   * Whether a self-loop consumes a message and sends none. Such a step cannot repeat forever, because only finitely
   * many messages are in transit.
   */
  #onlyVanishes({ messages }: ProcessGraph, event: number, row: number): boolean {
    return !this.#isSet && messages.has(event) && this.#local.sendsCount.at(this.#local.rowFirst.at(row)) === 0;
  }

  /**
   * Flags the ample steps that lie on no cycle of ample steps. This is the cycle proviso: going round such a cycle
   * could postpone the other steps forever.
   */
  #keepAcyclic({ states }: ProcessGraph, ample: readonly AmpleEdge[]): void {
    const sorted = ample.toSorted((a, b) => a.from - b.from);
    const first = new Int32Array(states.length + 1);
    for (const { from } of sorted) first[from + 1]!++;
    for (let place = 0; place < states.length; place++) first[place + 1]! += first[place]!;
    const component = componentsOf(
      states.length,
      first,
      Int32Array.from(sorted, ({ to }) => to),
    );
    for (const { from, to, row } of sorted)
      if (from === to || component[from] !== component[to]) this.#flag(row, isAmple);
  }

  #flag(row: number, flag: number): void {
    while (this.flags.length <= row) this.flags.push(0);
    this.flags.data[row]! |= flag;
  }

  /**
   * The places at which `holdsAt` is true, and stays true after any sequence of events other than `event`. This is
   * computed as a greatest fixed point.
   */
  #greatestFixedPoint(graph: ProcessGraph, event: number, holdsAt: (place: number) => boolean): readonly number[] {
    const holds = new Map<number, boolean>();
    const open: number[] = [];
    const lost: number[] = [];
    for (const [place, events] of graph.events.entries()) if (events.has(event)) open.push(place);
    for (let place = open.pop(); place !== undefined; place = open.pop()) {
      if (holds.has(place)) continue;
      const does = holdsAt(place);
      const after = does ? this.#placesAfter(graph, place, event) : null;
      holds.set(place, after !== null);
      if (after === null) lost.push(place);
      else open.push(...after);
    }
    for (let place = lost.pop(); place !== undefined; place = lost.pop())
      for (const before of graph.from[place]!) {
        if (before.event === event || holds.get(before.place) !== true) continue;
        holds.set(before.place, false);
        lost.push(before.place);
      }
    return [...holds].flatMap(([place, does]) => (does ? [place] : []));
  }

  /** The places reached by every event except `event`, or null if one of them lies outside the prediction. */
  #placesAfter(graph: ProcessGraph, place: number, event: number): readonly number[] | null {
    const { rowFirst, rowCount } = this.#local;
    const after: number[] = [];
    for (const [other, row] of graph.events[place]!) {
      if (other === event) continue;
      for (let outcome = rowFirst.at(row); outcome < rowFirst.at(row) + rowCount.at(row); outcome++) {
        const to = this.#placeAfter(graph, outcome);
        if (to === undefined) return null;
        after.push(to);
      }
    }
    return after;
  }

  #doesNothing(state: number, row: number): boolean {
    const { rowFirst, rowCount, to, sendsCount, observed, thrown } = this.#local;
    // A row without outcomes means that the process is busy and accepts no message in this state. Whether the message
    // is dead then depends only on the successor states.
    if (rowCount.at(row) === 0) return true;
    const at = rowFirst.at(row);
    const isNothing = this.#quotient.of(to.at(at)) === state && sendsCount.at(at) === 0;
    return rowCount.at(row) === 1 && isNothing && observed.at(at) === 0 && thrown.at(at) === 0;
  }

  /** The outcome of a step that is deterministic, invisible and does not throw, else -1. */
  #candidateOutcome({ states, own, messages }: ProcessGraph, place: number, event: number): number {
    const { rowFirst, rowCount, observed, thrown } = this.#local;
    if (!(own[place]!.has(event) || messages.has(event))) return -1;
    // A step that is not in the table yet is assumed not to commute. That is safe and avoids running the protocol.
    const row = this.#local.knownRow(states[place]!, event);
    if (row < 0) return -1;
    const outcome = rowFirst.at(row);
    const isDeterministic = rowCount.at(row) === 1;
    return isDeterministic && observed.at(outcome) === 0 && thrown.at(outcome) === 0 ? outcome : -1;
  }

  #commutesAt(graph: ProcessGraph, place: number, event: number): boolean {
    const result = this.#candidateOutcome(graph, place, event);
    const then = result < 0 ? undefined : this.#placeAfter(graph, result);
    if (then === undefined) return false;
    for (const [other, row] of graph.events[place]!) {
      if (other === event) continue;
      this.#comparisons++;
      // Past the limit, steps are assumed not to commute.
      if (this.#comparisons > comparisonsMax) return false;
      if (!this.#commute(graph, { result, then, event }, other, row)) return false;
    }
    return true;
  }

  /** Whether `other` commutes with the candidate step, in every one of its outcomes. */
  #commute(graph: ProcessGraph, step: Candidate, other: number, row: number): boolean {
    const local = this.#local;
    const count = local.rowCount.at(row);
    if (count === 0) return true;
    if (!(graph.own[step.then]!.has(other) || graph.messages.has(other))) return false;
    const after = local.knownRow(graph.states[step.then]!, other);
    if (after < 0 || local.rowCount.at(after) !== count) return false;
    for (let at = 0; at < count; at++)
      if (!this.#closesDiamond(graph, step, local.rowFirst.at(row) + at, local.rowFirst.at(after) + at)) return false;
    return true;
  }

  /**
   * Whether the candidate and another event commute, so that both orders give the same state and the same sends.
   * `early` is the other event's outcome if it runs before the candidate, and `late` is its outcome if it runs after.
   */
  #closesDiamond(graph: ProcessGraph, { result, event }: Candidate, early: number, late: number): boolean {
    const local = this.#local;
    if (local.observed.at(early) !== local.observed.at(late)) return false;
    if (local.thrown.at(early) !== 0 || local.thrown.at(late) !== 0)
      return local.thrown.at(early) !== 0 && local.thrown.at(late) !== 0;
    const between = this.#placeAfter(graph, early);
    const last = between === undefined ? -1 : this.#candidateOutcome(graph, between, event);
    if (last < 0 || this.#quotient.of(local.to.at(last)) !== this.#quotient.of(local.to.at(late))) return false;
    const first = this.#sentBy(result);
    const second = this.#sentBy(late);
    const third = this.#sentBy(early);
    const fourth = this.#sentBy(last);
    // On FIFO links the order of sends matters, so the candidate must send nothing.
    if (this.#isOrdered) return first.length + fourth.length === 0 && areEqual(second, third);
    return areEqual([...first, ...second].sort(ascending), [...third, ...fourth].sort(ascending));
  }

  #graphOf(states: readonly number[], messages: readonly number[]): ProcessGraph {
    const local = this.#local;
    const placeOf = new Map(states.map((state, place) => [state, place]));
    const own = states.map((state) => new Set(this.#prediction.ownOf(state)));
    const events = states.map(
      (state, place) =>
        new Map(
          [...this.#prediction.messagesIn(state), ...own[place]!].map((event) => [event, local.row(state, event)]),
        ),
    );
    const from = states.map((): { place: number; event: number }[] => []);
    const graph = { states, placeOf, own, events, from, messages: new Set(messages) };
    for (const [place, each] of events.entries())
      for (const [event, row] of each) {
        const first = local.rowFirst.at(row);
        for (let outcome = first; outcome < first + local.rowCount.at(row); outcome++) {
          const to = this.#placeAfter(graph, outcome);
          if (to !== undefined && to !== place) from[to]!.push({ place, event });
        }
      }
    return graph;
  }

  #sentBy(outcome: number): readonly number[] {
    const { sends, sendsAt, sendsCount } = this.#local;
    const at = sendsAt.at(outcome);
    return sendsCount.at(outcome) === 0 ? none : Array.from(sends.data.subarray(at, at + sendsCount.at(outcome)));
  }
}

const none: readonly number[] = [];
const ascending = (a: number, b: number): number => a - b;
const areEqual = (a: readonly number[], b: readonly number[]): boolean =>
  a.length === b.length && a.every((item, at) => item === b[at]);
