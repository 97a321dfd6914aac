import { type EndpointOrder, endpointOrder, never } from "../endpoint-order.ts";
import { type Core, removeWhileFailing, shrinkCore, without } from "../failing-core.ts";
import type { History, Operation } from "../history.ts";
import { illegalOperationText, orderText } from "../linearizability/culprit-sentence.ts";
import type { CheckLimits } from "../linearizability/linearizability.ts";
import { OrderSearch } from "../linearizability/order-search.ts";
import { Transitions } from "../linearizability/transitions.ts";
import { excerptOfOrder, stateAfter, stepOf } from "../order-excerpt.ts";
import { processText } from "../process-text.ts";
import { describeOperation, illegal, type Specification } from "../specifications/specification.ts";
import { excerptOf } from "../value-excerpt.ts";
import { type CausalCore, causalCoreOf } from "./causal-core.ts";
import { ProgramOrder } from "./program-order.ts";

/** A counterexample to sequential consistency. */
export interface SequentialCulprit<State, Input, Output> {
  /** The failing subhistory. No legal order of these operations respects program order. */
  readonly operations: History<Input, Output>;
  /** True if shrinking finished, so that no further operation can be removed. */
  readonly minimal: boolean;
  /**
   * A legal order of some of `operations`, from the initial state to the state `after`. It is a part of a longest legal
   * order of the whole history on their keys, and each operation leaves the same state in both. Empty, like `blocked`,
   * if the history violates causal memory and the search for that order was not finished.
   */
  readonly best: { readonly order: readonly Operation<Input, Output>[]; readonly after: State };
  /** Of `operations`, the next one of each process that `best.order` leaves unfinished. None is legal in the state `after`. */
  readonly blocked: readonly Operation<Input, Output>[];
  readonly sentence: string;
}

/** The verdict on one history; `holds` and `violated` are exact. */
export type SequentialVerdict<State, Input, Output> =
  | { readonly verdict: "holds"; readonly witness: readonly Operation<Input, Output>[]; readonly steps: number }
  | { readonly verdict: "violated"; readonly culprit: SequentialCulprit<State, Input, Output>; readonly steps: number }
  | { readonly verdict: "unknown"; readonly reason: string; readonly steps: number };

const explainStepsMin = 200_000;
const attemptShare = 1 / 20;
const turnSteps = 262_144;
/** A history of at most this many operations is drawn whole, so it needs no causal core. */
const smallMax = 24;

interface PreparedSearch<State, Input, Output> {
  readonly search: OrderSearch<State, Input, Output>;
  readonly programOrder: ProgramOrder;
  /** Maps the search's operation indices to those of the history. */
  readonly indices: readonly number[];
}

class Check<State, Input, Output> {
  readonly #order: EndpointOrder<Input, Output>;
  readonly #specification: Specification<State, Input, Output>;
  readonly #transitions: Transitions<State, Input, Output>;
  readonly #actions: readonly number[];
  readonly #start: number;
  #stepsLeft = 0;
  #attemptSteps = 0;

