import { describe } from "../../model/plain/plain.ts";
import { endpointOrder } from "../endpoint-order.ts";
import type { History, Operation } from "../history.ts";
import type { SetInput, SetOutput } from "../specifications/collection-operations.ts";
import { type IntervalCulprit, type IntervalOptions, type IntervalVerdict, noViolation } from "./interval-verdict.ts";

/** Options of `checkSetInterval`. */
export interface SetIntervalOptions<V> extends IntervalOptions<SetInput<V>, SetOutput<V>> {
  /** The initial members. Default: none. */
  readonly initial?: readonly V[];
}

/** An add or remove of an element, with the ranks of its invocation and response. */
interface Change {
  readonly operation: number;
  readonly isAdd: boolean;
  readonly invoked: number;
  readonly returned: number;
}

/**
 * Finds an add or remove whose effect a read must show. The read runs from `from` to `to`. A change qualifies if it
 * completed before `from`, and no opposite change can have undone it before `to`.
 */
const decisiveChange = (changes: readonly Change[], from: number, to: number): Change | undefined =>
  changes.find(
    (change) =>
      change.returned < from &&
      changes.every((other) => other.isAdd === change.isAdd || other.invoked > to || other.returned < change.invoked),
  );

class SetReads<V extends string | number> {
  readonly #operations: readonly Operation<SetInput<V>, SetOutput<V>>[];
  readonly #initial: ReadonlySet<V>;
  readonly #changes = new Map<V, Change[]>();

  constructor(
    operations: readonly Operation<SetInput<V>, SetOutput<V>>[],
    invoked: Int32Array,
    returned: Int32Array,
    initial: readonly V[],
  ) {
    this.#operations = operations;
    this.#initial = new Set(initial);
    for (const value of initial) this.#changes.set(value, []);
    for (const [operation, { input }] of operations.entries()) {
      if (input.kind !== "add" && input.kind !== "remove") continue;
      const ofValue = this.#changes.get(input.value) ?? [];
      this.#changes.set(input.value, ofValue);
      const isAdd = input.kind === "add";
      ofValue.push({ operation, isAdd, invoked: invoked[operation]!, returned: returned[operation]! });
    }
  }

  /**
   * Checks that every element in a read's result may be in the set. If `isSettled` is true, it also checks that the
   * result lacks no element.
   */
  check(
    read: number,
    from: number,
    to: number,
    isSettled: boolean,
  ): IntervalCulprit<SetInput<V>, SetOutput<V>> | undefined {
    const { input, output } = this.#operations[read]!;
    if (input.kind === "contains") return this.#checkValue(read, input.value, output === true, from, to, isSettled);
    const members = output as readonly V[];
    const shown = new Set(members);
    if (shown.size < members.length) return this.#culprit(read, undefined, "names a member twice");
    for (const value of members) {
      const culprit = this.#checkValue(read, value, true, from, to, isSettled);
      if (culprit !== undefined) return culprit;
    }
    for (const value of isSettled ? this.#changes.keys() : []) {
      const culprit = shown.has(value) ? undefined : this.#checkValue(read, value, false, from, to, isSettled);
      if (culprit !== undefined) return culprit;
    }
    return undefined;
  }

  #checkValue(
    read: number,
    value: V,
    isShown: boolean,
    from: number,
    to: number,
    isSettled: boolean,
  ): IntervalCulprit<SetInput<V>, SetOutput<V>> | undefined {
    const changes = this.#changes.get(value) ?? [];
    const isInitial = this.#initial.has(value);
    const named = describe(value);
    if (isShown && !isInitial && !changes.some(({ isAdd, invoked }) => isAdd && invoked < to)) {
      return this.#culprit(read, undefined, `shows ${named}, which no client had tried to add`);
    }
    if (!isSettled) return undefined;
    const decisive = decisiveChange(changes, from, to);
    if (decisive !== undefined) {
      if (decisive.isAdd === isShown) return undefined;
      return this.#culprit(
        read,
        decisive,
        isShown ? `shows ${named}, which was removed` : `misses ${named}, which was added`,
      );
    }
    // No add or remove determines the result. An initial member must still be present unless a remove was invoked.
    const isUntouched = !changes.some(({ isAdd, invoked }) => isAdd !== isInitial && invoked < to);
    if (!isInitial || !isUntouched || isShown) return undefined;
    return this.#culprit(read, undefined, `misses ${named}, which is an initial member`);
  }

  #culprit(read: number, change: Change | undefined, what: string): IntervalCulprit<SetInput<V>, SetOutput<V>> {
    const operation = this.#operations[read]!;
    const cause = change === undefined ? [] : [this.#operations[change.operation]!];
    const by = cause.map(({ process }) => ` by process ${process} before`).join("");
    const sentence = `${operation.input.kind} of process ${operation.process} ${what}${by}`;
    return { operations: [...cause, operation], sentence };
  }
}

/**
 * Checks each read of a set against the adds and removes, like Jepsen's set checker. A read must include an element
 * whose add was acknowledged before its invocation, unless a remove may have followed. It must not include an element
 * that was never added, or whose remove was acknowledged, unless an add may have followed. An indeterminate change may
 * appear at any time after its invocation, or never. This is weaker than linearizability, and suits eventually
 * consistent sets.
 */
export const checkSetInterval = <V extends string | number>(
  history: History<SetInput<V>, SetOutput<V>>,
  { initial = [], isSettled = () => true }: SetIntervalOptions<V> = {},
): IntervalVerdict<SetInput<V>, SetOutput<V>> => {
  const { operations, invoked, returned } = endpointOrder(history);
  const reads = new SetReads(operations, invoked, returned, initial);
  let exercised = 0;
  for (const [at, operation] of operations.entries()) {
    const { input, output, returnedAt } = operation;
    const isRead = input.kind === "read" || input.kind === "contains";
    if (!isRead || output === undefined || returnedAt === undefined) continue;
    exercised++;
    const culprit = reads.check(at, invoked[at]!, returned[at]!, isSettled(operation));
    if (culprit !== undefined) return { verdict: "violated", exercised, culprit };
  }
  return noViolation(exercised);
};
