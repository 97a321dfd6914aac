import { Deadline, isOutOfMemory, isOutOfTime } from "../deadline.ts";
import { type EndpointOrder, endpointOrder, never } from "../endpoint-order.ts";
import type { History, Operation } from "../history.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { AppendSearch } from "./append-search.ts";
import type { Violation } from "./core-search.ts";
import type { Locate } from "./culprit-sentence.ts";
import { type Culprit, contradictionCulprit, explainViolation, type WordedCulprit } from "./linearizability-culprit.ts";
import { Linearization, type LongestLinearization } from "./linearization.ts";
import { linearizeByWindows } from "./linearization-by-windows.ts";
import { isLinearization, type MonitorVerdict, type ObservedOperations } from "./monitors/monitor.ts";
import { RegisterPart, type RegisterViolation } from "./register-part.ts";
import { Transitions } from "./transitions.ts";

/*
 * The linearizability checker. The problem is NP-complete, so the checker splits the history by key and tries cheap
 * methods on each part first: invocation order for tiny parts, the zone algorithm for registers (zones.ts), a search
 * for appended strings (append-search.ts), the specification's monitor, and a windowed search for long parts. What
 * remains goes to the general Wing-Gong search (order-search.ts). The parts take turns with growing budgets, so a hard
 * key cannot hide a violation on an easy one.
 */

/** Resource limits of a check. */
export interface CheckLimits {
  /** The total number of search steps (roughly, placements tried). Default: 10 million, which takes a few seconds. */
  readonly stepsMax?: number;
  /** The total memory for visited configurations, in bytes. Default: 512 MiB. */
  readonly bytesMax?: number;
  /**
   * Additional steps for shrinking the counterexample; 0 disables shrinking. Default: 200,000 or twice the steps of the
   * check, whichever is greater.
   */
  readonly explainStepsMax?: number;
  /** Polled regularly. Return true to stop the check with the verdict `unknown`. */
  readonly expired?: () => boolean;
}

/** The verdict on one history. `holds` and `violated` are exact; `unknown` means that a limit was reached. */
export type LinearizabilityVerdict<State, Input, Output> =
  | {
      readonly verdict: "holds";
      /** A linearization. It may omit indeterminate operations. */
      readonly witness: readonly Operation<Input, Output>[];
      readonly steps: number;
    }
  | { readonly verdict: "violated"; readonly culprit: Culprit<State, Input, Output>; readonly steps: number }
  | { readonly verdict: "unknown"; readonly reason: string; readonly steps: number };

type WordedVerdict<State, Input, Output> = LinearizabilityVerdict<State, Input, Output> & {
  readonly culprit?: WordedCulprit<State, Input, Output>;
};

/** A subhistory that is checked on its own: one key, one element, or the whole history. */
interface Part<State, Input, Output> {
  readonly key: string | number | undefined;
  /** Operation indices, in invocation order. */
  readonly members: number[];
  search: Linearization<State, Input, Output> | undefined;
  done: boolean;
  /**
   * A violation found by the zone algorithm. Once it is set, the general search only looks for a violation earlier in
   * the history.
   */
  violation: RegisterViolation | undefined;
  /** Whether the specification's monitor has already run. */
  isMonitored: boolean;
}

/**
 * If a part has at most this many operations, the checker first tests whether their invocation order is already legal.
 */
const smallPartMax = 8;
/**
 * If a part has at least this many operations, the specification's monitor runs before the general search. Otherwise it
 * runs only after the general search has spent `monitoredAfterSteps` steps.
 */
const monitoredMin = 500;
const monitoredAfterSteps = 50_000;
/** For a part with at least this many operations, `linearizeByWindows` is tried before the general search. */
const windowedMin = 10_000;

/**
 * For a part with at most this many operations, a short `AppendSearch` runs first: it is cheaper than the zone
 * algorithm.
 */
