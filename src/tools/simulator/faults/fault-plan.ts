import type { Choices, NodeId, SystemModel } from "../../../model/index.ts";
import type { RunInput } from "../engine/run-input.ts";
import type { Behaviour, DamageForm, Fault, FaultBudget, PartitionForm } from "./fault.ts";

/*
 * Draws the fault plan of a run by swarm testing. Each run first picks the kinds of fault that it uses at all, because
 * a run that mixes every kind can hide a bug that one kind alone would expose. It then draws the number, times and
 * victims of the faults of each kind. Every fault depends on a separate decision, so the shrinker can remove it with
 * one edit.
 */

/** The inputs from which a fault plan is drawn. */
export interface PlanSite {
  readonly nodes: readonly NodeId[];
  readonly model: SystemModel;
  /** Number of failures that the scenario tolerates, if it declares one. */
  readonly f: number | undefined;
  readonly windowMs: number;
  readonly budget: FaultBudget;
}

/** Number of crashes in a crash-stop scenario that does not declare `f`. */
export const crashesDefault = 1;

/** A slowdown factor so large that a sync does not complete while the fault lasts. */
export const stallFactor = 1_000_000;

/** The default of `FaultBudget.clockStepMsMax`. */
export const clockStepMsMaxDefault = 2_000;
/**
 * The default of `FaultBudget.behaviours`. `fabricate` subsumes the simpler behaviours, and is used in half of the
 * runs.
 */
export const behavioursDefault: readonly Behaviour[] = ["fabricate", "arbitrary", "twins", "fabricate"];
/** Every behaviour that a budget may name. */
export const allBehaviours: readonly Behaviour[] = [
  ...new Set(behavioursDefault),
  "silent",
  "equivocate",
  "forge",
  "replay",
];
/** The default of `FaultBudget.forms`. */
export const allPartitionForms: readonly PartitionForm[] = ["full", "one-way", "bridge"];

const damageForms: readonly DamageForm[] = [
  "cut log",
  "lost log",
  "last write",
  "flipped bit",
  "cut file",
  "lost file",
];

/** Whether crashed processes recover. */
export const crashesRecover = ({ nodes }: SystemModel, budget: FaultBudget | undefined): boolean =>
  nodes === "crash-recovery" || (nodes === "byzantine" && budget?.restarts === true);

/** The random draws for one fault, numbered consecutively. */
export class PlanDraw {
  readonly #choices: Choices;
  readonly #name: string;
  readonly #which: number;
  #count = 0;

  constructor(choices: Choices, name: string, which: number) {
    this.#choices = choices;
    this.#name = name;
    this.#which = which;
  }

  below(alternatives: number): number {
    return alternatives <= 1 ? 0 : this.#choices.below(this.#name, this.#which, this.#count++, alternatives);
  }

  chance(probability: number): boolean {
    return this.#choices.chance(this.#name, this.#which, this.#count++, probability);
  }

  pick<T>(from: readonly T[]): T {
    return from[this.below(from.length)]!;
  }

  /** A time within the window, in milliseconds, rounded to 0.1 ms. */
  time(windowMs: number): number {
    return this.below(Math.max(1, Math.floor(windowMs * 10))) / 10;
  }
}

/** The number of traitors that any search allows. It is at least 1 by default, or a Byzantine model would go untested. */
export const traitorsMaxOf = ({ nodes }: SystemModel, f: number | undefined, budget: FaultBudget = {}): number =>
  nodes === "byzantine" ? (budget.traitors ?? Math.max(1, f ?? 0)) : 0;

