/*
 * Checks a queue that promises no order, by matching each element's deliveries with its enqueues. If each element is
 * enqueued only once, counting enqueues and deliveries is enough to decide the history. Otherwise counting finds only
 * some violations, so a search follows (repeated-elements.ts).
 */

import { describe } from "../../../model/plain/plain.ts";
import { type EndpointOrder, endpointOrder, never } from "../endpoint-order.ts";
import type { History } from "../history.ts";
import type { CheckLimits } from "../linearizability/linearizability.ts";
import { processText } from "../process-text.ts";
import type { DeliveryInput } from "../specifications/collection-operations.ts";
import { firstWhere } from "./first-where.ts";
import type { IntervalCulprit } from "./interval-verdict.ts";
import { type QueueStep, searchSteps, type TimedStep } from "./repeated-elements.ts";

type Element = string | number;
type Elements = readonly Element[];
type Culprit = IntervalCulprit<DeliveryInput, Elements>;

/** The result of `checkDelivery`. */
export interface Delivery {
  readonly culprit?: Culprit;
  /** Set if the search reached a limit. */
  readonly reason?: string;
  /** The number of acknowledged elements that no client received. */
  readonly undelivered: number;
  /** The number of deliveries beyond one per enqueue. */
  readonly repeated: number;
}

/** Stands for the enqueue of an initial element. */
const initially = -1;

/** The operations on one element, in invocation order. */
interface Fate {
  readonly enqueues: number[];
  readonly deliveries: number[];
}

/**
 * An interval during which an element was certainly in the queue. Its ends are ranks: positions among all invocations
 * and responses.
 */
interface Stay {
  readonly element: Element;
  readonly enqueue: number;
  readonly from: number;
  readonly to: number;
}

/** A call that found the queue empty at some moment between the ranks `from` and `to`. */
interface Probe {
  readonly operation: number;
  readonly from: number;
  readonly to: number;
}

const byStart = (a: { readonly from: number }, b: { readonly from: number }): number => a.from - b.from;

const isRepeated = ({ enqueues }: Fate): boolean => enqueues.length > 1;

/**
 * Matches each enqueue, in order, with the first unmatched delivery that ends after the enqueue began. Returns the
 * `Stay` of each enqueue that gets no delivery. `ends` holds the response ranks of the deliveries, in ascending order.
 */
const unmatched = (stays: readonly Stay[], ends: readonly number[], invoked: Int32Array): readonly Stay[] => {
  // Maps the index of a delivery that is already matched to a later index to try instead.
  const skips = new Map<number, number>();
  return stays.filter(({ enqueue }) => {
    let free = firstWhere(ends, (end) => end >= (invoked[enqueue] ?? initially));
    const passed = [];
    for (; skips.has(free); free = skips.get(free)!) passed.push(free);
    if (free === ends.length) return true;
    for (const taken of [...passed, free]) skips.set(taken, free + 1);
    return false;
  });
};

/** `last`, and earlier stays that leave no gap between the rank `from` and it. `stays` are sorted by their start. */
const chainOf = (stays: readonly Stay[], from: number, last: Stay): readonly Stay[] => {
  const chain = [last];
  while (chain.at(-1)!.from >= from) chain.push(stays.find(({ to }) => to > chain.at(-1)!.from)!);
  return chain;
};

class Deliveries {
  readonly #order: EndpointOrder<DeliveryInput, Elements>;
  readonly #fates = new Map<Element, Fate>();
  /** The dequeues and drains without an answer. */
  readonly #takers: number[] = [];

  constructor(history: History<DeliveryInput, Elements>, initial: Elements) {
    this.#order = endpointOrder(history);
    for (const element of initial) this.#fateOf(element).enqueues.push(initially);
    for (const [at, { input, output }] of this.#order.operations.entries()) {
      if (input.kind === "enqueue") this.#fateOf(input.value).enqueues.push(at);
      else if (output === undefined) this.#takers.push(at);
      for (const element of output ?? []) this.#fateOf(element).deliveries.push(at);
    }
  }