  constructor(history: History<Input, Output>, specification: Specification<State, Input, Output>) {
    this.#order = endpointOrder(history);
    this.#specification = specification;
    this.#transitions = new Transitions(specification);
    this.#start = this.#transitions.stateOf(specification.init());
    this.#actions = this.#order.operations.map(({ input, output, returnedAt }) =>
      this.#transitions.actionOf(input, returnedAt === undefined ? undefined : output),
    );
  }

  verdict({
    stepsMax = 10_000_000,
    bytesMax = 512 * 1024 * 1024,
    explainStepsMax,
    expired = () => false,
  }: CheckLimits): SequentialVerdict<State, Input, Output> {
    const whole = this.#whole();
    const prepared = this.#prepare(whole);
    const { search, indices } = prepared;
    const { operations } = this.#order;
    const { register } = this.#specification;
    let isTimedOut = false;
    const bytes = (): number => search.bytes + this.#transitions.bytes;
    while (search.result === "open" && search.steps < stepsMax && bytes() <= bytesMax && !isTimedOut) {
      const isFirstTurn = search.steps === 0;
      search.run(Math.min(turnSteps, stepsMax - search.steps));
      // Most histories that hold are decided in the first turn, and need no causal check.
      const limits = { workMax: stepsMax, bytesMax, expired };
      const causal = isFirstTurn && search.result === "open" ? causalCoreOf(operations, register, limits) : undefined;
      if (causal !== undefined) return { verdict: "violated", culprit: this.#unordered(causal), steps: search.steps };
      isTimedOut = expired();
    }
    const { steps } = search;
    if (search.result === "open") {
      const budget = steps >= stepsMax ? `limit of ${stepsMax} steps` : `memory limit of ${bytesMax} bytes`;
      const limit = isTimedOut ? "time limit" : budget;
      const reason = `${limit} exceeded while checking ${this.#order.operations.length} operations`;
      return { verdict: "unknown", reason, steps };
    }
    if (search.result === "found") {
      const witness = search.longest().order.map((at) => this.#order.operations[indices[at]!]!);
      return { verdict: "holds", witness, steps };
    }
    this.#attemptSteps = explainStepsMax ?? Math.max(explainStepsMin, 2 * steps);
    const isShrunk = operations.length > smallMax && explainStepsMax !== 0;
    const causal = isShrunk ? causalCoreOf(operations, register, { expired }) : undefined;
    const culprit = causal === undefined ? this.#culprit(whole) : this.#causalCulprit(prepared, causal);
    return { verdict: "violated", culprit, steps };
  }

  #whole(): Core {
    const all = [...this.#order.operations.keys()];
    const isDetermined = (member: number): boolean => this.#order.returned[member] !== never;
    return {
      starts: [this.#start],
      required: all.filter(isDetermined),
      optional: all.filter((member) => !isDetermined(member)),
    };
  }

  #isReadOnly(member: number): boolean {
    return this.#transitions.readOnly(this.#actions[member]!);
  }

  #prepare({ required, optional }: Core): PreparedSearch<State, Input, Output> {
    const useful = optional.filter((member) => !this.#isReadOnly(member));
    const indices = [...required, ...useful].sort((a, b) => a - b);
    const requiredSet = new Set(required);
    const isRequired = Uint8Array.from(indices, (member) => (requiredSet.has(member) ? 1 : 0));
    const action = Int32Array.from(indices, (member) => this.#actions[member]!);
    const operations = indices.map((member) => this.#order.operations[member]!);
    const programOrder = new ProgramOrder(operations, isRequired, action);
    const problem = { start: this.#start, action, required: isRequired };
    return { search: new OrderSearch(this.#transitions, problem, programOrder), programOrder, indices };
  }

  /**
   * Searches for a legal order of a candidate counterexample. Returns `undefined` if that takes more than `steps`
   * steps.
   */
  #search(core: Core, steps: number): PreparedSearch<State, Input, Output> | undefined {
    this.#stepsLeft -= core.required.length + core.optional.length;
    if (this.#stepsLeft <= 0) return undefined;
    const found = this.#prepare(core);
    found.search.run(Math.min(this.#stepsLeft, steps));
    this.#stepsLeft -= found.search.steps;
    return found.search.result === "open" ? undefined : found;
  }

  #fails(core: Core): boolean | undefined {
    const found = this.#search(core, Math.ceil(this.#attemptSteps * attemptShare));
    return found === undefined ? undefined : found.search.result === "exhausted";
  }

  #culprit(whole: Core): SequentialCulprit<State, Input, Output> {
    this.#stepsLeft = this.#attemptSteps;
    const fails = (core: Core): boolean | undefined => this.#fails(core);
    const ofKeys = this.#fewerKeys(whole);
    const { core, minimal } = shrinkCore(ofKeys, {
      kept: new Set(),
      isReadOnly: (member) => this.#isReadOnly(member),
      fails,
    });
    const required = new Set(core.required.map((member) => this.#order.operations[member]!));
    const culprit = this.#report(this.#prepare(ofKeys), required, minimal);
    const isPart = ofKeys.required.length + ofKeys.optional.length < this.#order.operations.length;
    const sentence = `${sentenceOf(this.#specification, culprit)}${isPart ? " (other keys are left out)" : ""}`;
    return { ...culprit, sentence };
  }

  /** A violation of causal memory as a counterexample, without the order that only a finished search can give. */
  #unordered({ operations, minimal, sentence }: CausalCore<Input, Output>): SequentialCulprit<State, Input, Output> {
    const best = { order: [], after: this.#specification.init() };
    return {
      operations,
      minimal,
      best,
      blocked: [],
      sentence: `no legal order respects program order, because ${sentence}`,
    };
  }

  #causalCulprit(
    whole: PreparedSearch<State, Input, Output>,
    causal: CausalCore<Input, Output>,
  ): SequentialCulprit<State, Input, Output> {
    const specification = this.#specification;
    const { operations, minimal, sentence } = this.#unordered(causal);
    const order = whole.search.longest().order.map((at) => this.#order.operations[whole.indices[at]!]!);
    const best = excerptOfOrder(specification, specification.init(), order, new Set(operations));
    const placed = new Set(best.order);
    const left = operations.filter((one) => !placed.has(one) && one.returnedAt !== undefined);
    const blocked = [...new Map(left.toReversed().map((one) => [one.process, one])).values()].reverse();
    // The longest order may end for a reason outside the core. The report then has to show that reason too.
    if (blocked.length === 0 || blocked.some((one) => stepOf(specification, best.after, one) !== illegal))
      return { ...this.#report(whole, new Set(operations), false), sentence };
    const shown = new Set([...operations, ...best.order]);
    const all = this.#order.operations.filter((operation) => shown.has(operation));
    return { operations: all, minimal: minimal && all.length === operations.length, best, blocked, sentence };
  }

  /**
   * Shrinks a counterexample by removing all operations on a key, as long as the rest still fails. This is sound,
   * because removing a key cannot introduce a violation.
   */
  #fewerKeys(core: Core): Core {
    const { keyOf } = this.#specification;
    if (keyOf === undefined) return core;
    const keys = this.#order.operations.map(({ input }) => keyOf(input));
    const distinct = [...new Set(keys)];
    const membersOf = (subset: ReadonlySet<number>): ReadonlySet<number> =>
      new Set([...keys.keys()].filter((member) => subset.has(distinct.indexOf(keys[member]!))));
    const { removed } = removeWhileFailing([...distinct.keys()], (subset) =>
      this.#fails(without(core, membersOf(subset))),
    );
    return without(core, membersOf(removed));
  }

  /**
   * Builds the counterexample to report. The order comes from a search of the whole history, because an order of the
   * `required` operations alone may lead to states that the object never had.
   */
  #report(
    { search, programOrder, indices }: PreparedSearch<State, Input, Output>,
    required: ReadonlySet<Operation<Input, Output>>,
    minimal: boolean,
  ): Omit<SequentialCulprit<State, Input, Output>, "sentence"> {
    const { operations } = this.#order;
    while (search.result === "open") search.run(turnSteps);
    const longest = search.longest();
    const at = (operation: number): Operation<Input, Output> => operations[indices[operation]!]!;
    const order = longest.order.map(at);
    const placed = new Set(order);
    const unfinished = new Set([...required].filter((one) => !placed.has(one)).map(({ process }) => process));
    const next = programOrder.next(longest.configuration).map(at);
    const blocked = next.filter(({ process }) => unfinished.has(process));
    const best = excerptOfOrder(this.#specification, this.#specification.init(), order, required, true);
    const shown = new Set([...required, ...best.order, ...blocked]);
    const isMinimal = minimal && blocked.every((operation) => required.has(operation));
    return { operations: operations.filter((operation) => shown.has(operation)), minimal: isMinimal, best, blocked };
  }
}

const sentenceOf = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  { best: { order, after }, blocked }: Omit<SequentialCulprit<State, Input, Output>, "sentence">,
): string => {
  const next = blocked.map(
    (one) => `${illegalOperationText(specification, after, one)} of ${processText(one.process)}`,
  );
  const named = (operation: Operation<Input, Output>): string => describeOperation(specification, operation);
  const from = order.length === 0 ? "initially" : `at best after ${orderText(order, named)}`;
  const state = excerptOf(after, stateAfter(specification, specification.init(), order.slice(0, -1)));
  return `no legal order respects program order: ${from}, the ${specification.name} holds ${state}, and ${next.join(" and ")} cannot come next`;
};

/**
 * Checks sequential consistency (Lamport 1979): whether some legal order of all operations respects each process's
 * program order. Real time between processes is ignored. An indeterminate operation may take effect at any point after
 * its predecessors, or never. This uses the same search as linearizability, but on the whole history at once, because
 * sequential consistency is not a local property.
 *
 * Throws `HistoryError` if two completed operations of one process overlap.
 */
export const checkSequentialConsistency = <State, Input, Output>(
  history: History<Input, Output>,
  specification: Specification<State, Input, Output>,
  limits: CheckLimits = {},
): SequentialVerdict<State, Input, Output> => new Check(history, specification).verdict(limits);
