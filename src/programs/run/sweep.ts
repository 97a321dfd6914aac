/*
 * Random faults mostly hit a host's frequent steps. So each run of a search also gets one fault at a chosen kind of step,
 * and consecutive seeds go through all pairs of a kind of fault and a kind of step.
 */
import { type Choices, hashText, type NodeId } from "../../model/index.ts";
import { PlanDraw } from "../../tools/simulator/faults/fault-plan.ts";
import type { SystemFaults } from "../system.ts";
import {
  drawDuration,
  drawFaults,
  type FaultKind,
  faultKinds,
  type Occasions,
  type PlannedFault,
  triggerOf,
} from "./fault-plan.ts";
import { otherKeyOf, type StepKind, type Steps } from "./steps.ts";

/** A host that a fault can hit, and the kind of step at which it does. */
interface Target {
  readonly node: NodeId;
  readonly step: StepKind;
}

/** The keys of kinds of step. */
export interface KnownSteps {
  /** Those that recur from run to run. */
  readonly recurring: ReadonlySet<string>;
  /** Those that get faults. */
  readonly swept: ReadonlySet<string>;
}

/** One run in this many has no fault, because faults hide plain races. */
const calmEvery = 6;
/** Above the numbers of all kinds of fault. */
const sweptNumber = 99;

/** The kinds of step that recur from run to run, each with its least count. Their order mixes the hosts. */
const commonKinds = (runs: readonly Steps[]): readonly StepKind[] =>
  [...new Set(runs.flatMap(({ kinds }) => [...kinds.keys()]))]
    .sort((one, other) => hashText(0, one) - hashText(0, other))
    .flatMap((key) => {
      const seen = runs.flatMap(({ kinds }) => kinds.get(key) ?? []);
      return seen.length < 2 ? [] : seen.sort((one, other) => one.count - other.count)[0]!;
    });

/** For each host and trigger: its other steps as one kind, with their least count in a run. That may be 0. */
const otherKinds = (runs: readonly Steps[], recurring: ReadonlySet<string>): ReadonlyMap<string, StepKind> => {
  const all = runs.map(({ kinds }) => [...kinds.values()]);
  const countIn = (kinds: readonly StepKind[], key: string): number =>
    kinds.reduce((sum, kind) => (otherKeyOf(kind) === key && !recurring.has(kind.key) ? sum + kind.count : sum), 0);
  const samples = new Map(all.flat().map((kind) => [otherKeyOf(kind), kind]));
  return new Map(
    [...samples].map(([key, sample]) => [
      key,
      { ...sample, key, count: Math.min(...all.map((kinds) => countIn(kinds, key))) },
    ]),
  );
};

const targetsOf = (kind: FaultKind, steps: readonly StepKind[], victims: readonly NodeId[]): readonly Target[] => {
  const trigger = triggerOf(kind);
  const fitting = steps.filter((step) => step.trigger === trigger);
  // Only the connections of victims are counted, and they can be hit at either end.
  const own = fitting.filter(({ node }) => trigger === "segments" || victims.includes(node));
  if (own.length > 0) return own.map((step) => ({ node: step.node, step }));
  // The victims are idle, so they go by the steps of the other hosts.
  return fitting.flatMap((step) => victims.map((node) => ({ node, step })));
};

/** Plans the faults of each run of a system. */
export class Sweep {
  readonly steps: KnownSteps;
  readonly #others: ReadonlyMap<string, StepKind>;
  readonly #budget: SystemFaults;
  readonly #occasions: Occasions;
  readonly #victimsOf: (kind: FaultKind) => readonly NodeId[];
  readonly #targets: readonly (readonly [FaultKind, readonly Target[]])[];

  /** `calmRuns` and `occasions` are from runs without faults. */
  constructor(
    budget: SystemFaults,
    occasions: Occasions,
    calmRuns: readonly Steps[],
    victimsOf: (kind: FaultKind) => readonly NodeId[],
  ) {
    const common = commonKinds(calmRuns);
    const recurring = new Set(common.map(({ key }) => key));
    this.#others = otherKinds(calmRuns, recurring);
    const steps = [...common, ...[...this.#others.values()].filter(({ count }) => count > 0)];
    this.#budget = budget;
    this.#occasions = occasions;
    this.#victimsOf = victimsOf;
    this.#targets = faultKinds
      .filter((kind) => budget[kind])
      .map((kind) => [kind, targetsOf(kind, steps, victimsOf(kind))] as const)
      .filter(([, targets]) => targets.length > 0);
    const aimedAt = this.#targets.flatMap(([, targets]) => targets.map(({ step }) => step));
    this.steps = { recurring, swept: new Set(aimedAt.flatMap((step) => [step.key, otherKeyOf(step)])) };
  }

  /** `place` is the value of `sweepDecision`. */
  plan(choices: Choices, place: number): readonly PlannedFault[] {
    const random = (budget: SystemFaults) => drawFaults(choices, budget, this.#occasions, this.#victimsOf);
    if (place === 0 || this.#targets.length === 0) return random(this.#budget);
    if (place % calmEvery === 0) return [];
    const swept = this.#faultAt(place - Math.floor(place / calmEvery), choices);
    const others = random({ ...this.#budget, [swept.kind]: this.#budget[swept.kind]! - 1 });
    // Only the shrinker makes this decision false.
    return choices.chance("fault", sweptNumber, 0, 1) ? [swept, ...others] : others;
  }

  #faultAt(turn: number, choices: Choices): PlannedFault {
    const [kind, targets] = this.#targets[turn % this.#targets.length]!;
    // The offset lets each kind of fault begin at other steps, so that a short search hits many.
    const offset = Math.floor(((turn % this.#targets.length) * targets.length) / this.#targets.length);
    const { node, step } = targets[(offset + Math.floor(turn / this.#targets.length)) % targets.length]!;
    const draw = new PlanDraw(choices, "swept fault", 0);
    const other = this.#others.get(otherKeyOf(step))!;
    const steps = [
      { key: step.key, count: 1 + draw.below(step.count), isFallback: false },
      // A run with more other steps than usual has taken another way, on which the chosen step may never come.
      { key: other.key, count: other.count + 1, isFallback: true },
    ];
    return { kind, node, occasion: { kind: "aimed", steps }, ...drawDuration(draw, this.#budget), draw };
  }
}
