import { Deadline, isOutOfMemory, isOutOfTime, unlessOutOfTime } from "../deadline.ts";
import { type EndpointOrder, never } from "../endpoint-order.ts";
import { type Core, shrinkCore } from "../failing-core.ts";
import type { History, Operation } from "../history.ts";
import { excerptOfOrder, isUpdate, stateAfter } from "../order-excerpt.ts";
import type { Specification } from "../specifications/specification.ts";
import { type CauseProof, proofOf } from "./cause-proof.ts";
import { CoreSearch, type Violation } from "./core-search.ts";
import { CulpritSentence } from "./culprit-sentence.ts";
import { causeOf, type MisfitCause } from "./misfit-cause.ts";
import { estimateSize } from "./transitions.ts";

/*
 * Turns a failed linearizability search into a small counterexample. The operation that could not be linearized is
 * called the misfit. Two questions are kept apart:
 *
 * - Which operations prove the violation? They are called a core. Most stale reads and lost updates have a direct proof
 *   (cause-proof.ts). Otherwise delta debugging (failing-core.ts) shrinks the history. It never drops an update, but
 *   makes it optional, or cuts it off with the beginning of the history.
 * - What happened? Every order and state comes from the longest legal order of the whole history (order-excerpt.ts),
 *   never from a search of the core.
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
   * effect earlier, later or never. If the states are too many to list, and the counterexample fails from all of them,
   * only the state after `earlier` is given.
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
  /**
   * A longest legal order of `operations`. It leads from the state `before` to the state `after`. It is a part of
   * `longestPrefix`, and each operation leaves the same state in both.
   */
  readonly best: { readonly before: State; readonly order: readonly Operation<Input, Output>[]; readonly after: State };
  /**
   * A linearization of all operations (on this key) that completed before `misfit` did. Empty if none was found in
   * time.
   */
  readonly longestPrefix: readonly Operation<Input, Output>[];
  /** A one-sentence description of the violation. */
  readonly sentence: string;
}

/** A culprit with the text of its misfit, as the sentence has it. The culprit of a monitor has none. */
export type WordedCulprit<State, Input, Output> = Culprit<State, Input, Output> & { readonly misfitText?: string };

/** A core without the beginning of the history. It starts at the rank `cut`, which is 0 if nothing is cut off. */
interface Suffix {
  readonly core: Core;
  readonly cut: number;
}

type Unworded<State, Input, Output> = Omit<Culprit<State, Input, Output>, "sentence">;

/** A history of at most this many operations is shrunk whole, and a counterexample of this size is small enough. */
const smallMax = 24;
/** `AppendSearch` shrinks a history of at most this many operations whole. */
const appendsUncutMax = 256;
/** A long history is cut this many operations before the misfit, or before its cause. The first distance that works is taken. */
const cutDistances = [0, 1, 8, 64];
/** If more updates than this only lead up to a counterexample, it starts with the state after them. */
const leadInMax = 4;

/** A replay counts this many items of a state as one tick. Smaller states are replayed even after the time limit. */
const itemsPerTick = 64;

/** Makes replays stop at the time limit. A step may copy its state, so replaying a long list takes quadratic time. */
const withDeadline = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  deadline: Deadline,
): Specification<State, Input, Output> => {
  const step: typeof specification.step = (state, input, output) => {
    deadline.spend(Math.floor(estimateSize(state) / itemsPerTick));
    return specification.step(state, input, output);
  };
  // A specification may be an instance of a class, whose methods a plain copy would lose.
  const methods = (["init", "apply", "describe", "describeState"] as const).map((name) => [
    name,
    specification[name]?.bind(specification),
  ]);
  const { name, readOnly, register, elementOf } = specification;
  return { ...Object.fromEntries(methods), name, readOnly, register, elementOf, step };
};

class CulpritShrinker<State, Input, Output> {
  readonly #violation: Violation<State, Input, Output>;
  /** The specification for replays. */
  readonly #timed: Specification<State, Input, Output>;
  readonly #search: CoreSearch<State, Input, Output>;
  readonly #misfit: number;
  readonly #numbers: ReadonlyMap<Operation<Input, Output>, number>;
  /** The longest legal order of the history. Undefined if only the zone algorithm decided, and found none. */
  readonly #prefix: readonly Operation<Input, Output>[] | undefined;
  readonly #cause: MisfitCause<Input, Output> | undefined;

