import { describe } from "../../../model/plain/plain.ts";
import { fieldsOf } from "../../trace/view/envelopes.ts";
import { isOutOfMemory, isOutOfTime } from "../deadline.ts";
import { type EndpointOrder, never } from "../endpoint-order.ts";
import { type BestOrder, type Core, coreToReport, shrinkCore } from "../failing-core.ts";
import type { History, Operation } from "../history.ts";
import { outputDifference } from "../output-difference.ts";
import { processText } from "../process-text.ts";
import { describeOperation, illegal, type Specification, SpecificationError } from "../specifications/specification.ts";
import type { AppendOrder, AppendSearch } from "./append-search.ts";
import { Linearization, type LongestLinearization } from "./linearization.ts";
import { RegisterPart, type RegisterViolation } from "./register-part.ts";
import { noState, type Transitions } from "./transitions.ts";
import type { ZoneVerdict } from "./zones.ts";

/*
 * Turns a failed linearizability search into a small counterexample. The operation that could not be linearized is
 * called the misfit, and a candidate counterexample is called a core.
 *
 * The first core holds all operations invoked before the misfit returned. If the zone algorithm (zones.ts) named
 * conflicting operations, only those are kept, with the writes that they rely on. Otherwise a long prefix of the history
 * is replaced by the few states that it can lead to. Delta debugging (failing-core.ts) then shrinks what is left.
 */

/** A small counterexample that shows why a history is not linearizable. */
export interface Culprit<State, Input, Output> {
  /** The key whose history is not linearizable, if the specification has keys. */
  readonly key?: string | number;
  /**
   * The operations of the counterexample, in invocation order. They cannot be linearized up to the response of `misfit`
   * from any state in `before`, even if other operations of the history are added.
   */
  readonly operations: History<Input, Output>;
  /** True if shrinking ran to completion, so that no further operation can be removed without changing `before`. */
  readonly minimal: boolean;
  /**
   * The possible states after all operations that completed before `beginsAt`. Operations pending at that time may take
   * effect earlier, later or never.
   */
  readonly before: readonly State[];
  /**
   * If the counterexample starts in the middle of the history: a legal order of the earlier operations, which leads from
   * the initial state to one in `before`.
   */
  readonly earlier?: readonly Operation<Input, Output>[];
  /** The time at which the counterexample starts, in milliseconds. */
  readonly beginsAt: number;
  /** The operation that cannot be linearized. */
  readonly misfit: Operation<Input, Output>;
  /** A longest legal order of `operations`. It leads from the state `before` to the state `after`. */
  readonly best: { readonly before: State; readonly order: readonly Operation<Input, Output>[]; readonly after: State };
  /**
   * A linearization of all operations (on this key) that completed before `misfit` did. Empty if none was found in
   * time.
   */
  readonly longestPrefix: readonly Operation<Input, Output>[];
  /** A one-sentence description of the violation. */
  readonly sentence: string;
}

/** A violation that has not been shrunk yet. Operations are identified by their index in `order.operations`. */
export interface Violation<State, Input, Output> {
  readonly specification: Specification<State, Input, Output>;
  readonly transitions: Transitions<State, Input, Output>;
  readonly order: EndpointOrder<Input, Output>;
  readonly key: string | number | undefined;
  readonly members: readonly number[];
  /** The legal order that got furthest through the history before the search failed. */
  readonly longest: LongestLinearization;
  /** Set if the zone algorithm found the violation. Its suspects contradict each other, whatever the others did. */
  readonly zones?: RegisterViolation;
  /** Set if `AppendSearch` found the violation. */
  readonly appends?: AppendSearch;
  /** The step budget for shrinking. */
  readonly stepsMax: number;
}

/**
 * A counterexample of at most this many operations is shown from the initial state, which is easiest to follow. A
 * longer one may have its beginning cut off.
 */
const uncutMax = 24;
/** The fraction of the budget that one shrinking attempt may use. */
const attemptShare = 1 / 20;
/**
 * A long counterexample is shortened by cutting off its beginning. At most `beginningsMax` cut points are tried. Their
 * distance from the failing operation grows by `beginningFactor` each time.
 */
