import { type EndpointOrder, endpointOrder, never } from "../endpoint-order.ts";
import type { History, Operation } from "../history.ts";
import { isOutOfMemory, isOutOfTime, Patience } from "../patience.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { AppendSearch } from "./append-search.ts";
import {
  type Culprit,
  contradictionCulprit,
  explainViolation,
  stateAfter,
  type Violation,
} from "./linearizability-culprit.ts";
import { Linearization, type LongestLinearization } from "./linearization.ts";
import { linearizeByWindows } from "./linearization-by-windows.ts";
import { isLinearization, type MonitorVerdict, type ObservedOperations } from "./monitors/monitor.ts";
import { RegisterPart, type RegisterViolation } from "./register-part.ts";
import { Transitions } from "./transitions.ts";

/** Limits of a check. */
export interface CheckLimits {
  /** Steps of the search in all (placements tried, about); 10 million by default, some seconds. */
  readonly stepsMax?: number;
  /** Memory for visited configurations in all, in bytes; 512 MiB by default. */
  readonly bytesMax?: number;
  /**
   * Further steps for making a culprit small, 0 leaves it as found. By default 200,000, or twice the steps of the check
   * where that is more.
   */
  readonly explainStepsMax?: number;
  /** Asked now and then, also within a turn: true ends the check as unknown. The host has the clock. */
  readonly expired?: () => boolean;
}

/** The verdict on one history. It is exact: `holds` and `violated` rest on an order and on its impossibility. */
export type LinearizabilityVerdict<State, Input, Output> =
  | {
      readonly verdict: "holds";
      /** The operations in an order in which they can have taken effect; indeterminate ones that need not are absent. */
      readonly witness: readonly Operation<Input, Output>[];
      readonly steps: number;
    }
  | { readonly verdict: "violated"; readonly culprit: Culprit<State, Input, Output>; readonly steps: number }
  | { readonly verdict: "unknown"; readonly reason: string; readonly steps: number };

/** One key's share of a history (or the whole of it) and the search over it. */
interface Part<State, Input, Output> {
  readonly key: string | number | undefined;
  /** Numbers of operations, in the order of invocation. */
  readonly members: number[];
  search: Linearization<State, Input, Output> | undefined;
  done: boolean;
  /** Known without a search, which then only looks for an earlier one. */
  violation: RegisterViolation | undefined;
  /** Whether the monitor of the specification has had its say. */
  isMonitored: boolean;
}

/** Parts of so many operations may be explained by the order of their calls. */
const smallPart = 8;
/** Histories of so many operations are given to the monitor at once; smaller ones when the search takes long. */
const monitoredMin = 500;
const monitoredAfterSteps = 50_000;
/** Parts of so many operations are looked at window by window, before a search that remembers everything. */
const windowedMin = 10_000;

/** Up to this size, a brief search over appends costs less than working out who read from whom. */
const brieflySearchedMax = 256;
/** Steps for each operation in a search over appends, and the memory that a step may take. */
const appendSteps = { brief: 16, thorough: 256 };
const bytesAnAppendStep = 512;

const firstTurnSteps = 1_000;
const turnGrowth = 4;
/** Steps for an earlier violation than the one that is known. */
const earlierStepsMax = 200_000;
const explainStepsMin = 200_000;
/** Memory is looked at after each turn, so no turn may be long. */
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
  const elementsOf = (key: string | number | undefined): Parts => {
    const known = byElement.get(key) ?? new Map();
    byElement.set(key, known);
    return known;
  };
  for (let at = 0; at < operations.length; at++) {
    const { input } = operations[at]!;
    const key = keyOf?.(input);
    const among = isSplit ? elementsOf(key) : byKey;
    const name = isSplit ? elementOf(input) : key;
    let part = among.get(name);
    if (part === undefined) {
      part = { key, members: [], search: undefined, done: false, violation: undefined, isMonitored: false };
      among.set(name, part);
      parts.push(part);
    }
    part.members.push(at);
  }
  return parts;
};

/**
 * Puts the orders of the parts together into one. Each operation takes effect at the latest call among those before it
 * in its part's order, which lies between its own call and return; sorted by these moments, all parts' operations
 * respect the order of real time (Herlihy and Wing 1990, theorem 1: linearizability is local).
 */
const mergedWitness = <Input, Output>(
  order: EndpointOrder<Input, Output>,
  witnesses: readonly (readonly number[])[],
): readonly Operation<Input, Output>[] => {
  // A counting sort. Numbers of operations are in the order of their calls, so the highest one stands for the moment.
  const places: number[] = new Array(order.operations.length + 1).fill(0);
  const forEach = (visit: (moment: number, operation: number) => void): void => {
    for (const witness of witnesses) {
      let moment = 0;
      for (const operation of witness) {
        moment = Math.max(moment, operation);
        visit(moment, operation);
      }
    }
  };
  forEach((moment) => places[moment + 1]!++);
  for (let at = 1; at < places.length; at++) places[at]! += places[at - 1]!;
  const merged = order.operations.slice(0, places.at(-1));
  forEach((moment, operation) => {
    merged[places[moment]!++] = order.operations[operation]!;
  });
  return merged;
};

