import { Draws } from "./draws.ts";
import type { Cut } from "./network.ts";
import type { FaultKind, TestSettings } from "./settings.ts";

/** A fault from its beginning to its end, in milliseconds since the first request. */
export type PlannedFault = { readonly from: number; readonly until: number } & (
  | { readonly kind: "partition"; readonly cuts: readonly Cut[] }
  | { readonly kind: "kill" | "pause"; readonly nodes: readonly string[] }
);

const faultsMax = 10_000;

/** A partition in which every node reaches a majority, but no two nodes reach the same majority. */
const ring = (nodes: readonly string[]): readonly Cut[] => {
  const reach = Math.ceil(Math.floor(nodes.length / 2) / 2);
  return nodes
    .map((node, at): Cut => [[node], nodes.slice(at + reach + 1, nodes.length + at - reach)])
    .filter(([, far]) => far.length > 0);
};

/**
 * Draws a partition. It cuts off one node, less than a third of the nodes, or the largest minority, or it forms a
 * `ring`, which needs at least four nodes.
 */
const drawCuts = (nodes: readonly string[], draws: Draws): readonly Cut[] => {
  const sizes = [1, Math.max(1, Math.floor((nodes.length - 1) / 3)), Math.floor(nodes.length / 2)];
  const size = sizes[draws.below(sizes.length + (nodes.length < 4 ? 0 : 1))];
  return size === undefined ? ring(nodes) : [[nodes.slice(0, size), nodes.slice(size)]];
};

/** Draws the nodes that a fault affects: one node, a minority, a majority or all. */
const drawVictims = (nodes: readonly string[], draws: Draws): readonly string[] => {
  const sizes = [1, Math.max(1, Math.ceil(nodes.length / 2) - 1), Math.floor(nodes.length / 2) + 1, nodes.length];
  return nodes.slice(0, sizes[draws.below(sizes.length)]);
};

type PlanSettings = Pick<TestSettings, "seed" | "nodes" | "faults" | "faultIntervalMs" | "timeLimitMs">;

const planOf = (kind: FaultKind, { seed, nodes, faultIntervalMs, timeLimitMs }: PlanSettings): PlannedFault[] => {
  if (kind === "partition" && nodes.length < 2) return [];
  const draws = new Draws(seed, kind);
  const pause = (): number => 2 * faultIntervalMs * draws.fraction();
  const plan: PlannedFault[] = [];
  // The first fault starts early and lasts long, so that even a short run has a significant fault.
  let from = Math.min(faultIntervalMs, timeLimitMs / 4) * draws.fraction();
  while (from < timeLimitMs && plan.length < faultsMax) {
    const lengthMs = Math.max(pause(), plan.length === 0 ? faultIntervalMs / 2 : 0);
    const span = { from, until: Math.min(from + lengthMs, timeLimitMs) };
    const order = draws.shuffled(nodes);
    plan.push(
      kind === "partition"
        ? { ...span, kind, cuts: drawCuts(order, draws) }
        : { ...span, kind, nodes: drawVictims(order, draws) },
    );
    from = span.until + pause();
  }
  return plan;
};

/** The faults of a run. Those of one kind never overlap. */
export const faultPlan = (settings: PlanSettings): readonly PlannedFault[] =>
  settings.faults.flatMap((kind) => planOf(kind, settings));
