import type { Edit } from "../../../model/index.ts";
import { blackBoxesOf, sweepDecision } from "../engine/black-box.ts";
import type { RunSource } from "../engine/run-input.ts";
import { searchesByRound } from "../faults/rounds/round-runs.ts";
import { byRoundSource, plainEvery, searchedSource, shapedSource } from "../harsh/harsh-source.ts";
import { allShapes, type Shape, shapesOf } from "../harsh/shapes/shape.ts";
import type { Prepared } from "../scenario/prepare.ts";
import { tinyLimitsEdit } from "../scenario/tiny-limits.ts";
import { runsToCover } from "./fault-coverage.ts";

/** How a campaign draws the faults of its runs. Black boxes sweep over their kinds of step. */
export type Strategy = { readonly kind: "sweep" } | ProtocolStrategy;

interface ProtocolStrategy {
  readonly kind: "plain" | "by round";
  readonly shapes: readonly Shape[];
  /** Only `swarm` can ask for tiny limits. */
  readonly hasSwarm: boolean;
}

export const strategyOf = (prepared: Prepared): Strategy => {
  if (blackBoxesOf(prepared.setup) !== undefined) return { kind: "sweep" };
  const kind = searchesByRound(prepared) ? "by round" : "plain";
  const { setup } = prepared;
  return { kind, shapes: shapesOf(prepared), hasSwarm: setup.swarm !== undefined };
};

/** The first runs of a search have no shapes or tiny limits. They find most bugs. */
export const usualRuns = 50;

/** Every second block of seeds has a shape. The blocks between keep the usual mixture of plain and harsh runs. */
const shapeOfSeed = (seed: number): Shape | undefined => {
  const block = Math.floor(seed / plainEvery);
  return block % 2 === 0 ? undefined : allShapes[block % allShapes.length];
};

/** After this many seeds, the kinds of run repeat. */
const seedsPerCycle = 2 * plainEvery * allShapes.length;

const withEdits = (source: RunSource, edits: readonly Edit[]): RunSource =>
  source.kind === "seed" ? { ...source, edits: [...source.edits, ...edits] } : source;

const faultsSourceOf = (seed: number, at: number, { kind, shapes }: ProtocolStrategy): RunSource => {
  if (kind === "by round" && at >= runsToCover && seed % 2 === 0) return byRoundSource(seed);
  const shape = at < usualRuns ? undefined : shapeOfSeed(seed);
  return shape !== undefined && shapes.includes(shape) ? shapedSource(seed, shape) : searchedSource(seed);
};

/**
 * The source of run number `at` in a campaign that starts at the seed `first`. If it searches by round, even seeds do
 * so, except in its first runs. `--seed N` thus always begins with the same run, whatever the scenario declares.
 */
export const sourceAt = (first: number, at: number, strategy: Strategy): RunSource => {
  const seed = first + at;
  if (strategy.kind === "sweep")
    return { kind: "seed", seed, edits: [{ name: sweepDecision, which: 0, count: 0, value: seed + 1 }] };
  // Whole cycles take turns, so that every kind of run gets tiny limits.
  const isTiny = strategy.hasSwarm && at >= usualRuns && Math.floor(seed / seedsPerCycle) % 2 === 0;
  return withEdits(faultsSourceOf(seed, at, strategy), isTiny ? [tinyLimitsEdit] : []);
};