/** The maximum number of faults of each kind that the model and the budget allow. */
export const faultLimits = ({ model, budget, f }: PlanSite): { readonly [K in Fault["kind"]]: number } => {
  const tolerated = f ?? 0;
  const stops = model.nodes === "crash-stop" ? (f ?? crashesDefault) : tolerated;
  const allowsDelays = model.timing !== "synchronous";
  const clockSteps = budget.clockSteps ?? 0;
  return {
    byzantine: traitorsMaxOf(model, f, budget),
    // A crash-recovery model gets at least one crash even if `f` is 0; otherwise it would go untested.
    crash: budget.crashes ?? (crashesRecover(model, budget) ? Math.max(1, tolerated) : stops),
    partition: allowsDelays ? (budget.partitions ?? 1) : 0,
    pause: allowsDelays ? (budget.pauses ?? 1) : 0,
    slow: allowsDelays ? (budget.slowNodes ?? 1) : 0,
    "slow-disk": allowsDelays ? (budget.slowDisks ?? (crashesRecover(model, budget) ? 1 : 0)) : 0,
    "full-disk": model.nodes === "crash-recovery" ? (budget.fullDisks ?? 0) : 0,
    "bad-reads": model.nodes === "crash-recovery" ? (budget.badReads ?? 0) : 0,
    "damaged-disk": model.nodes === "crash-recovery" ? (budget.damagedDisks ?? 0) : 0,
    "disk-stays-full": model.nodes === "crash-recovery" ? (budget.lastingFullDisks ?? 0) : 0,
    "set-back": model.nodes === "crash-recovery" ? (budget.setBacks ?? 0) : 0,
    "clock-step": clockSteps,
    "clock-drift": budget.clockDrifts ?? 0,
    "leap-second": budget.leapSeconds ?? 0,
  };
};

const drawPartition = (site: PlanSite, draw: PlanDraw, at: number, until: number): Fault => {
  const form = draw.pick(site.budget.forms ?? allPartitionForms);
  const sides = site.nodes.map((node) => ({ node, left: draw.chance(0.5) }));
  const left = sides.filter(({ left: isLeft }) => isLeft).map(({ node }) => node);
  const right = sides.filter(({ left: isLeft }) => !isLeft).map(({ node }) => node);
  if (left.length === 0) left.push(right.shift()!);
  if (right.length === 0) right.push(left.shift()!);
  if (form !== "bridge" || site.nodes.length < 3)
    return { kind: "partition", at, until, form: form === "bridge" ? "full" : form, left, right };
  const bridge = (left.length >= right.length ? left : right).shift()!;
  return { kind: "partition", at, until, form, left: [...left, bridge], right: [...right, bridge] };
};

const drawCrash = (site: PlanSite, draw: PlanDraw, at: number, node: NodeId): Fault => {
  const outputs = draw.chance(0.5) ? { outputs: draw.below(site.nodes.length + 1) } : {};
  if (!crashesRecover(site.model, site.budget)) return { kind: "crash", at, node, ...outputs };
  return {
    kind: "crash",
    at,
    node,
    ...outputs,
    recoverAt: at + 1 + draw.time(site.budget.downMsMax ?? site.windowMs / 2),
  };
};

/** The nodes that a fault of this kind may affect. */
const victimsOf = (kind: Fault["kind"], site: PlanSite): NodeId[] =>
  [...(site.budget.candidates ?? site.nodes)].filter((node) => kind !== "leap-second" || node === 0);

const drawFault = (kind: Fault["kind"], site: PlanSite, draw: PlanDraw, victims: NodeId[]): Fault => {
  const { windowMs, budget } = site;
  const at = draw.time(windowMs);
  // Every fault ends within the window, because progress is required after it.
  const until = Math.min(at + 1 + draw.time(windowMs / 2), windowMs);
  const victim = draw.below(victims.length);
  const node = victims[victim]!;
  const isOnce = kind === "byzantine" || kind === "disk-stays-full";
  if (isOnce || (kind === "crash" && !crashesRecover(site.model, budget))) victims.splice(victim, 1);
  switch (kind) {
    case "byzantine":
      return { kind, at: 0, node, behaviour: draw.pick(budget.behaviours ?? behavioursDefault) };
    case "crash":
      return drawCrash(site, draw, at, node);
    case "partition":
      return drawPartition(site, draw, at, until);
    case "pause":
      return { kind, at, until, node };
    case "slow":
      return { kind, at, until, node, factor: 2 + draw.below(9) };
    case "slow-disk":
      return { kind, at, until, node, factor: draw.chance(0.2) ? stallFactor : 2 + draw.below(49) };
    case "full-disk":
    case "bad-reads":
      return { kind, at, until, node };
    case "damaged-disk":
      return { kind, at, until, node, form: draw.pick(damageForms) };
    case "disk-stays-full":
      return { kind, at, ...(!draw.chance(0.5) && { until }), node, hasReserve: !draw.chance(0.2) };
    case "set-back":
      return { kind, at, until, nodes: [...victims] };
    case "clock-step":
      return {
        kind,
        at,
        node,
        byMs: (draw.chance(0.5) ? -1 : 1) * (1 + draw.below(budget.clockStepMsMax ?? clockStepMsMaxDefault)),
      };
    case "clock-drift":
      return {
        kind,
        at,
        node,
        partsPerMillion: (draw.chance(0.5) ? -1 : 1) * (1 + draw.below(budget.driftPartsPerMillionMax ?? 500)),
      };
    case "leap-second":
      return { kind, at };
  }
};

