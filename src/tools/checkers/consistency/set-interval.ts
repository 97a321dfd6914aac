/*
 * Checks each read of a set, one element at a time. A change is an add or a remove. A read sees some of the changes
 * that were invoked before its response. For each element, its answer must match a change that it saw, and it must not
 * have seen another change that began after that change completed.
 *
 * The check therefore keeps only one change per element, called the floor: the most recently invoked change that a read
 * must see. Any change that had not completed when the floor was invoked can explain the read's answer.
 */

import { describe } from "../../../model/plain/plain.ts";
import type { Deadline } from "../deadline.ts";
import { type EndpointOrder, endpointOrder } from "../endpoint-order.ts";
import type { History, Operation } from "../history.ts";
import { listAt } from "../list-at.ts";
import { processText } from "../process-text.ts";
import type { SetInput, SetOutput } from "../specifications/collection-operations.ts";
import { firstWhere } from "./first-where.ts";
import { type IntervalCulprit, type IntervalVerdict, noViolation } from "./interval-verdict.ts";

type Culprit<V> = IntervalCulprit<SetInput<V>, SetOutput<V>>;

/** What a sentence calls a read. */
type NameOf<V> = (read: Operation<SetInput<V>, SetOutput<V>>) => string;

/** An add or remove of an element. Changes are identified by their index in the order of invocations. */
interface Change {
  readonly at: number;
  /**
   * The latest response rank among this change and all earlier changes of the same kind (add or remove) to the element.
   */
  readonly returnedMax: number;
}

/** Stands for the initial state, which precedes every change. */
const start = -1;

interface Element<V> {
  readonly value: V;
  readonly isInitial: boolean;
  readonly adds: Change[];
  readonly removes: Change[];
  floor: number;
  /** The read whose answer made `floor` the floor. Undefined if the change became the floor by being acknowledged. */
  shownBy: number | undefined;
}

class SetReads<V extends string | number> {
  readonly #order: EndpointOrder<SetInput<V>, SetOutput<V>>;
  readonly #keepsShown: boolean;
  readonly #deadline: Deadline;
  readonly #nameOf: NameOf<V>;
  readonly #elements = new Map<V, Element<V>>();
  /**
   * The elements whose absence from a read must be examined, because it may be a violation or may reveal a change. The
   * absence of any other element is already explained. There is one set for settled reads, which must be up to date,
   * and one for reads that may be stale.
   */
  readonly #expected = { settled: new Set<Element<V>>(), stale: new Set<Element<V>>() };
  /** For each pending read, the changes that its answer reveals. They raise the floors when the read completes. */
  readonly #shown = new Map<number, (readonly [Element<V>, number])[]>();