const brieflySearchedMax = 256;
/**
 * The step budget of `AppendSearch`, per operation. It first runs with the `brief` budget, and may run again with the
 * `thorough` one.
 */
const appendSteps = { brief: 16, thorough: 256 };
const bytesPerAppendStep = 512;

const firstTurnSteps = 1_000;
const turnGrowth = 4;
/** Once a violation is known, the search may spend this many steps looking for one earlier in the history. */
const earlierStepsMax = 200_000;
const explainStepsMin = 200_000;
/**
 * The parts of a history are searched in turns of at most this many steps. The memory limit is checked only after all
 * parts have had a turn, so turns must stay short.
 */
const turnStepsMax = 262_144;

const partsOf = <State, Input, Output>(
  { operations }: EndpointOrder<Input, Output>,
  { keyOf, elementOf }: Specification<State, Input, Output>,
): Part<State, Input, Output>[] => {
  const isSplit =
    elementOf !== undefined &&
    operations.length >= monitoredMin &&
    operations.every(({ input }) => elementOf(input) !== undefined);
  type Parts = Map<string | number | undefined, Part<State, Input, Output>>;
  const parts: Part<State, Input, Output>[] = [];
  const byKey: Parts = new Map();
  const byElement = new Map<string | number | undefined, Parts>();
  const elementsOf = (key: string | number | undefined): Parts => byElement.getOrInsertComputed(key, () => new Map());
  for (let at = 0; at < operations.length; at++) {
    const { input } = operations[at]!;
    const key = keyOf?.(input);
    const group = isSplit ? elementsOf(key) : byKey;
    const name = isSplit ? elementOf(input) : key;
    let part = group.get(name);
    if (part === undefined) {
      part = { key, members: [], search: undefined, done: false, violation: undefined, isMonitored: false };
      group.set(name, part);
      parts.push(part);
    }
    part.members.push(at);
  }
  return parts;
};

/**
 * Merges the linearizations of the parts into one for the whole history. Each operation is given a linearization point:
 * the time at which it and all its predecessors in its part's order have been invoked. That point lies between the
 * operation's own invocation and response, so sorting by these points respects real-time order (locality: Herlihy and
 * Wing 1990, theorem 1).
 */
const mergedWitness = <Input, Output>(
  order: EndpointOrder<Input, Output>,
  witnesses: readonly (readonly number[])[],
): readonly Operation<Input, Output>[] => {
  // A counting sort by linearization point. Operations are numbered in invocation order, so the largest index so far
  // identifies the latest invocation so far.
  const places: number[] = new Array(order.operations.length + 1).fill(0);
  const forEach = (visit: (point: number, operation: number) => void): void => {
    for (const witness of witnesses) {
      let point = 0;
      for (const operation of witness) {
        point = Math.max(point, operation);
        visit(point, operation);
      }
    }
  };
  forEach((point) => places[point + 1]!++);
  for (let at = 1; at < places.length; at++) places[at]! += places[at - 1]!;
  const merged = order.operations.slice(0, places.at(-1));
  forEach((point, operation) => {
    merged[places[point]!++] = order.operations[operation]!;
  });
  return merged;
};

interface Limits {
  readonly stepsMax: number;
  readonly bytesMax: number;
  readonly explainStepsMax: number | undefined;
  readonly expired: () => boolean;
}

class Check<State, Input, Output> {
  readonly #order: EndpointOrder<Input, Output>;
  readonly #specification: Specification<State, Input, Output>;
  readonly #limits: Limits;
  readonly #locate: Locate<Input, Output>;
  readonly #transitions: Transitions<State, Input, Output>;
  readonly #parts: readonly Part<State, Input, Output>[];
  readonly #deadline: Deadline;
  readonly #witnesses: (readonly number[])[] = [];
  #steps = 0;