  constructor(violation: Violation<State, Input, Output>) {
    const { specification, longest, members, order } = violation;
    const misfit = longest.misfit as number;
    this.#violation = violation;
    this.#timed = withDeadline(specification, new Deadline(violation.expired));
    this.#search = new CoreSearch(violation);
    this.#misfit = misfit;
    this.#numbers = new Map(members.map((member) => [this.#at(member), member]));
    const placed = new Set(longest.order);
    const { required, optional } = this.#search.whole;
    if (!required.every((member) => placed.has(member) !== (member === misfit))) return;
    this.#prefix = this.#all(longest.order);
    const precedes = (first: Operation<Input, Output>, second: Operation<Input, Output>): boolean =>
      order.returned[this.#numbers.get(first)!]! < order.invoked[this.#numbers.get(second)!]!;
    const called = this.#all([...required, ...optional].sort((a, b) => a - b));
    const failed = { specification: this.#timed, misfit: this.#at(misfit), order: this.#prefix, called, precedes };
    this.#cause = causeOf(failed, (lost) => this.#proofOf(lost) !== undefined);
  }

  culprit(): WordedCulprit<State, Input, Output> {
    const { key, others } = this.#violation;
    const shown = unlessOutOfTime(() => this.#replayed()) ?? this.#unreplayed();
    const sentence = others === undefined ? shown.sentence : `${shown.sentence} (other ${others} are left out)`;
    return Object.assign(key === undefined ? {} : { key }, shown, { sentence });
  }

  #replayed(): WordedCulprit<State, Input, Output> {
    const shown = this.#smallest();
    const isShown = this.#all(this.#named()).every((operation) => shown.operations.includes(operation));
    const words = new CulpritSentence(this.#timed, shown, isShown ? this.#cause : undefined, this.#violation.locate);
    const sentence = this.#prefix === undefined ? words.withoutOrder() : words.text();
    return { ...shown, sentence, misfitText: words.misfitText };
  }

  /** The counterexample if no time is left for a replay. It has no order, and no state but the initial one. */
  #unreplayed(): WordedCulprit<State, Input, Output> {
    const { specification, members, zones } = this.#violation;
    const cause = this.#cause;
    const proof = cause && this.#proofOf(cause);
    const needed = proof ? [...proof.rivals, ...proof.needed] : (zones?.suspects ?? this.#search.whole.required);
    const state = specification.init();
    const shown = {
      operations: this.#all([...new Set([...needed, ...this.#named(), this.#misfit])].sort((a, b) => a - b)),
      minimal: false,
      before: [state],
      beginsAt: this.#at(members[0]!).invokedAt,
      misfit: this.#at(this.#misfit),
      best: { before: state, order: [], after: state },
      longestPrefix: [],
    };
    const words = new CulpritSentence(specification, shown, cause, this.#violation.locate);
    const sentence = cause?.kind === "lost" ? words.text() : words.withoutOrder();
    return { ...shown, sentence, misfitText: words.misfitText };
  }

  #at(member: number): Operation<Input, Output> {
    return this.#violation.order.operations[member]!;
  }

  #all(members: readonly number[]): readonly Operation<Input, Output>[] {
    return members.map((member) => this.#at(member));
  }

  #smallest(): Unworded<State, Input, Output> {
    let smallest: Unworded<State, Input, Output> | undefined;
    try {
      smallest = this.#proven();
      if (smallest !== undefined) return smallest;
      const causeCut = this.#cutBefore(this.#clues());
      for (const suffix of this.#suffixes(causeCut)) {
        const shown = this.#shrunk(suffix);
        const isSmall = shown.operations.length <= smallMax;
        if (isSmall || shown.operations.length < (smallest?.operations.length ?? never)) smallest = shown;
        if (isSmall && suffix.cut <= causeCut) break;
        this.#search.refill();
      }
    } catch (thrown) {
      if (!isOutOfTime(thrown) && !isOutOfMemory(thrown)) throw thrown;
    }
    const { whole } = this.#search;
    const required = this.#prefix === undefined ? [this.#misfit, ...this.#violation.zones!.suspects] : whole.required;
    return smallest ?? this.#shown({ core: { ...whole, required }, cut: 0 }, false);
  }

  #proofOf(cause: MisfitCause<Input, Output>): CauseProof | undefined {
    const { specification, order } = this.#violation;
    const { required, optional } = this.#search.whole;
    const numberOf = (operation: Operation<Input, Output>): number => this.#numbers.get(operation)!;
    return proofOf({ specification, order, misfit: this.#misfit, called: [...required, ...optional], numberOf }, cause);
  }

  /** The counterexample of a long history, if its cause can be proven without a search. */
  #proven(): Unworded<State, Input, Output> | undefined {
    const { order } = this.#violation;
    const { starts, required } = this.#search.whole;
    const proof = this.#cause === undefined || required.length <= smallMax ? undefined : this.#proofOf(this.#cause);
    if (proof === undefined) return undefined;
    const cut = this.#cutBefore([...proof.needed, ...this.#named()]);
    const rivals = proof.rivals.filter((member) => order.returned[member]! > cut);
    const core = { starts, required: [...rivals, ...proof.needed, this.#misfit], optional: [] };
    // A reader who saw the initial state would wonder about the earlier rivals.
    return rivals.length < proof.rivals.length
      ? this.#cutAt(core, cut, true)
      : this.#withoutLeadIn({ core, cut: 0 }, true);
  }

  /** The cores to shrink. One that starts at `causeCut` or earlier can show the cause. */
  *#suffixes(causeCut: number): Generator<Suffix> {
    const { zones, appends, stepsMax } = this.#violation;
    if (stepsMax === 0) return;
    const { whole } = this.#search;
    const clues = this.#clues();
    // The suspects contradict each other, whatever the other operations did.
    if (zones !== undefined) yield { core: this.#only(whole, [...zones.suspects, ...clues]), cut: 0 };
    if (this.#prefix === undefined) return;
    if (whole.required.length <= (appends === undefined ? smallMax : appendsUncutMax)) {
      yield { core: whole, cut: 0 };
      return;
    }
    // This comes first, because a search from the cause may use up the time or the memory.
    const near = this.#suffixBefore(this.#cutBefore([]), (core) => [core]);
    if (near !== undefined) yield near;
    const fromCause =
      clues.length === 0 ? undefined : this.#suffixBefore(causeCut, (core) => [this.#only(core, clues), core]);
    if (fromCause !== undefined) yield fromCause;
    else if (near === undefined && zones === undefined) yield { core: whole, cut: 0 };
  }

  /**
   * An end of the history that starts at `rank` or shortly before, and fails from each of its start states. An update
   * that is pending at the cut may count twice, so an earlier cut can fail where a later one doesn't.
   */
  #suffixBefore(rank: number, variantsOf: (core: Core) => readonly Core[]): Suffix | undefined {
    const { invoked } = this.#violation.order;
    const { required } = this.#search.whole;
    const last = required.findIndex((member) => invoked[member]! >= rank);
    for (const back of cutDistances.filter((distance) => distance <= last)) {
      const cut = invoked[required[last - back]!]!;
      const suffix = this.#search.suffixAt(cut);
      const core = suffix && variantsOf(suffix).find((one) => this.#search.fails(one) === true);
      if (core !== undefined) return { core, cut };
    }
    return undefined;
  }

  /** The operations that the cause points to. Shrinking keeps the later ones rather than the earlier ones. */
  #clues(): readonly number[] {
    const cause = this.#cause;
    if (cause === undefined) return [];
    if (cause.kind === "lost") return this.#numbersOf([cause.witness, cause.update]);
    const { invoked, returned } = this.#violation.order;
    const [source] = this.#numbersOf([cause.source]);
    const later = this.#numbersOf(cause.later);
    // The next update may overlap the source or the misfit, and then proves nothing by itself.
    const between = later.find(
      (member) =>
        returned[member]! < invoked[this.#misfit]! && (source === undefined || invoked[member]! > returned[source]!),
    );
    return [between, later[0], source].filter((member) => member !== undefined);
  }

  #numbersOf(operations: readonly (Operation<Input, Output> | undefined)[]): readonly number[] {
    return operations.flatMap((operation) => (operation === undefined ? [] : this.#numbers.get(operation)!));
  }

  /** Requires only the misfit and `members`, in that order. */
  #only({ starts, required, optional }: Core, members: readonly number[]): Core {
    const isRequired = new Set(required);
    const kept = new Set([...members.toReversed(), this.#misfit].filter((member) => isRequired.has(member)));
    const others = required.filter((member) => !kept.has(member));
    return { starts, required: [...kept].reverse(), optional: [...optional, ...others] };
  }

  /** The rank at which the misfit or the first completed one of `members` is invoked. */
  #cutBefore(members: readonly number[]): number {
    const { invoked, returned } = this.#violation.order;
    const completed = members.filter((member) => returned[member]! < returned[this.#misfit]!);
    return completed.reduce((first, member) => Math.min(first, invoked[member]!), invoked[this.#misfit]!);
  }

  #shrunk({ core: unshrunk, cut }: Suffix): Unworded<State, Input, Output> {
    const { core, minimal } = shrinkCore(unshrunk, {
      kept: new Set([this.#misfit]),
      isReadOnly: (member) => !isUpdate(this.#violation.specification, this.#at(member)),
      fails: (candidate) => this.#search.fails(candidate),
      isExhausted: () => this.#search.isExhausted,
    });
    return this.#withoutLeadIn({ core, cut }, minimal);
  }

  #withoutLeadIn({ core, cut }: Suffix, minimal: boolean): Unworded<State, Input, Output> {
    const shown = this.#shown({ core, cut }, minimal);
    const needed = [...core.required, ...this.#named()];
    const isNeeded = new Set(this.#all(needed));
    const first = shown.best.order.findIndex((operation) => isNeeded.has(operation));
    const later = this.#cutBefore(needed);
    return first <= leadInMax || later <= cut ? shown : this.#cutAt(core, later, minimal);
  }

  /** Moves the start of a core. It fails wherever the earlier updates go, so it fails from every state that they lead to. */
  #cutAt(core: Core, cut: number, minimal: boolean): Unworded<State, Input, Output> {
    const { transitions } = this.#violation;
    const shown = this.#shown({ core, cut }, minimal);
    this.#search.refill();
    // A shown update that is pending at the cut must not be in a start state too, or a reader would count it twice.
    const starts = this.#search.statesIfCheap(cut, this.#numbersOf(shown.operations));
    const before = new Set([...starts, transitions.stateOf(shown.best.before)]);
    return { ...shown, before: [...before].map((id) => transitions.state(id)) };
  }

  /** The operations that a reader needs to see the cause, even if the proof does without them. */
  #named(): readonly number[] {
    const cause = this.#cause;
    if (cause?.kind === "lost") return this.#numbersOf([cause.update, cause.witness, cause.successor?.update]);
    return cause?.isQuery && this.#at(this.#misfit).output !== false ? this.#numbersOf([cause.source]) : [];
  }

  #shown({ core, cut }: Suffix, minimal: boolean): Unworded<State, Input, Output> {
    const { specification, transitions, order, members, zones } = this.#violation;
    const prefix = this.#prefix ?? [];
    const count = 1 + prefix.findLastIndex((operation) => order.returned[this.#numbers.get(operation)!]! < cut);
    const earlier = prefix.slice(0, count);
    const start = stateAfter(this.#timed, specification.init(), earlier);
    const needed = new Set(this.#all([...core.required, ...this.#named()]));
    const best = excerptOfOrder(this.#timed, start, prefix.slice(count), needed);
    const starts = new Set([...core.starts, transitions.stateOf(start)]);
    // Without an order, only the suspects tell which write a shown read saw.
    const suspects = this.#prefix === undefined && zones!.suspects.length <= smallMax ? zones!.suspects : [];
    const named = this.#named().filter((member) => !earlier.includes(this.#at(member)));
    const shown = new Set([...core.required, ...named, ...this.#numbersOf(best.order), ...suspects]);
    return {
      operations: this.#all([...shown].sort((a, b) => a - b)),
      minimal,
      before: [...starts].map((id) => transitions.state(id)),
      ...(count === 0 ? {} : { earlier }),
      beginsAt: this.#at(members.find((member) => order.invoked[member]! >= cut)!).invokedAt,
      misfit: this.#at(this.#misfit),
      best: { before: start, ...best },
      longestPrefix: prefix,
    };
  }
}

/** Shrinks a violation and describes it. */
export const explainViolation = <State, Input, Output>(
  violation: Violation<State, Input, Output>,
): WordedCulprit<State, Input, Output> => new CulpritShrinker(violation).culprit();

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