const beginningsMax = 4;
const beginningFactor = 8;
/**
 * A counterexample's beginning is cut off only at a point where the object has at most this many possible states. More
 * would make the report confusing.
 */
const statesMax = 8;
/** Used instead of `uncutMax` if `AppendSearch` found the violation. */
const appendsUncutMax = 256;

/**
 * Replays an order with `specification.step` and returns the final state. The order is legal according to
 * `specification.register`. If `step` rejects it, the specification contradicts itself.
 */
export const stateAfter = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  { operations }: EndpointOrder<Input, Output>,
  order: readonly number[],
): State => {
  let state = specification.init();
  for (const member of order) {
    const { input, output, returnedAt } = operations[member]!;
    const after = specification.step(state, input, returnedAt === undefined ? undefined : output);
    if (after === illegal)
      throw new SpecificationError(`${specification.name}: its register view disagrees with its step function`);
    state = after;
  }
  return state;
};

class CulpritShrinker<State, Input, Output> {
  readonly #violation: Violation<State, Input, Output>;
  readonly #misfit: number;
  readonly #endRank: number;
  #stepsLeft: number;
  /**
   * Unset once the beginning of the history is cut off, because `AppendSearch` can only start from the initial state.
   */
  #appends: AppendSearch | undefined;

  constructor(violation: Violation<State, Input, Output>) {
    this.#violation = violation;
    this.#misfit = violation.longest.misfit as number;
    this.#endRank = violation.order.returned[this.#misfit]!;
    this.#stepsLeft = violation.stepsMax;
  }

  culprit(): Culprit<State, Input, Output> {
    const whole = this.#whole();
    try {
      return this.#shrink(whole);
    } catch (thrown) {
      // If shrinking runs out of time or memory, report the unshrunk violation.
      if (isOutOfTime(thrown) || isOutOfMemory(thrown)) return this.#reportUnshrunk(whole);
      throw thrown;
    }
  }

