import { describe } from "../../../model/plain/plain.ts";
import { counted } from "../../../model/text/numbers.ts";
import { fieldsOf } from "../../trace/view/envelopes.ts";
import type { Operation } from "../history.ts";
import { changesOf, finalStateOf, stepOf } from "../order-excerpt.ts";
import { outputDifference } from "../output-difference.ts";
import { processText } from "../process-text.ts";
import { describeOperation, illegal, type Specification } from "../specifications/specification.ts";
import { excerptOf, isLong } from "../value-excerpt.ts";
import type { LostUpdate, MisfitCause, StaleAnswer } from "./misfit-cause.ts";

type Operations<Input, Output> = readonly Operation<Input, Output>[];

/** Says where to find an operation in its history, such as `line 39`. */
export type Locate<Input, Output> = (operation: Operation<Input, Output>) => string;

/** The fields of a `Culprit` that its sentence describes. */
interface Shown<State, Input, Output> {
  readonly misfit: Operation<Input, Output>;
  readonly longestPrefix: Operations<Input, Output>;
  readonly operations: Operations<Input, Output>;
  readonly before: readonly State[];
  readonly earlier?: Operations<Input, Output>;
  readonly best: { readonly order: Operations<Input, Output>; readonly after: State };
}

const listedOperationsMax = 6;
const listedUpdatesMax = 3;

/** The last `max` operations of an order. */
export const orderText = <Item>(
  order: readonly Item[],
  named: (item: Item) => string,
  max: number = listedOperationsMax,
): string => `${order.length > max ? "…, " : ""}${order.slice(-max).map(named).join(", then ")}`;

/** The output that an operation would have in a state, if the specification can compute it and the recorded one is illegal. */
const dueOutput = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  state: State,
  operation: Operation<Input, Output>,
): Output | undefined =>
  stepOf(specification, state, operation) === illegal
    ? specification.apply?.(state, operation.input).output
    : undefined;

/** A set's answer up to its first wrong element, or up to where one is missing. Its order says nothing by itself. */
const rightMembers = (seen: readonly unknown[], due: readonly unknown[]): readonly unknown[] => {
  const isSeen = new Set(seen);
  const isDue = new Set(due);
  const missing = due.findIndex((member) => !isSeen.has(member));
  const gap = missing < 0 ? seen.length : seen.indexOf(due[missing - 1]) + 1;
  const extra = seen.findIndex((member) => !isDue.has(member));
  return seen.slice(0, extra < 0 ? gap : Math.min(gap, extra));
};

/** Describes an operation that is illegal in a state. A long answer is cut around the place where it is wrong. */
export const illegalOperationText = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  state: State,
  operation: Operation<Input, Output>,
): string => {
  const { output } = operation;
  const text = describeOperation(specification, operation);
  const due = isLong(output) ? dueOutput(specification, state, operation) : undefined;
  if (due === undefined) return text;
  const isSet = specification.elementOf !== undefined && Array.isArray(output) && Array.isArray(due);
  const excerpt = excerptOf(output, isSet ? rightMembers(output, due) : due);
  return text.replace(describe(output), () => excerpt);
};

/**
 * Describes a set's long answer without a legal order before it, as a monitor leaves it. The answer is cut where it
 * lacks the first of the elements that `history` had added before the call.
 */
export const setAnswerText = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  misfit: Operation<Input, Output>,
  history: Operations<Input, Output>,
): string | undefined => {
  const { elementOf, keyOf } = specification;
  const { output } = misfit;
  if (elementOf === undefined || !Array.isArray(output) || !isLong(output)) return undefined;
  const added = new Set<unknown>();
  for (const { input, returnedAt = Number.POSITIVE_INFINITY } of history) {
    if (returnedAt > misfit.invokedAt || keyOf?.(input) !== keyOf?.(misfit.input)) continue;
    const { kind } = input as { readonly kind?: unknown };
    if (kind === "add") added.add(elementOf(input));
    if (kind === "remove") added.delete(elementOf(input));
  }
  const excerpt = excerptOf(output, rightMembers(output, [...added]));
  return describeOperation(specification, misfit).replace(describe(output), () => excerpt);
};

/** Describes an operation, and adds its place if one of the `shown` operations has the same call and process. */
export const distinctText = <Input, Output>(
  specification: Pick<Specification<unknown, Input, Output>, "describe">,
  operation: Operation<Input, Output>,
  shown: Operations<Input, Output>,
  locate: Locate<Input, Output>,
): string => {
  const text = describeOperation(specification, operation);
  const hasTwin = shown.some(
    (one) => one !== operation && one.process === operation.process && describeOperation(specification, one) === text,
  );
  return `${text} of ${processText(operation.process)}${hasTwin ? ` (${locate(operation)})` : ""}`;
};

/** Describes the operation that cannot be linearized. A long answer is cut around its fault. */
const misfitText = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  { misfit, longestPrefix }: Shown<State, Input, Output>,
  cause: MisfitCause<Input, Output> | undefined,
): string => {
  const { output } = misfit;
  const text = describeOperation(specification, misfit);
  if (!isLong(output)) return text;
  if (cause?.kind === "lost" && (typeof output === "string" || Array.isArray(output)))
    return text.replace(describe(output), () => excerptOf(output, output.slice(0, cause.place)));
  if (longestPrefix.length === 0) return text;
  return illegalOperationText(specification, finalStateOf(specification, longestPrefix), misfit);
};

/**
 * Puts a counterexample into one sentence. Every state and order in it belongs to `longestPrefix`, and every operation
 * that it names is one of `operations`.
 */