interface Limits {
  readonly stepsMax: number;
  readonly bytesMax: number;
  readonly explainStepsMax: number | undefined;
  readonly expired: () => boolean;
}

/** Runs the searches in turns, so that one key that is hard does not keep an illegal key from being found. */
class Check<State, Input, Output> {
  readonly #order: EndpointOrder<Input, Output>;
  readonly #specification: Specification<State, Input, Output>;
  readonly #limits: Limits;
  readonly #transitions: Transitions<State, Input, Output>;
  readonly #parts: readonly Part<State, Input, Output>[];
  readonly #patience: Patience;
  readonly #witnesses: (readonly number[])[] = [];
  #steps = 0;

  constructor(history: History<Input, Output>, specification: Specification<State, Input, Output>, limits: Limits) {
    this.#order = endpointOrder(history);
    this.#specification = specification;
    this.#limits = limits;
    this.#patience = new Patience(limits.expired, limits.bytesMax);
    this.#transitions = new Transitions(specification, this.#patience);
    this.#parts = partsOf(this.#order, specification);
  }

  verdict(): LinearizabilityVerdict<State, Input, Output> {
    try {
      return this.#searched();
    } catch (thrown) {
      const open = this.#parts.filter(({ done }) => !done);
      if (isOutOfTime(thrown)) return this.#unknown("the time did not suffice", open);
      if (isOutOfMemory(thrown)) return this.#unknown(`${this.#limits.bytesMax} bytes did not suffice`, open);
      throw thrown;
    }
  }

  #searched(): LinearizabilityVerdict<State, Input, Output> {
    let open = this.#parts;
    for (let turn = firstTurnSteps; open.length > 0; turn = Math.min(turn * turnGrowth, turnStepsMax)) {
      for (const part of open) {
        const outcome = this.#take(part, turn);
        if (outcome !== undefined) return outcome;
        this.#patience.look();
      }
      open = open.filter(({ done }) => !done);
      if (open.length > 0 && this.#steps >= this.#limits.stepsMax) {
        return this.#unknown(`${this.#limits.stepsMax} steps did not suffice`, open);
      }
      this.#patience.needs(bytesOf(open) + this.#transitions.bytes);
    }
    return { verdict: "holds", witness: mergedWitness(this.#order, this.#witnesses), steps: this.#steps };
  }

  /**
   * The members of a small part that returned, if the order of their calls explains them. A history may have a million
   * such parts, and a search takes far more memory than they do.
   */
  #inOrderOfCalls({ members }: Part<State, Input, Output>): readonly number[] | undefined {
    if (members.length > smallPart) return undefined;
    const { operations, returned } = this.#order;
    const { readOnly } = this.#specification;
    const order = members.filter((member) => returned[member] !== never);
    let state = this.#specification.init();
    for (const member of order) {
      const { input, output } = operations[member]!;
      const after = this.#specification.step(state, input, output);
      // The search tells of a specification that is wrong about what is read-only.
      const isReadOnly = readOnly?.(input, output) === true;
      if (after === illegal || (isReadOnly && after !== state)) return undefined;
      state = after;
    }
    return order;
  }

