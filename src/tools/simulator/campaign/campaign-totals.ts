import { hashWord, type NodeId } from "../../../model/index.ts";
import type { Owed } from "../engine/recorder.ts";
import type { BoxCaveats, InternalRunResult, RunSource } from "../engine/run-input.ts";
import type { Fault } from "../faults/fault.ts";
import { addTo, type Counts } from "../occurrences/occurrences.ts";

/** A run that violated a property, before shrinking. */
export interface ViolatingRun {
  readonly source: RunSource;
  readonly events: number;
  /** Its number in the campaign, counted from 1. */
  readonly run: number;
  /** What went wrong. */
  readonly clause: string;
}

const nodesOf = (fault: Fault): readonly NodeId[] =>
  "node" in fault ? [fault.node] : fault.kind === "set-back" ? fault.nodes : [];

/** Accumulates the results of a campaign's runs. */
export class CampaignTotals {
  /** By property: the first violating run, followed by the shortest others. */
  readonly violatingRuns: Map<string, ViolatingRun[]> = new Map();
  /** By property: the number of runs that left it undecided, and the reason in the first of them. */
  readonly overdue: Map<string, Owed & { readonly runs: number }> = new Map();
  readonly exercised: Map<string, number> = new Map();
  readonly faultCounts: Map<string, number> = new Map();
  /** The nodes that some run planned a fault for. */
  readonly faulty: Set<NodeId> = new Set();
  readonly marks: Map<string, number> = new Map();
  readonly occurrences: Counts;
  runs = 0;
  /** Number of runs that were cut short by the event limit. */
  truncatedRuns = 0;
  /** Whether any run was a message storm; see `InternalRunResult.isStorm`. */
  hasStorm = false;
  caveats: BoxCaveats | undefined;
  hash = 0;
  events = 0;
  deliveries = 0;
  /** Whether `roundOf` found a round in a message of any run. */
  hasRounds = false;
  windowMs = { min: 0, max: 0 };
  /** Number of disk writes by each process. */
  readonly writes: number[] = [];
  firstSource: RunSource | null = null;
  /** Liveness properties whose premise occurred in a run that could not check liveness. */
  readonly unjudged: Set<string> = new Set();
  readonly #liveness: ReadonlySet<string>;

  /** @param expected What could occur, each with the count 0. */
  constructor(liveness: readonly string[], expected: Counts = new Map()) {
    this.occurrences = expected;
    this.#liveness = new Set(liveness);
  }

  add(source: RunSource, result: InternalRunResult): void {
    this.firstSource ??= source;
    this.hash =
      this.runs === 0
        ? result.hash
        : this.runs === 1
          ? hashWord(hashWord(0, this.hash), result.hash)
          : hashWord(this.hash, result.hash);
    const { windowMs = result.durationMs } = result;
    const { min, max } = this.runs === 0 ? { min: windowMs, max: 0 } : this.windowMs;
    this.windowMs = { min: Math.min(min, windowMs), max: Math.max(max, windowMs) };
    this.runs++;
    this.events += result.events;
    this.deliveries += result.deliveries;
    this.hasStorm ||= result.isStorm === true;
    this.hasRounds ||= result.hasRounds === true;
    for (const [node, count] of result.writes.entries()) this.writes[node] = (this.writes[node] ?? 0) + count;
    if (result.ended === "budget") this.truncatedRuns++;
    for (const [id, count] of result.exercised) {
      // A liveness premise counts only if the run checked liveness or violated the property.
      const counts = result.judged || !this.#liveness.has(id) || result.violations.some((one) => one.property === id);
      this.exercised.set(id, (this.exercised.get(id) ?? 0) + (counts ? count : 0));
      if (!counts && count > 0) this.unjudged.add(id);
    }
    addTo(this.occurrences, result.occurrences);
    for (const [mark, count] of result.marks) this.marks.set(mark, (this.marks.get(mark) ?? 0) + count);
    for (const [fault, count] of result.struck) this.faultCounts.set(fault, (this.faultCounts.get(fault) ?? 0) + count);
    for (const node of result.plan.flatMap(nodesOf)) this.faulty.add(node);
    for (const { property, clause } of result.violations)
      this.#addViolation(property, { source, events: result.events, run: this.runs, clause });
    for (const late of result.overdue) {
      const first = this.overdue.get(late.property) ?? { ...late, runs: 0 };
      this.overdue.set(late.property, { ...first, runs: first.runs + 1 });
    }
  }

  #addViolation(property: string, start: ViolatingRun): void {
    const [first, ...others] = this.violatingRuns.get(property) ?? [];
    // Always keep the first violating run. For a liveness property, it is the only run whose violation was confirmed by
    // extending the run.
    const more = first === undefined ? [] : [...others, start].sort((a, b) => a.events - b.events);
    this.violatingRuns.set(property, [first ?? start, ...more].slice(0, violatingRunsMax));
  }
}

/** Violating runs kept per property. Shrinking is greedy, so several starting points give a shorter result. */
export const violatingRunsMax = 8;