  #reportUnshrunk(whole: Core): Culprit<State, Input, Output> {
    const { longest, zones } = this.#violation;
    const { order, state } = longest;
    // The zone algorithm may have found no order although there is one, so an empty order says nothing.
    if (order.length === 0 && zones !== undefined) return this.#reportSuspects(whole, zones.suspects);
    return this.#report(whole, false, { start: whole.starts[0]!, order, state }, whole);
  }

  /** Shows only the suspects, unshrunk and without a legal order. */
  #reportSuspects({ starts }: Core, suspects: readonly number[]): Culprit<State, Input, Output> {
    const core = { starts, required: suspects, optional: [] };
    const culprit = this.#report(core, false, { start: starts[0]!, order: [], state: starts[0]! }, core);
    const subject = subjectOf(this.#violation.specification, culprit.misfit);
    return { ...culprit, sentence: `${subject} fits into no order of these operations, whatever the others did` };
  }

  #shrink(whole: Core): Culprit<State, Input, Output> {
    const suspectsOnly = this.#suspectsOnly(whole);
    const { appends, zones } = this.#violation;
    const isLong = whole.required.length > (appends === undefined ? uncutMax : appendsUncutMax);
    const needsCut = suspectsOnly === undefined && isLong;
    const suffix = needsCut ? this.#withoutPrefix(whole) : whole;
    if (needsCut && suffix === whole && zones !== undefined) return this.#reportSuspects(whole, zones.suspects);
    if (suffix === whole) this.#appends = appends;
    const { core, minimal } = shrinkCore(suspectsOnly ?? suffix, {
      kept: new Set([this.#misfit]),
      isReadOnly: (member) => this.#isReadOnly(member),
      fails: (candidate) => this.#fails(candidate),
      isExhausted: () => this.#stepsLeft <= 0,
    });
    this.#stepsLeft = this.#violation.stepsMax;
    const { returned } = this.#violation.order;
    const shown = coreToReport(
      core,
      (candidate) => this.#best(candidate),
      (member) => returned[member]! <= this.#endRank,
    );
    if (shown === undefined) return this.#reportUnshrunk(whole);
    const culprit = this.#report(shown.core, minimal, shown.best, suffix);
    return suffix === whole ? culprit : { ...culprit, earlier: this.#earlier(suffix) };
  }

  /**
   * The unshrunk counterexample: all operations invoked before the failing operation completed. Those still pending at
   * that point are optional.
   */
  #whole(): Core {
    const { order, members, specification, transitions } = this.#violation;
    const called = members.filter((member) => order.invoked[member]! < this.#endRank);
    const required = called.filter((member) => order.returned[member]! <= this.#endRank);
    const optional = called.filter((member) => order.returned[member]! > this.#endRank);
    return { starts: [transitions.stateOf(specification.init())], required, optional };
  }

  /**
   * Keeps only the operations that the zone algorithm reported as conflicting, and their sources. Returns `undefined` if
   * there are none, if they have too many sources, or if they are not shown to fail on their own.
   */
  #suspectsOnly({ starts, required, optional }: Core): Core | undefined {
    const kept = this.#violation.zones?.suspectsWithSources;
    if (kept === undefined) return undefined;
    const isSuspect = (member: number): boolean => kept.has(member);
    const core = { starts, required: required.filter(isSuspect), optional: optional.filter(isSuspect) };
    return this.#fails(core) === true ? core : undefined;
  }

  /**
   * Runs the general search on a candidate counterexample from one start state. Returns `undefined` if the steps run
   * out.
   */
  #search(
    { required, optional }: Core,
    start: number,
    steps: number,
    finalStates?: Set<number>,
  ): Linearization<State, Input, Output> | undefined {
    const members = [...required, ...optional].sort((a, b) => a - b);
    // Charge one step per operation for setting up the search.
    this.#stepsLeft -= members.length;
    if (this.#stepsLeft <= 0) return undefined;
    const selection = { start, members, optional: new Set(optional), endRank: this.#endRank };
    const { order, transitions } = this.#violation;
    const search = new Linearization(order, transitions, selection, finalStates);
    search.run(Math.min(this.#stepsLeft, steps));
    this.#stepsLeft -= search.steps;
    return search.result === "open" ? undefined : search;
  }

  /**
   * Checks a candidate counterexample with `AppendSearch`. Operations outside `core.required` are treated as optional.
   * This is sound, because shrinking removes only reads.
   */
  #searchAppends(core: Core): AppendOrder | undefined {
    if (this.#appends === undefined || this.#stepsLeft <= 0) return undefined;
    const { order, members, stepsMax } = this.#violation;
    const required = new Set(core.required);
    const dueRankOf = (member: number): number => (required.has(member) ? order.returned[member]! : never);
    const found = this.#appends.run(dueRankOf, Math.min(this.#stepsLeft, stepsMax * attemptShare));
    this.#stepsLeft -= members.length + this.#appends.steps;
    return found;
  }

  #fails(core: Core): boolean | undefined {
    const found = this.#searchAppends(core);
    if (found !== undefined) return found.misfit !== undefined;
    const byZones = this.#failsByZones(core);
    if (byZones !== undefined) return byZones;
    for (const start of core.starts) {
      const search = this.#search(core, start, Math.ceil(this.#violation.stepsMax * attemptShare));
      if (search === undefined || search.result === "found") return search === undefined ? undefined : false;
    }
    return true;
  }

  /** Whether the zone algorithm finds a violation in a candidate counterexample; `undefined` if it cannot decide. */
  #failsByZones(core: Core): boolean | undefined {
    const decided = this.#decideByZones(core, this.#endRank);
    return decided === undefined || decided.kind === "undecided" ? undefined : decided.kind === "violated";
  }

  #decideByZones({ starts, required, optional }: Core, endRank: number): ZoneVerdict | undefined {
    const { order, specification, transitions } = this.#violation;
    if (this.#violation.zones === undefined || starts.length !== 1) return undefined;
    if (starts[0] !== transitions.stateOf(specification.init())) return undefined;
    const members = [...required, ...optional].sort((a, b) => a - b);
    this.#stepsLeft -= members.length;
    if (this.#stepsLeft <= 0) return undefined;
    return RegisterPart.of(order, specification, members)?.decide(endRank, { optional: new Set(optional) });
  }

  /**
   * Uses the zone algorithm to linearize a counterexample up to the moment just before the failing operation completes.
   */
  #bestByZones(core: Core): BestOrder | undefined {
    if (this.#failsByZones(core) !== true) return undefined;
    const decided = this.#decideByZones(core, this.#endRank - 1);
    if (decided?.kind !== "holds" || decided.order.includes(this.#misfit)) return undefined;
    const { order, transitions } = this.#violation;
    let state = core.starts[0]!;
    for (const member of decided.order) {
      const { input, output, returnedAt } = order.operations[member]!;
      state = transitions.next(state, transitions.actionOf(input, returnedAt === undefined ? undefined : output));
      if (state === noState) return undefined;
    }
    return { start: core.starts[0]!, order: decided.order, state };
  }

  /**
   * Cuts off the beginning of a counterexample at some invocation. The object must have only a few possible states at
   * that point, and the remaining operations must fail from each of them. Returns `core` unchanged if no such point is
   * found.
   */
  #withoutPrefix(core: Core): Core {
    const last = core.required.indexOf(this.#misfit);
    for (let back = 0, tried = 0; back <= last && tried < beginningsMax; tried++) {
      const rest = this.#suffixFrom(core, core.required[last - back]!);
      if (rest !== undefined && this.#fails(rest) === true) return rest;
      back = Math.max(1, back * beginningFactor);
    }
    return core;
  }

  /**
   * Returns the part of a counterexample from the invocation of `first` onwards. Its start states are all states that
   * the object can have at that point. Operations pending at that point become optional. Returns `undefined` if there
   * are too many start states or the step budget runs out.
   */
  #suffixFrom({ starts, required, optional }: Core, first: number): Core | undefined {
    const { invoked, returned } = this.#violation.order;
    const rank = invoked[first]!;
    const pending = required.filter((member) => invoked[member]! < rank && returned[member]! > rank);
    const before = {
      starts,
      required: required.filter((member) => returned[member]! < rank),
      optional: [...pending, ...optional.filter((member) => invoked[member]! < rank)],
    };
    const states = new Set<number>();
    if (this.#search(before, starts[0]!, Math.ceil(this.#stepsLeft / 2), states) === undefined) return undefined;
    if (states.size > statesMax) return undefined;
    return {
      starts: [...states],
      required: required.filter((member) => invoked[member]! >= rank),
      optional: [...pending, ...optional],
    };
  }

  /** The beginning of the longest legal order, up to the last operation that had returned at the cut. */
  #earlier(suffix: Core): readonly Operation<Input, Output>[] {
    const { longest, order } = this.#violation;
    const last = longest.order.findLastIndex((member) => order.returned[member]! < order.invoked[suffix.required[0]!]!);
    return longest.order.slice(0, last + 1).map((member) => order.operations[member]!);
  }

  #isReadOnly(member: number): boolean {
    const { input, output } = this.#violation.order.operations[member]!;
    return this.#violation.specification.readOnly?.(input, output) ?? false;
  }

  /** The longest legal order of a counterexample's operations, from any of its start states. */
  #best(core: Core): BestOrder | undefined {
    const found = this.#searchAppends(core);
    if (found !== undefined) {
      const { specification, order, transitions } = this.#violation;
      const state = transitions.stateOf(stateAfter(specification, order, found.order));
      return { start: core.starts[0]!, order: found.order, state };
    }
    const byZones = this.#bestByZones(core);
    if (byZones !== undefined) return byZones;
    let best: BestOrder | undefined;
    for (const start of core.starts) {
      const longest = this.#search(core, start, this.#stepsLeft)?.longest();
      if (longest === undefined) return undefined;
      if (best === undefined || longest.order.length > best.order.length) {
        best = { start, order: longest.order, state: longest.state };
      }
    }
    return best;
  }

  #report({ starts, required }: Core, minimal: boolean, best: BestOrder, suffix: Core): Culprit<State, Input, Output> {
    const { order, transitions, specification, key } = this.#violation;
    const at = (member: number): Operation<Input, Output> => order.operations[member]!;
    const culprit = {
      operations: [...new Set([...required, ...best.order])].sort((a, b) => a - b).map(at),
      minimal,
      before: starts.map((id) => transitions.state(id)),
      beginsAt: at(Math.min(...suffix.required)).invokedAt,
      misfit: at(this.#misfit),
      best: { before: transitions.state(best.start), order: best.order.map(at), after: transitions.state(best.state) },
      longestPrefix: this.#violation.longest.order.map(at),
    };
    const sentence = wrongFieldsText(specification, culprit) ?? sentenceOf(specification, culprit);
    return Object.assign(key === undefined ? {} : { key }, culprit, { sentence });
  }
}

const listedOperationsMax = 6;

const precedingMax = 3;

/**
 * Says which fields of an output are wrong after the longest legal order. Undefined for an output without fields,
 * which the state of the object explains better.
 */
const wrongFieldsText = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  { misfit, longestPrefix }: Omit<Culprit<State, Input, Output>, "sentence">,
): string | undefined => {
  if (fieldsOf(misfit.output) === undefined || longestPrefix.includes(misfit)) return undefined;
  let state = specification.init();
  for (const { input, output, returnedAt } of longestPrefix) {
    const next = specification.step(state, input, returnedAt === undefined ? undefined : output);
    if (next === illegal) return undefined;
    state = next;
  }
  const due = specification.apply?.(state, misfit.input).output;
  const difference = due === undefined ? "" : outputDifference(misfit.output, due);
  if (difference === "" || specification.step(state, misfit.input, misfit.output) !== illegal) return undefined;
  const called = ({ input }: Operation<Input, Output>): string => describeOperation(specification, { input });
  const writes = longestPrefix.filter(({ input, output }) => specification.readOnly?.(input, output) !== true);
  const order = `${writes.length > precedingMax ? "…, " : ""}${writes.slice(-precedingMax).map(called).join(", then ")}`;
  const when = writes.length === 0 ? "in the initial state" : `after ${order}`;
  return `the answer to ${called(misfit)} of ${processText(misfit.process)} fits into no order: ${difference}. At best, the ${specification.name} executes it ${when}`;
};

const subjectOf = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  misfit: Operation<Input, Output>,
): string => `${describeOperation(specification, misfit)} of ${processText(misfit.process)}`;

const sentenceOf = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  { operations, before, misfit, best }: Omit<Culprit<State, Input, Output>, "sentence">,
): string => {
  const named = (operation: Operation<Input, Output>): string => describeOperation(specification, operation);
  const subject = subjectOf(specification, misfit);
  if (best.order.length === 0) {
    const states = before.map((state) => describe(state)).join(" or ");
    return `${subject} is impossible: at the start of this counterexample the ${specification.name} holds ${states}, and no operation that was called before it returned explains it`;
  }
  const last = best.order.slice(-listedOperationsMax).map(named).join(", then ");
  const order = best.order.length > listedOperationsMax ? `…, ${last}` : last;
  return (
    `${subject} fits into no order of these ${operations.length} operations: ` +
    `at best, after ${order}, the ${specification.name} holds ${describe(best.after)}`
  );
};

/** Shrinks a violation and describes it. */
export const explainViolation = <State, Input, Output>(
  violation: Violation<State, Input, Output>,
): Culprit<State, Input, Output> => new CulpritShrinker(violation).culprit();

/** Converts a contradiction found by a monitor to a culprit. */
export const contradictionCulprit = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  { operations, returned }: EndpointOrder<Input, Output>,
  found: {
    readonly key: string | number | undefined;
    readonly operations: readonly number[];
    readonly sentence: string;
  },
): Culprit<State, Input, Output> => {
  const state = specification.init();
  const completed = found.operations.filter((at) => returned[at] !== never);
  const last = completed.reduce((latest, at) => (returned[at]! > returned[latest]! ? at : latest));
  return {
    ...(found.key === undefined ? {} : { key: found.key }),
    operations: found.operations.map((at) => operations[at]!),
    minimal: false,
    before: [state],
    beginsAt: operations[0]!.invokedAt,
    misfit: operations[last]!,
    best: { before: state, order: [], after: state },
    longestPrefix: [],
    sentence: found.sentence,
  };
};