  constructor(
    history: History<Input, Output>,
    specification: Specification<State, Input, Output>,
    limits: Limits,
    locate: Locate<Input, Output>,
  ) {
    this.#order = endpointOrder(history);
    this.#specification = specification;
    this.#limits = limits;
    this.#locate = locate;
    this.#deadline = new Deadline(limits.expired, limits.bytesMax);
    this.#transitions = new Transitions(specification, this.#deadline);
    this.#parts = partsOf(this.#order, specification);
  }

  verdict(): WordedVerdict<State, Input, Output> {
    try {
      return this.#search();
    } catch (thrown) {
      const undecided = this.#parts.filter(({ done }) => !done);
      if (isOutOfTime(thrown)) return this.#unknown("time limit exceeded", undecided);
      if (isOutOfMemory(thrown))
        return this.#unknown(`memory limit of ${this.#limits.bytesMax} bytes exceeded`, undecided);
      throw thrown;
    }
  }

  #search(): WordedVerdict<State, Input, Output> {
    let undecided = this.#parts;
    for (let turn = firstTurnSteps; undecided.length > 0; turn = Math.min(turn * turnGrowth, turnStepsMax)) {
      for (const part of undecided) {
        const outcome = this.#takeTurn(part, turn);
        if (outcome !== undefined) return outcome;
        this.#deadline.check();
      }
      undecided = undecided.filter(({ done }) => !done);
      if (undecided.length > 0 && this.#steps >= this.#limits.stepsMax) {
        return this.#unknown(`limit of ${this.#limits.stepsMax} steps exceeded`, undecided);
      }
      this.#deadline.needs(bytesOf(undecided) + this.#transitions.bytes);
    }
    return { verdict: "holds", witness: mergedWitness(this.#order, this.#witnesses), steps: this.#steps };
  }

  /**
   * Returns the completed operations of a small part in invocation order, if that order is legal. This shortcut matters
   * because a history may have a million small parts, and a search for each would take far more memory than the history
   * itself.
   */
  #invocationOrder({ members }: Part<State, Input, Output>): readonly number[] | undefined {
    if (members.length > smallPartMax) return undefined;
    const { operations, returned } = this.#order;
    const { readOnly } = this.#specification;
    const order = members.filter((member) => returned[member] !== never);
    let state = this.#specification.init();
    for (const member of order) {
      const { input, output } = operations[member]!;
      const after = this.#specification.step(state, input, output);
      // A read-only operation should return the same state object. If it does not, fall back to the general search,
      // which compares states by content and throws if `readOnly` is wrong.
      const isReadOnly = readOnly?.(input, output) === true;
      if (after === illegal || (isReadOnly && after !== state)) return undefined;
      state = after;
    }
    return order;
  }

