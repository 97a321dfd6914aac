/*
 * Faults are tied to what hosts do, and not to times, because a test may last a millisecond or a minute. A *moment* is
 * the start or end of a step, or the instant before a write to a socket or a disk. A run without faults counts the moments
 * and the arriving segments of each host, and a fault picks one of them. So a crash can fall between two synchronous
 * calls. A host that was idle in that run, such as a standby, goes by the numbers of the busiest host.
 */
import type { Choices, NodeId } from "../../model/index.ts";
import { PlanDraw } from "../../tools/simulator/faults/fault-plan.ts";
import type { InjectedFault, SystemFaults } from "../system.ts";

export type FaultKind = InjectedFault["kind"];

/** The name of each kind in reports. A kind's position identifies its draws, so add new ones at the end. */
export const faultNames: { readonly [Kind in FaultKind]: string } = {
  crashes: "crash",
  powerLosses: "power loss",
  partitions: "full partition",
  resets: "reset",
  delays: "delay",
  pauses: "pause",
  clockSteps: "clock-step",
  fullDisks: "full disk",
  damagedDisks: "damaged disk",
  descriptorLimits: "descriptor limit",
};

export const faultKinds = Object.keys(faultNames) as readonly FaultKind[];

export const faultsDefault: SystemFaults = { crashes: 1, partitions: 1, resets: 1, delays: 1, pauses: 1 };
const durationMsMaxDefault = 10_000;

/** By host: how often a fault could strike while faults are on. */
export interface Occasions {
  readonly moments: number[];
  readonly segments: number[];
}

export type Trigger = keyof Occasions;

export const triggerOf = (kind: FaultKind): Trigger =>
  kind === "resets" || kind === "delays" ? "segments" : "moments";

export interface AimedStep {
  /** That of its kind. */
  readonly key: string;
  /** Its number among the steps of that kind, from 1. */
  readonly count: number;
  /** Whether it only counts while no other fault has struck. */
  readonly isFallback: boolean;
}

export type Occasion =
  /** The moment or segment of a host that has this number, from 0. */
  | { readonly kind: "counted"; readonly node: NodeId; readonly number: number }
  /** The first of these steps that occurs. */
  | { readonly kind: "aimed"; readonly steps: readonly AimedStep[] };

export interface PlannedFault {
  readonly kind: FaultKind;
  readonly node: NodeId;
  readonly occasion: Occasion;
  readonly durationMs: number;
  readonly durationMsMax: number;
  /** For the remaining details. */
  readonly draw: PlanDraw;
}

/** Which faults can strike, and where. */
export interface FaultSpace {
  readonly budget: SystemFaults;
  /** From runs without faults. */
  readonly counted: Occasions;
  victimsOf(kind: FaultKind): readonly NodeId[];
}

export interface RunPlan {
  readonly faults: readonly PlannedFault[];
  /**
   * The test's first draws are taken for its size, and reach at least this share of their ranges. Otherwise a fault in a
   * late round would mostly come after the end of the test.
   */
  readonly sizeShareMin: number;
}

export const noFaults: RunPlan = { faults: [], sizeShareMin: 0 };

/** Above those of the simulator's own kinds, whose decisions have the same names. */
const firstKindNumber = 100;
const kindShare = 0.6;
const faultShare = 0.75;
/** Runs with faults are often longer than the one that was counted. */
const stretches = [1, 1, 1, 1, 0.25, 1.5, 3];
const steps = 4_096;

/** Half of the durations are uniform. The others make short ones as likely as long ones. */
export const drawDuration = (
  draw: PlanDraw,
  { durationMsMax = durationMsMaxDefault }: SystemFaults,
): Pick<PlannedFault, "durationMs" | "durationMsMax"> => {
  const scaleMs = draw.chance(0.5) ? durationMsMax / 2 ** draw.below(12) : durationMsMax;
  return { durationMs: Math.ceil((scaleMs * (1 + draw.below(steps))) / steps), durationMsMax };
};

/** The hosts at which a fault of this kind can strike. A connection of a victim can be hit at either end. */
const nodesFor = (kind: FaultKind, { counted, victimsOf }: FaultSpace): readonly NodeId[] => {
  const isAtEnds = triggerOf(kind) === "segments";
  const victims = victimsOf(kind);
  return counted[triggerOf(kind)].flatMap((count, node) =>
    victims.includes(node) || (isAtEnds && count > 0) ? node : [],
  );
};

/** A fault at any occasion. */
export const drawFault = (kind: FaultKind, draw: PlanDraw, space: FaultSpace): PlannedFault => {
  const counts = space.counted[triggerOf(kind)];
  const busiest = counts.indexOf(Math.max(...counts));
  const node = draw.pick(nodesFor(kind, space));
  const isIdle = counts[node] === 0;
  const timedBy = isIdle && triggerOf(kind) !== "segments" && draw.chance(0.5) ? busiest : node;
  const count = counts[isIdle ? busiest : node]! * draw.pick(stretches);
  const occasion: Occasion = {
    kind: "counted",
    node: timedBy,
    number: Math.floor((count * draw.below(steps)) / steps),
  };
  return { kind, node, occasion, ...drawDuration(draw, space.budget), draw };
};

/** Each run uses only some kinds of fault, because all at once can hide what one alone would show. */
export const drawFaults = (choices: Choices, space: FaultSpace): readonly PlannedFault[] =>
  faultKinds.flatMap((kind, at) => {
    const count = space.budget[kind];
    const number = firstKindNumber + at;
    if (!count || nodesFor(kind, space).length === 0 || !choices.chance("swarm", number, 0, kindShare)) return [];
    return Array.from({ length: count }).flatMap((_, which) =>
      choices.chance("fault", number, which, faultShare)
        ? drawFault(kind, new PlanDraw(choices, kind, which), space)
        : [],
    );
  });