  constructor(
    order: EndpointOrder<SetInput<V>, SetOutput<V>>,
    initial: readonly V[],
    keepsShown: boolean,
    deadline: Deadline,
    nameOf: NameOf<V>,
  ) {
    this.#order = order;
    this.#keepsShown = keepsShown;
    this.#deadline = deadline;
    this.#nameOf = nameOf;
    for (const element of initial.map((value) => this.#elementOf(value, true))) {
      this.#expected.settled.add(element);
      this.#expected.stale.add(element);
    }
    for (const [at, { input }] of order.operations.entries()) {
      if (input.kind !== "add" && input.kind !== "remove") continue;
      const changes = this.#elementOf(input.value)[input.kind === "add" ? "adds" : "removes"];
      changes.push({ at, returnedMax: Math.max(order.returned[at]!, changes.at(-1)?.returnedMax ?? 0) });
    }
  }

  /**
   * Handles the response of an operation. If the operation changed an element, or its answer revealed a change, that
   * element's floor is raised.
   */
  complete(at: number): void {
    const { input } = this.#order.operations[at]!;
    if (input.kind === "add" || input.kind === "remove") this.#raise(this.#elementOf(input.value), at, undefined);
    for (const [element, change] of this.#shown.get(at) ?? []) this.#raise(element, change, at);
    this.#shown.delete(at);
  }

  /**
   * Checks a read. The caller must have called `complete` for exactly those operations that returned before the read
   * was invoked.
   */
  check(read: number, isSettled: boolean): Culprit<V> | undefined {
    const { input, output } = this.#order.operations[read]!;
    const members = input.kind === "contains" ? (output === true ? [input.value] : []) : (output as readonly V[]);
    const shown = new Set(members);
    if (shown.size < members.length) {
      const repeated = members.find((value) => !shown.delete(value));
      return this.#culprit(read, `names a member twice: ${describe(repeated)}`);
    }
    for (const value of members) {
      const element = this.#elementOf(value);
      if (this.#explain(read, element, true, isSettled) === undefined) return this.#blame(read, element, true);
    }
    const expected = this.#expected[isSettled ? "settled" : "stale"];
    for (const element of input.kind === "contains" ? [this.#elementOf(input.value)] : expected) {
      if (shown.has(element.value)) continue;
      const change = this.#explain(read, element, false, isSettled);
      if (change === undefined) return this.#blame(read, element, false);
      // Until the floor rises, this change also explains why later reads lack the element, so stop examining the
      // element.
      if (change <= (this.#keepsShown ? element.floor : read)) expected.delete(element);
    }
    return undefined;
  }

  #elementOf(value: V, isInitial = false): Element<V> {
    return this.#elements.getOrInsertComputed(value, () => ({
      value,
      isInitial,
      adds: [],
      removes: [],
      floor: start,
      shownBy: undefined,
    }));
  }

  #raise(element: Element<V>, floor: number, shownBy: number | undefined): void {
    if (floor < element.floor || (floor === element.floor && shownBy !== undefined)) return;
    element.floor = floor;
    element.shownBy = shownBy;
    this.#expected.settled.add(element);
  }

  /**
   * Finds the earliest change that explains why a read shows or lacks an element. Choosing the earliest puts the
   * weakest constraint on later reads.
   */
  #explain(read: number, element: Element<V>, isShown: boolean, isSettled: boolean): number | undefined {
    const { invoked, returned } = this.#order;
    this.#deadline.tick();
    const floor = isSettled ? element.floor : start;
    if (floor === start && isShown === element.isInitial) return start;
    const changes = isShown ? element.adds : element.removes;
    const change = changes[floor === start ? 0 : firstWhere(changes, (one) => one.returnedMax > invoked[floor]!)]?.at;
    if (change === undefined || invoked[change]! > returned[read]!) return undefined;
    if (this.#keepsShown && change > element.floor) listAt(this.#shown, read).push([element, change]);
    return change;
  }

  #blame(read: number, { value, isInitial, adds, floor, shownBy }: Element<V>, isShown: boolean): Culprit<V> {
    const { operations, invoked, returned } = this.#order;
    const what = `${isShown ? "shows" : "misses"} ${describe(value)}`;
    if (isShown && !isInitial && !adds.some(({ at }) => invoked[at]! < returned[read]!))
      return this.#culprit(read, `${what}, which no client had tried to add`);
    if (floor === start) return this.#culprit(read, `${what}, which is an initial member`);
    if (shownBy === undefined) {
      const cause = `which was ${isShown ? "removed" : "added"} by ${processText(operations[floor]!.process)} before`;
      return this.#culprit(read, `${what}, ${cause}`, floor);
    }
    const cause = `${isShown ? "whose removal" : "which"} ${processText(operations[shownBy]!.process)} had seen before`;
    const culprit = this.#culprit(read, `${what}, ${cause}`, shownBy);
    return { ...culprit, sentence: `the final ${culprit.sentence}` };
  }

  #culprit(read: number, what: string, ...causes: readonly number[]): Culprit<V> {
    const { operations } = this.#order;
    const sentence = `${this.#nameOf(operations[read]!)} of ${processText(operations[read]!.process)} ${what}`;
    return { operations: [...causes, read].map((at) => operations[at]!), sentence };
  }
}

/**
 * Checks each read of a set against the adds and removes, like Jepsen's set checker. A read must include an element
 * whose add was acknowledged before its invocation, unless a remove may have followed. It must not include an element
 * that was never added, or whose remove was acknowledged, unless an add may have followed. An indeterminate change may
 * appear at any time after its invocation, or never. A read that is not `isSettled` may be stale.
 *
 * With `keepsShown`, a settled read must also see each change that an earlier read showed, even if that change was
 * never acknowledged. Jepsen's set-full checker has the same rule: it reports an element as lost if the element
 * disappears after it was read.
 */
export const checkSetReads = <V extends string | number>(
  history: History<SetInput<V>, SetOutput<V>>,
  initial: readonly V[],
  isSettled: (read: Operation<SetInput<V>, SetOutput<V>>) => boolean,
  keepsShown: boolean,
  deadline: Deadline,
  nameOf: NameOf<V> = ({ input }) => input.kind,
): IntervalVerdict<SetInput<V>, SetOutput<V>> => {
  const order = endpointOrder(history);
  const { operations, invoked, returned, byReturn } = order;
  const reads = new SetReads(order, initial, keepsShown, deadline, nameOf);
  let exercised = 0;
  let next = 0;
  for (const [at, operation] of operations.entries()) {
    const { input, output, returnedAt } = operation;
    const isRead = input.kind === "read" || input.kind === "contains";
    if (!isRead || output === undefined || returnedAt === undefined) continue;
    for (; returned[byReturn[next]!]! < invoked[at]!; next++) reads.complete(byReturn[next]!);
    exercised++;
    const culprit = reads.check(at, isSettled(operation));
    if (culprit !== undefined) return { verdict: "violated", exercised, culprit };
  }
  return noViolation(exercised);
};