/** A kind's index identifies its draws, so add new kinds at the end. */
export const faultKinds: readonly Fault["kind"][] = [
  "byzantine",
  "crash",
  "partition",
  "pause",
  "slow",
  "slow-disk",
  "full-disk",
  "clock-step",
  "clock-drift",
  "leap-second",
  "set-back",
  "bad-reads",
  "damaged-disk",
  "disk-stays-full",
];

/**
 * The share of runs that have traitors in a Byzantine model. It is high, because lies are what that model is meant to
 * test.
 */
const traitorShare = 0.9;

/** Draws a random fault plan within the budget, sorted by time. */
export const drawPlan = (choices: Choices, site: PlanSite): Fault[] => {
  const plan: Fault[] = [];
  const allowed = faultLimits(site);
  const byzantineNodes: NodeId[] = [];
  faultKinds.forEach((kind, number) => {
    const share = kind === "byzantine" ? traitorShare : kind === "crash" || kind === "disk-stays-full" ? 0.75 : 0.4;
    if (allowed[kind] <= 0 || !choices.chance("swarm", number, 0, share)) return;
    const victims = victimsOf(kind, site).filter((node) => !byzantineNodes.includes(node));
    // A partition needs no victim.
    for (let count = 0; count < allowed[kind] && (victims.length > 0 || kind === "partition"); count++) {
      if (!choices.chance("fault", number, count, kind === "byzantine" ? traitorShare : 0.75)) continue;
      const fault = drawFault(kind, site, new PlanDraw(choices, kind, count), victims);
      plan.push(fault);
      // A Byzantine node already counts as failed, so it gets no further faults.
      if (kind === "byzantine" && "node" in fault) byzantineNodes.push(fault.node);
    }
  });
  return withinBudget(plan, site).sort((a, b) => a.at - b.at);
};

/**
 * In a Byzantine model, limits Byzantine nodes plus crashes to `f` (at least 1), unless the budget sets `crashes` or
 * `restarts`.
 */
const withinBudget = (plan: readonly Fault[], { model, f, budget }: PlanSite): Fault[] => {
  if (model.nodes !== "byzantine" || budget.crashes !== undefined || crashesRecover(model, budget)) return [...plan];
  let left = Math.max(1, f ?? 0);
  return plan.filter((fault) => (fault.kind !== "byzantine" && fault.kind !== "crash") || left-- > 0);
};

/** The Byzantine nodes of a plan. */
export const traitorsIn = (plan: readonly Fault[]): readonly NodeId[] => [
  ...new Set(plan.flatMap((fault) => (fault.kind === "byzantine" ? fault.node : []))),
];

/** Default length of the fault window, in virtual milliseconds. */
export const windowMsDefault = 1_000;

/** The fault plan of a run: the scenario's scripted faults, plus random ones within its budget. */
export const faultPlanOf = ({ setup, model, choices, schedule }: RunInput): readonly Fault[] => {
  const nodes = setup.processes.map((_, id) => id);
  const scripted = setup.plan ?? [];
  const { f, faults: budget = {}, windowMs = windowMsDefault } = setup;
  if (schedule === "timed") return [...scripted, ...drawPlan(choices, { nodes, model, f, windowMs, budget })];
  if (model.nodes !== "byzantine") return scripted;
  // An exhaustive run chooses only which nodes are Byzantine. They may send any message.
  const candidates = budget.candidates ?? nodes;
  const chosen: NodeId[] = [];
  for (let count = 0; count < traitorsMaxOf(model, f, budget); count++) {
    const rest = candidates.filter((node) => !chosen.includes(node));
    if (rest.length > 0) chosen.push(rest[choices.below("traitor", 0, count, rest.length)]!);
  }
  return [...scripted, ...chosen.map((node): Fault => ({ kind: "byzantine", at: 0, node, behaviour: "arbitrary" }))];
};