  /** One turn of one part; a verdict when this part alone decides it. */
  #take(part: Part<State, Input, Output>, turn: number): LinearizabilityVerdict<State, Input, Output> | undefined {
    if (part.search === undefined) {
      const order = this.#inOrderOfCalls(part);
      if (order !== undefined) {
        this.#steps += part.members.length;
        this.#found(part, order);
        return undefined;
      }
      const decided =
        (part.members.length <= brieflySearchedMax ? this.#searchAppends(part, appendSteps.brief) : undefined) ??
        this.#decide(part) ??
        this.#searchAppends(part, appendSteps.thorough);
      if (decided !== undefined) return decided === "holds" ? undefined : decided;
    }
    if (part.members.length >= monitoredMin || (part.search?.steps ?? 0) > monitoredAfterSteps) {
      const monitored = this.#monitor(part);
      if (monitored !== undefined) return monitored === "holds" ? undefined : monitored;
    }
    if (part.search === undefined && part.members.length >= windowedMin && part.violation === undefined) {
      const { order, steps } = linearizeByWindows(this.#order, this.#specification, part.members, this.#patience);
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
    if (search.result === "exhausted") return this.#violated(part, search.longest());
    if (search.result === "found") this.#found(part, search.longest().order);
    // It is violated, known before the search: only for so long an earlier return is looked for that breaks it.
    if (part.violation !== undefined && search.steps > earlierStepsMax) return this.#violatedAs(part, part.violation);
    return undefined;
  }

  #found(part: Part<State, Input, Output>, order: readonly number[]): void {
    this.#witnesses.push(order);
    part.search = undefined;
    part.done = true;
  }

  /** Decides a part by who read from whom, where its values tell; it takes a step for each operation. */
  #decide(part: Part<State, Input, Output>): LinearizabilityVerdict<State, Input, Output> | "holds" | undefined {
    const register = RegisterPart.of(this.#order, this.#specification, part.members);
    const decided = register?.decide();
    if (register === undefined || decided === undefined || decided.kind === "undecided") return undefined;
    this.#steps += part.members.length;
    if (decided.kind === "holds") {
      this.#found(part, decided.order);
      return "holds";
    }
    part.violation = register.violation();
    return part.violation.isFirst ? this.#violatedAs(part, part.violation) : undefined;
  }

  /** Decides a part that is a text with appends. It leaves most steps to the other parts and the general search. */
  #searchAppends(
    part: Part<State, Input, Output>,
    stepsEach: number,
  ): LinearizabilityVerdict<State, Input, Output> | "holds" | undefined {
    const appends = AppendSearch.of(this.#order, this.#specification, part.members, this.#patience);
    if (appends === undefined) return undefined;
    const { stepsMax, bytesMax } = this.#limits;
    const { returned } = this.#order;
    const steps = Math.min(
      stepsEach * part.members.length,
      (stepsMax / 2 - this.#steps) / 2,
      bytesMax / bytesAnAppendStep,
    );
    const found = appends.run((member) => returned[member]!, steps);
    this.#steps += appends.steps;
    if (found === undefined) return undefined;
    const { order, misfit } = found;
    if (misfit !== undefined)
      return this.#violated(part, { order, state: this.#stateAfter(order), misfit }, { appends });
    this.#found(part, order);
    return "holds";
  }

  /** Decides a part by the monitor of the specification. An order that it finds is looked at again. */
  #monitor(part: Part<State, Input, Output>): LinearizabilityVerdict<State, Input, Output> | "holds" | undefined {
    const { monitor, step } = this.#specification;
    if (monitor === undefined || part.isMonitored) return undefined;
    part.isMonitored = true;
    if (monitor.step !== undefined && monitor.step !== step) return undefined;
    const observed = this.#observed(part.members);
    const decided: MonitorVerdict = monitor.decide(observed, this.#patience);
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

  #violatedAs(
    part: Part<State, Input, Output>,
    { misfit, order, suspects }: RegisterViolation,
  ): LinearizabilityVerdict<State, Input, Output> {
    return this.#violated(part, { order, state: this.#stateAfter(order), misfit }, { suspects });
  }

  #stateAfter(order: readonly number[]): number {
    return this.#transitions.stateOf(stateAfter(this.#specification, this.#order, order));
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
    known: Pick<Violation<State, Input, Output>, "suspects" | "appends"> = {},
  ): LinearizabilityVerdict<State, Input, Output> {
    const culprit = explainViolation({
      specification: this.#specification,
      transitions: this.#transitions,
      order: this.#order,
      key,
      members,
      longest,
      stepsMax: this.#limits.explainStepsMax ?? Math.max(explainStepsMin, 2 * this.#steps),
      ...known,
    });
    return { verdict: "violated", culprit, steps: this.#steps };
  }

  #unknown(why: string, open: readonly Part<State, Input, Output>[]): LinearizabilityVerdict<State, Input, Output> {
    const violated = open.find(({ violation }) => violation !== undefined);
    if (violated?.violation !== undefined) return this.#violatedAs(violated, violated.violation);
    const named = open.slice(0, 5).map(({ key }) => (key === undefined ? "the whole history" : `key ${key}`));
    const more = open.length > named.length ? ` and ${open.length - named.length} more` : "";
    const reason = `${why} to decide ${named.join(", ")}${more} (${this.#order.operations.length} operations)`;
    return { verdict: "unknown", reason, steps: this.#steps };
  }
}

const bytesOf = (parts: readonly Part<never, never, never>[] | readonly Part<unknown, unknown, unknown>[]): number => {
  let bytes = 0;
  for (const { search } of parts) bytes += search?.bytes ?? 0;
  return bytes;
};

/**
 * Whether each operation can have taken effect at one moment between its call and its return, so that the specification
 * explains all answers (Herlihy and Wing 1990). Indeterminate operations may take effect at any moment after their
 * call, or never. Where the specification names keys, each key is decided on its own, in turns with growing budgets,
 * and the first illegal one ends the check.
 *
 * Throws `HistoryError` for a history that no run can have, `SpecificationError` for a specification that contradicts
 * itself.
 */
export const checkLinearizability = <State, Input, Output>(
  history: History<Input, Output>,
  specification: Specification<State, Input, Output>,
  { stepsMax = 10_000_000, bytesMax = 512 * 1024 * 1024, explainStepsMax, expired = () => false }: CheckLimits = {},
): LinearizabilityVerdict<State, Input, Output> =>
  new Check(history, specification, { stepsMax, bytesMax, explainStepsMax, expired }).verdict();