  get repeated(): number {
    let count = 0;
    for (const { enqueues, deliveries } of this.#fates.values())
      count += Math.max(0, deliveries.length - enqueues.length);
    return count;
  }

  /** Finds a delivery that no earlier enqueue accounts for. */
  unexpected(mayRepeat: boolean): Culprit | undefined {
    const { invoked, returned } = this.#order;
    for (const [element, { enqueues, deliveries }] of this.#fates) {
      const sorted = deliveries.toSorted((a, b) => returned[a]! - returned[b]!);
      for (const [count, delivery] of sorted.slice(0, mayRepeat ? 1 : undefined).entries()) {
        const enqueue = enqueues[count];
        if (enqueue !== undefined && (invoked[enqueue] ?? initially) < returned[delivery]!) continue;
        const what = count === 0 ? "which no client had tried to enqueue" : "more often than it was enqueued";
        const involved = [...enqueues.slice(0, count), ...sorted.slice(0, count + 1)];
        return this.#culprit(delivery, `returns ${describe(element)}, ${what}`, involved);
      }
    }
    return undefined;
  }

  /**
   * The acknowledged enqueues that cannot be matched with a delivery. If an element was enqueued several times, its
   * latest enqueues are the ones left over.
   */
  undelivered(): readonly Stay[] {
    const { invoked, returned } = this.#order;
    return [...this.#fates].flatMap(([element, fate]) => {
      const ends = fate.deliveries.map((at) => returned[at]!).sort((a, b) => a - b);
      return unmatched(this.#acknowledged(element, fate), ends, invoked);
    });
  }

  /**
   * The intervals in which an element was certainly in the queue, because its acknowledged enqueues outnumbered the
   * deliveries that had begun. If an element was enqueued several times, its intervals end as soon as a dequeue or
   * drain without an answer is invoked, because that call may have taken any copy.
   */
  stays(): readonly Stay[] {
    const { invoked } = this.#order;
    const firstTaker = invoked[this.#takers[0] ?? initially] ?? never;
    return [...this.#fates].flatMap(([element, fate]) =>
      this.#acknowledged(element, fate).map((stay, count) => {
        const to = invoked[fate.deliveries[count] ?? initially] ?? never;
        return { ...stay, to: isRepeated(fate) ? Math.min(to, firstTaker) : to };
      }),
    );
  }