export class CulpritSentence<State, Input, Output> {
  readonly misfitText: string;
  readonly #specification: Specification<State, Input, Output>;
  readonly #shown: Shown<State, Input, Output>;
  readonly #cause: MisfitCause<Input, Output> | undefined;
  readonly #locate: Locate<Input, Output>;
  readonly #subject: string;

  constructor(
    specification: Specification<State, Input, Output>,
    shown: Shown<State, Input, Output>,
    cause: MisfitCause<Input, Output> | undefined,
    locate: Locate<Input, Output>,
  ) {
    this.#specification = specification;
    this.#shown = shown;
    this.#cause = cause;
    this.#locate = locate;
    this.misfitText = misfitText(specification, shown, cause);
    this.#subject = `${this.misfitText} of ${processText(shown.misfit.process)}`;
  }

  /** For a counterexample that is known without a legal order of the history before it. */
  withoutOrder(): string {
    return `${this.#subject} fits into no order of these operations, whatever the others did`;
  }

  text(): string {
    const cause = this.#cause;
    if (cause?.kind === "lost") return this.#lost(cause);
    return this.#wrongPart(cause) ?? (cause === undefined ? undefined : this.#stale(cause)) ?? this.#lastState();
  }

  #named(operation: Operation<Input, Output>): string {
    return describeOperation(this.#specification, operation);
  }

  #stateText(state: State): string {
    return this.#specification.describeState?.(state) ?? describe(state);
  }

  #withProcess(operation: Operation<Input, Output>): string {
    return distinctText(this.#specification, operation, this.#shown.operations, this.#locate);
  }

  #updates(): Operations<Input, Output> {
    return Array.from(changesOf(this.#specification, this.#shown.longestPrefix), ({ operation }) => operation);
  }

  #lost({ update, item, isRemoval, witness, successor }: LostUpdate<Input, Output>): string {
    const fault = `${this.#subject} ${isRemoval ? "still has" : "lacks"} ${describe(item)}`;
    if (successor !== undefined)
      return `${fault}, although it has ${describe(successor.item)}, and ${this.#withProcess(update)} had returned before ${this.#withProcess(successor.update)} was called`;
    if (witness === update) return `${fault}, although ${this.#withProcess(update)} had returned before it was called`;
    return `${fault}, although an earlier read of ${processText(witness.process)} had already seen ${this.#withProcess(update)}`;
  }

  /** Says where an output with fields, or a long one, is wrong. The state of the object explains other outputs better. */
  #wrongPart(stale: StaleAnswer<Input, Output> | undefined): string | undefined {
    const specification = this.#specification;
    const { misfit, longestPrefix, operations } = this.#shown;
    const hasFields = fieldsOf(misfit.output) !== undefined;
    if (!hasFields && (stale !== undefined || !isLong(misfit.output))) return undefined;
    const due = dueOutput(specification, finalStateOf(specification, longestPrefix), misfit);
    if (due === undefined) return undefined;
    const called = ({ input }: Operation<Input, Output>): string => describeOperation(specification, { input });
    const updates = this.#updates();
    const latest = updates.slice(-listedUpdatesMax);
    const listed = latest.length - 1 - latest.findLastIndex((update) => !operations.includes(update));
    const way = listed === 0 ? counted(updates.length, "update") : orderText(updates, called, listed);
    const when = updates.length === 0 ? "in the initial state" : `after ${way}`;
    if (!hasFields)
      return `${this.#subject} fits into no order: at best, ${when}, the answer is ${excerptOf(due, misfit.output)}`;
    const difference = outputDifference(misfit.output, due);
    if (difference === "") return undefined;
    return `the answer to ${called(misfit)} of ${processText(misfit.process)} fits into no order: ${difference}. At best, the ${specification.name} executes it ${when}`;
  }

  /** Undefined if the counterexample lacks the updates to name, or if its order tells the whole story. */
  #stale({ source, later }: StaleAnswer<Input, Output>): string | undefined {
    const { operations, best, earlier } = this.#shown;
    const isShown = new Set(operations);
    const replacer = later.find((update) => isShown.has(update));
    if (replacer === undefined || (source !== undefined && !isShown.has(source))) return undefined;
    const hasSource = source === undefined ? earlier === undefined : best.order.includes(source);
    if (hasSource && best.order.includes(later.at(-1)!) && later.length <= listedOperationsMax) return undefined;
    const since = source === undefined ? "initially" : `after ${this.#withProcess(source)}`;
    const others = replacer === later.at(-1) ? "" : " or any later update";
    return `${this.#subject} fits into no order: at best, it is possible ${since}, but not after ${this.#withProcess(replacer)}${others}`;
  }

  #lastState(): string {
    const { name } = this.#specification;
    const { operations, before, earlier, best } = this.#shown;
    if (best.order.length === 0) {
      const states = before.map((state) => this.#stateText(state)).join(" or ");
      const others = earlier === undefined ? "that was called before it returned" : "from there on";
      return `${this.#subject} is impossible: at the start of this counterexample the ${name} holds ${states}, and no operation ${others} explains it`;
    }
    const latest = this.#updates().at(-1);
    const order = orderText(best.order, (operation) => this.#named(operation));
    return (
      `${this.#subject} fits into no order of these ${operations.length} operations: ` +
      `at best, after ${order}, the ${name} holds ${this.#stateText(best.after)}` +
      (latest === undefined || best.order.includes(latest) ? "" : ", and no later update makes it possible")
    );
  }
}
