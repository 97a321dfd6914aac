/*
 * Random faults mostly hit a host's frequent steps. So most runs of a search get one fault at a chosen kind of step, and
 * consecutive seeds go through all pairs of a kind of fault and a kind of step.
 */
import type { Choices, NodeId } from "../../model/index.ts";
import { PlanDraw } from "../../tools/simulator/faults/fault-plan.ts";
import {
  drawDuration,
  drawFault,
  drawFaults,
  type FaultKind,
  type FaultSpace,
  faultKinds,
  noFaults,
  type Occasion,
  type PlannedFault,
  type RunPlan,
  triggerOf,
} from "./fault-plan.ts";
import { LearntSteps, type StepRange } from "./learnt-steps.ts";
import { otherKeyOf, type Steps } from "./steps.ts";

/** A host that a fault can hit, and the kind of step at which it does. */
interface Target {
  readonly node: NodeId;
  readonly step: StepRange;
}

/** The keys of kinds of step. */
export interface KnownSteps {
  /** Those that recur from run to run. */
  readonly recurring: ReadonlySet<string>;
  /** Those that get faults. */
  readonly swept: ReadonlySet<string>;
}

/** The fault that a run is sure to be planned with. */
interface FirstFault extends Pick<RunPlan, "sizeShareMin"> {
  readonly fault: PlannedFault;
}

/**
 * Consecutive runs take these roles in turn. A calm run has no fault, because faults hide plain races. A fault that falls
 * anywhere reaches what has no name: the middle of a message, a timer, or a test that runs for longer than usual.
 */
const roles = ["calm", "aimed", "aimed", "anywhere", "aimed", "aimed", "anywhere", "aimed"] as const;
/** Above the numbers of all kinds of fault. */
const sweptNumber = 99;

/** How many runs before this place have had its role. */
const turnAt = (place: number): number => {
  const at = place % roles.length;
  const countIn = (some: readonly string[]): number => some.filter((role) => role === roles[at]).length;
  return Math.floor(place / roles.length) * countIn(roles) + countIn(roles.slice(0, at));
};

const targetsOf = (kind: FaultKind, steps: readonly StepRange[], victims: readonly NodeId[]): readonly Target[] => {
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
  readonly #learnt: LearntSteps;
  readonly #space: FaultSpace;
  readonly #targets: readonly (readonly [FaultKind, readonly Target[]])[];

  /** The steps are from runs without faults. In `largest`, the test has drawn its largest size. */
  constructor(space: FaultSpace, usual: readonly Steps[], largest: Steps | undefined) {
    this.#learnt = new LearntSteps(usual, largest);
    const { common, others } = this.#learnt;
    const steps = [...common, ...[...others.values()].filter(({ most }) => most > 0)];
    this.#space = space;
    this.#targets = faultKinds
      .filter((kind) => space.budget[kind])
      .map((kind) => [kind, targetsOf(kind, steps, space.victimsOf(kind))] as const)
      .filter(([, targets]) => targets.length > 0);
    const aimedAt = this.#targets.flatMap(([, targets]) => targets.map(({ step }) => step));
    this.steps = {
      recurring: new Set(common.map(({ key }) => key)),
      swept: new Set(aimedAt.flatMap((step) => [step.key, otherKeyOf(step)])),
    };
  }

  /** `place` is the value of `sweepDecision`. */
  plan(choices: Choices, place: number): RunPlan {
    const space = this.#space;
    if (place === 0 || this.#targets.length === 0) return { faults: drawFaults(choices, space), sizeShareMin: 0 };
    const role = roles[place % roles.length];
    if (role === "calm") return noFaults;
    const draw = new PlanDraw(choices, "swept fault", 0);
    const turn = turnAt(place);
    const { fault, sizeShareMin } = role === "aimed" ? this.#aimed(turn, draw) : this.#anywhere(turn, draw);
    const budget = { ...space.budget, [fault.kind]: space.budget[fault.kind]! - 1 };
    const others = drawFaults(choices, { ...space, budget });
    // Only the shrinker makes these decisions false.
    const keeps = (what: number): boolean => choices.chance("fault", sweptNumber, what, 1);
    return {
      faults: keeps(0) ? [fault, ...others] : others,
      sizeShareMin: sizeShareMin > 0 && keeps(1) ? sizeShareMin : 0,
    };
  }

  #anywhere(turn: number, draw: PlanDraw): FirstFault {
    const [kind] = this.#targets[turn % this.#targets.length]!;
    return { fault: drawFault(kind, draw, this.#space), sizeShareMin: 0 };
  }

  #aimed(turn: number, draw: PlanDraw): FirstFault {
    const [kind, targets] = this.#targets[turn % this.#targets.length]!;
    // The offset lets each kind of fault begin at other steps, so that a short search hits many.
    const offset = Math.floor(((turn % this.#targets.length) * targets.length) / this.#targets.length);
    const { node, step } = targets[(offset + Math.floor(turn / this.#targets.length)) % targets.length]!;
    const count = 1 + draw.below(step.most);
    const steps = [{ key: step.key, count, isFallback: false }, ...this.#learnt.fallbacksOf(step, count)];
    const occasion: Occasion = { kind: "aimed", steps };
    return {
      fault: { kind, node, occasion, ...drawDuration(draw, this.#space.budget), draw },
      sizeShareMin: step.most > step.least ? count / step.most : 0,
    };
  }
}
