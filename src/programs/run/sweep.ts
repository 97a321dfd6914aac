/*
 * Random faults mostly hit a host's frequent steps. So each run of a search also gets one fault at a chosen kind of step,
 * and consecutive seeds go through all pairs of a kind of fault and a kind of step.
 */
import { type Choices, hashText, type NodeId } from "../../model/index.ts";
import { sweepDecision } from "../../tools/simulator/engine/black-box.ts";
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
import type { StepKind, Steps } from "./steps.ts";

/** A host that a fault can hit, and the kind of step at which it does. */
interface Target {
  readonly node: NodeId;
  readonly step: StepKind;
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
  /** The keys of the kinds of step that get faults. */
  readonly stepKeys: ReadonlySet<string>;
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
    const steps = commonKinds(calmRuns);
    this.#budget = budget;
    this.#occasions = occasions;
    this.#victimsOf = victimsOf;
    this.#targets = faultKinds
      .filter((kind) => budget[kind])
      .map((kind) => [kind, targetsOf(kind, steps, victimsOf(kind))] as const)
      .filter(([, targets]) => targets.length > 0);
    this.stepKeys = new Set(this.#targets.flatMap(([, targets]) => targets.map(({ step }) => step.key)));
  }

  plan(choices: Choices): readonly PlannedFault[] {
    const place = choices.forced(sweepDecision, 0, 0);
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
    const occasion = draw.below(step.count);
    return { kind, node, timedBy: step.node, step: step.key, occasion, ...drawDuration(draw, this.#budget), draw };
  }
}