  /**
   * Works on one part, giving the general search about `turn` steps. Returns a verdict only if it finds a violation.
   */
  #takeTurn(part: Part<State, Input, Output>, turn: number): WordedVerdict<State, Input, Output> | undefined {
    if (part.search === undefined) {
      const order = this.#invocationOrder(part);
      if (order !== undefined) {
        this.#steps += part.members.length;
        this.#found(part, order);
        return undefined;
      }
      const decided =
        (part.members.length <= brieflySearchedMax ? this.#searchAppends(part, appendSteps.brief) : undefined) ??
        this.#decideByZones(part) ??
        this.#searchAppends(part, appendSteps.thorough);
      if (decided !== undefined) return decided === "holds" ? undefined : decided;
    }
    if (part.members.length >= monitoredMin || (part.search?.steps ?? 0) > monitoredAfterSteps) {
      const monitored = this.#monitor(part);
      if (monitored !== undefined) return monitored === "holds" ? undefined : monitored;
    }
    if (part.search === undefined && part.members.length >= windowedMin && part.violation === undefined) {
      const { order, steps } = linearizeByWindows(this.#order, this.#specification, part.members, this.#deadline);
      this.#steps += steps;
      if (order !== undefined) {
        this.#found(part, order);
        return undefined;
      }
    }
    const search = part.search ?? this.#start(part);
    const before = search.steps;
    search.run(Math.min(turn, this.#limits.stepsMax - this.#steps));
    this.#steps += search.steps - before;
    if (search.result === "exhausted") {
      const longest = search.longest();
      const zones = part.violation;
      return this.#violated(part, longest, zones !== undefined && zones.misfit === longest.misfit ? { zones } : {});
    }
    if (search.result === "found") this.#found(part, search.longest().order);
    // A violation is already known, so limit the effort spent on finding an earlier one.
    if (part.violation !== undefined && search.steps > earlierStepsMax)
      return this.#violatedByZones(part, part.violation);
    return undefined;
  }

  #found(part: Part<State, Input, Output>, order: readonly number[]): void {
    this.#witnesses.push(order);
    part.search = undefined;
    part.done = true;
  }

  /** Tries the zone algorithm. If it reaches a verdict, that counts as one step per operation. */
  #decideByZones(part: Part<State, Input, Output>): WordedVerdict<State, Input, Output> | "holds" | undefined {
    const register = RegisterPart.of(this.#order, this.#specification, part.members);
    const decided = register?.decide();
    if (register === undefined || decided === undefined || decided.kind === "undecided") return undefined;
    this.#steps += part.members.length;
    if (decided.kind === "holds") {
      this.#found(part, decided.order);
      return "holds";
    }
    part.violation = register.violation();
    return part.violation.isFirst ? this.#violatedByZones(part, part.violation) : undefined;
  }

  /** Tries the append search, with a budget that leaves most steps to other parts and to the general search. */
  #searchAppends(
    part: Part<State, Input, Output>,
    stepsEach: number,
  ): WordedVerdict<State, Input, Output> | "holds" | undefined {
    const appends = AppendSearch.of(this.#order, this.#specification, part.members, this.#deadline);
    if (appends === undefined) return undefined;
    const { stepsMax, bytesMax } = this.#limits;
    const { returned } = this.#order;
    const steps = Math.min(
      stepsEach * part.members.length,
      (stepsMax / 2 - this.#steps) / 2,
      bytesMax / bytesPerAppendStep,
    );
    const found = appends.run((member) => returned[member]!, steps);
    this.#steps += appends.steps;
    if (found === undefined) return undefined;
    const { order, misfit } = found;
    if (misfit !== undefined) return this.#violated(part, { order, misfit }, { appends });
    this.#found(part, order);
    return "holds";
  }

  /** Tries the specification's monitor. An order that the monitor returns is verified before it is trusted. */
  #monitor(part: Part<State, Input, Output>): WordedVerdict<State, Input, Output> | "holds" | undefined {
    const { monitor, step } = this.#specification;
    if (monitor === undefined || part.isMonitored) return undefined;
    part.isMonitored = true;
    if (monitor.step !== undefined && monitor.step !== step) return undefined;
    const observed = this.#observed(part.members);
    const decided: MonitorVerdict = monitor.decide(observed, this.#deadline);
    this.#steps += part.members.length;
    if (decided.kind === "holds" && isLinearization(observed, decided.order, monitor.replay())) {
      this.#found(
        part,
        decided.order.map((at) => part.members[at]!),
      );
      return "holds";
    }
    if (decided.kind !== "violated") return undefined;
    const { operations, sentence } = decided.contradiction;
    const culprit = contradictionCulprit(this.#specification, this.#order, {
      key: part.key,
      operations: operations.map((at) => part.members[at]!),
      sentence,
    });
    return { verdict: "violated", culprit, steps: this.#steps };
  }

  #observed(members: readonly number[]): ObservedOperations<Input, Output> {
    const { operations, invoked, returned } = this.#order;
    return {
      inputs: members.map((member) => operations[member]!.input),
      outputs: members.map((member) => (returned[member] === never ? undefined : operations[member]!.output)),
      invoked: Int32Array.from(members, (member) => invoked[member]!),
      returned: Int32Array.from(members, (member) => returned[member]!),
    };
  }

  #violatedByZones(part: Part<State, Input, Output>, zones: RegisterViolation): WordedVerdict<State, Input, Output> {
    const { misfit, order } = zones;
    return this.#violated(part, { order, misfit }, { zones });
  }