  /**
   * The dequeues and drains that found the queue empty. With `isLastOnly`, a dequeue counts only if it is the last call
   * with an answer.
   */
  probes(isLastOnly: boolean): readonly Probe[] {
    const { operations, invoked, returned } = this.#order;
    const last = operations.findLastIndex(({ output }) => output !== undefined);
    const probes = operations.flatMap(({ input, output }, at) => {
      if (output === undefined || (input.kind !== "drain" && (output.length > 0 || (isLastOnly && at !== last))))
        return [];
      // A drain finds the queue empty only after all of its elements have been enqueued.
      const enqueued = output.map((element) => invoked[this.#fateOf(element).enqueues[0]!] ?? initially);
      return { operation: at, from: enqueued.reduce((a, b) => Math.max(a, b), invoked[at]!), to: returned[at]! };
    });
    return probes.sort(byStart);
  }

  /** Finds a call that found the queue empty, although it held an element at every moment of the call. */
  falselyEmpty(all: readonly Stay[], probes: readonly Probe[]): Culprit | undefined {
    const whole = all.filter(({ from, to }) => from < to).sort(byStart);
    const stays = this.#shortened(whole);
    // From the start of the probe until this rank, the queue always holds some element, because the stays leave no gap.
    let heldUntil = 0;
    let next = 0;
    for (const { operation, from, to } of probes) {
      for (; next < stays.length && stays[next]!.from < Math.max(from, heldUntil); next++)
        heldUntil = Math.max(heldUntil, stays[next]!.to);
      if (heldUntil < to) continue;
      const held = stays.findLast((stay) => stay.from < to && stay.to > to)!;
      const what = `finds the queue empty, but ${describe(held.element)} was enqueued and not delivered`;
      const taken = stays.filter((stay, at) => stay !== whole[at] && stay.to < to);
      return this.#culprit(operation, what, this.#evidence(operation, [...chainOf(stays, from, held), ...taken]));
    }
    return undefined;
  }

  /** A call that found the queue empty, and the calls that decide whether the queue still held these elements. */
  #evidence(probe: number, stays: readonly Stay[]): readonly number[] {
    const { operations, invoked, returned } = this.#order;
    const isEarly = (at: number): boolean => invoked[at]! < returned[probe]!;
    const takers = this.#takers.filter(isEarly);
    const fates = stays.map(({ element }) => this.#fateOf(element));
    // A drain can't find the queue empty before its last element is enqueued.
    const drained = operations[probe]!.output!.map((element) => this.#fateOf(element).enqueues[0]!);
    return [
      probe,
      drained.reduce((a, b) => Math.max(a, b), initially),
      ...takers,
      ...fates.flatMap(({ enqueues }) => enqueues.filter(isEarly)),
      // A later delivery shows that no call without an answer has taken the element.
      ...fates.flatMap(({ deliveries }) => deliveries.filter((at) => takers.length > 0 || isEarly(at))),
    ];
  }

  /** Decides a history with repeated elements, for which counting has found no violation. */
  search(probes: readonly Probe[], limits: CheckLimits): Pick<Delivery, "culprit" | "reason"> {
    const repeats = [...this.#fates.values()].filter(isRepeated);
    if (repeats.length === 0 || probes.length === 0) return {};
    const { misfit, reason } = searchSteps(this.#steps(repeats, probes), limits);
    if (reason !== undefined) return { reason: `${reason}: enqueue each element once, which is fast to check` };
    if (misfit === undefined) return {};
    const { invoked, returned } = this.#order;
    const shown = [...invoked.keys()].filter((at) => this.#takers.length > 0 || invoked[at]! < returned[misfit]!);
    const what =
      "fits no order in which each element is delivered once, and the queue is empty only when it holds none";
    return { culprit: this.#culprit(misfit, what, [...shown, misfit]) };
  }

  #steps(repeats: readonly Fate[], probes: readonly Probe[]): readonly TimedStep[] {
    const { operations, invoked, returned } = this.#order;
    const steps: TimedStep[] = [];
    const add = (step: QueueStep, operation: number, from: number, to = from): void =>
      void steps.push({ step, operation, from, to });
    const drained = new Map<number, number>();
    for (const [index, { enqueues, deliveries }] of repeats.entries()) {
      const element = index + 1;
      for (const at of enqueues) {
        if (returned[at] === never) add({ kind: "offer", element }, at, invoked[at]!);
        else add({ kind: "enqueue", element }, at, invoked[at] ?? initially, returned[at]);
      }
      for (const at of deliveries) {
        const isDrain = operations[at]!.input.kind === "drain";
        if (isDrain) drained.set(at, (drained.get(at) ?? 0) + 1);
        add({ kind: "deliver", element, ...(isDrain ? { drain: at } : {}) }, at, invoked[at]!, returned[at]!);
      }
    }
    for (const { element, enqueue, from, to } of this.stays()) {
      if (isRepeated(this.#fateOf(element)) || from >= to) continue;
      add(to === never ? { kind: "enqueue", element: 0 } : { kind: "hold", change: 1 }, enqueue, from);
      if (to !== never) add({ kind: "hold", change: -1 }, enqueue, to);
    }
    const countMax = steps.length;
    for (const at of this.#takers)
      add({ kind: "take", count: operations[at]!.input.kind === "drain" ? countMax : 1 }, at, invoked[at]!);
    for (const { operation, from, to } of probes)
      add({ kind: "empty", drain: operation, deliveries: drained.get(operation) ?? 0 }, operation, from, to);
    return steps;
  }

  /**
   * Creates a stay for each acknowledged enqueue of an element. Each stay starts at the acknowledgement and never ends.
   */
  #acknowledged(element: Element, { enqueues }: Fate): readonly Stay[] {
    return enqueues
      .map((enqueue) => ({ element, enqueue, from: this.#order.returned[enqueue] ?? initially, to: never }))
      .filter(({ from }) => from !== never)
      .sort(byStart);
  }

  /** Ends the stays of undelivered elements where a dequeue or drain without an answer may have taken them. */
  #shortened(stays: readonly Stay[]): readonly Stay[] {
    const { operations, invoked } = this.#order;
    let next = 0;
    return stays.map((stay) => {
      const taker = this.#takers[next];
      if (stay.to !== never || taker === undefined) return stay;
      if (operations[taker]!.input.kind === "dequeue") next++;
      return { ...stay, to: invoked[taker]! };
    });
  }

  #fateOf(element: Element): Fate {
    return this.#fates.getOrInsertComputed(element, () => ({ enqueues: [], deliveries: [] }));
  }

  #culprit(at: number, what: string, involved: readonly number[]): Culprit {
    const { operations } = this.#order;
    const { input, process } = operations[at]!;
    const recorded = [...new Set(involved)].filter((one) => one !== initially).sort((a, b) => a - b);
    return {
      operations: recorded.map((one) => operations[one]!),
      sentence: `${input.kind} of ${processText(process)} ${what}`,
    };
  }
}

/** Checks that a queue delivers only what was enqueued, loses nothing, and repeats nothing unless `mayRepeat` is set. */
export const checkDelivery = (
  history: History<DeliveryInput, Elements>,
  initial: Elements,
  mayRepeat: boolean,
  limits: CheckLimits = {},
): Delivery => {
  const deliveries = new Deliveries(history, initial);
  const undelivered = deliveries.undelivered();
  const counts = { undelivered: undelivered.length, repeated: deliveries.repeated };
  const probes = deliveries.probes(mayRepeat);
  const culprit =
    deliveries.unexpected(mayRepeat) ?? deliveries.falselyEmpty(mayRepeat ? undelivered : deliveries.stays(), probes);
  if (culprit !== undefined) return { ...counts, culprit };
  return mayRepeat ? counts : { ...counts, ...deliveries.search(probes, limits) };
};