  #start(part: Part<State, Input, Output>): Linearization<State, Input, Output> {
    part.search = new Linearization(this.#order, this.#transitions, {
      start: this.#transitions.stateOf(this.#specification.init()),
      members: part.members,
    });
    return part.search;
  }

  #violated(
    { key, members }: Part<State, Input, Output>,
    longest: LongestLinearization,
    known: Pick<Violation<State, Input, Output>, "zones" | "appends"> = {},
  ): WordedVerdict<State, Input, Output> {
    const hasElements = this.#parts.some((part) => part.key === key && part.members !== members);
    const culprit = explainViolation({
      specification: this.#specification,
      transitions: this.#transitions,
      order: this.#order,
      key,
      members,
      others: hasElements ? "elements" : this.#parts.length > 1 ? "keys" : undefined,
      longest,
      stepsMax: this.#limits.explainStepsMax ?? Math.max(explainStepsMin, 2 * this.#steps),
      expired: this.#limits.expired,
      locate: this.#locate,
      ...known,
    });
    return { verdict: "violated", culprit, steps: this.#steps };
  }

  #unknown(why: string, undecided: readonly Part<State, Input, Output>[]): WordedVerdict<State, Input, Output> {
    const violated = undecided.find(({ violation }) => violation !== undefined);
    if (violated?.violation !== undefined) return this.#violatedByZones(violated, violated.violation);
    const named = undecided.slice(0, 5).map(({ key }) => (key === undefined ? "the whole history" : `key ${key}`));
    const more = undecided.length > named.length ? ` and ${undecided.length - named.length} more` : "";
    const reason = `${why} while checking ${named.join(", ")}${more} (${this.#order.operations.length} operations)`;
    return { verdict: "unknown", reason, steps: this.#steps };
  }
}

const bytesOf = (parts: readonly Part<never, never, never>[] | readonly Part<unknown, unknown, unknown>[]): number => {
  let bytes = 0;
  for (const { search } of parts) bytes += search?.bytes ?? 0;
  return bytes;
};

/** `checkLinearizability` for a report that knows where each operation was recorded, and shows the misfit's text. */
export const checkAndLocate = <State, Input, Output>(
  history: History<Input, Output>,
  specification: Specification<State, Input, Output>,
  { stepsMax = 10_000_000, bytesMax = 512 * 1024 * 1024, explainStepsMax, expired = () => false }: CheckLimits,
  locate: Locate<Input, Output>,
): WordedVerdict<State, Input, Output> =>
  new Check(history, specification, { stepsMax, bytesMax, explainStepsMax, expired }, locate).verdict();

/**
 * Checks whether a history is linearizable (Herlihy and Wing 1990): whether each operation can take effect atomically
 * between its invocation and its response, so that all outputs match the specification. An indeterminate operation may
 * take effect at any time after its invocation, or never. If the specification has keys, each key is checked separately
 * and the first violation ends the check.
 *
 * Throws `HistoryError` if the history is malformed, and `SpecificationError` if the specification contradicts itself.
 */
export const checkLinearizability = <State, Input, Output>(
  history: History<Input, Output>,
  specification: Specification<State, Input, Output>,
  limits: CheckLimits = {},
): LinearizabilityVerdict<State, Input, Output> => {
  const result = checkAndLocate(history, specification, limits, ({ invokedAt }) => `called at ${invokedAt}`);
  if (result.verdict !== "violated") return result;
  const { misfitText: _text, ...culprit } = result.culprit;
  return { ...result, culprit };
};
