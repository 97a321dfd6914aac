import { hashWord } from "../../model/index.ts";
import type { RunSource } from "../engine/run.ts";
import type { RunResult } from "../engine/run-input.ts";

/** A run that violated a property, before it was shrunk. */
export interface ViolatingRun {
  readonly source: RunSource;
  readonly events: number;
}

/** What the runs of a campaign add up to. */
export class Tally {
  readonly found: Map<string, ViolatingRun[]> = new Map();
  /** In how many runs the liveness timeout was too short to tell, with what was pending in the first of them. */
  readonly overdue: Map<string, { readonly runs: number; readonly clause: string }> = new Map();
  readonly exercised: Map<string, number> = new Map();
  readonly struck: Map<string, number> = new Map();
  readonly marks: Map<string, number> = new Map();
  runs = 0;
  /** The how-manieth run was the first to violate anything; 0 while none was. */
  firstViolation = 0;
  budgetSpent = 0;
  hash = 0;
  events = 0;
  deliveries = 0;
  /** Writes of each process. */
  readonly writes: number[] = [];
  firstSource: RunSource | null = null;
  /** Liveness properties whose premise occurred in runs that were not fair to their end. */
  readonly unjudged: Set<string> = new Set();
  readonly #liveness: ReadonlySet<string>;

  constructor(liveness: readonly string[]) {
    this.#liveness = new Set(liveness);
  }

  add(source: RunSource, result: RunResult): void {
    this.firstSource ??= source;
    this.hash =
      this.runs === 0
        ? result.hash
        : this.runs === 1
          ? hashWord(hashWord(0, this.hash), result.hash)
          : hashWord(this.hash, result.hash);
    this.runs++;
    this.events += result.events;
    this.deliveries += result.deliveries;
    for (const [node, count] of result.writes.entries()) this.writes[node] = (this.writes[node] ?? 0) + count;
    if (result.ended === "budget") this.budgetSpent++;
    for (const [id, count] of result.exercised) {
      // Liveness is put to the test only in a run that was fair to its end.
      const counts = result.judged || !this.#liveness.has(id) || result.violations.some((one) => one.property === id);
      this.exercised.set(id, (this.exercised.get(id) ?? 0) + (counts ? count : 0));
      if (!counts && count > 0) this.unjudged.add(id);
    }
    for (const [mark, count] of result.marks) this.marks.set(mark, (this.marks.get(mark) ?? 0) + count);
    for (const [fault, count] of result.struck) this.struck.set(fault, (this.struck.get(fault) ?? 0) + count);
    for (const { property } of result.violations) this.#violates(property, source, result.events);
    for (const { property, clause } of result.overdue) {
      const before = this.overdue.get(property);
      this.overdue.set(property, { runs: (before?.runs ?? 0) + 1, clause: before?.clause ?? clause });
    }
  }

  #violates(property: string, source: RunSource, events: number): void {
    if (this.firstViolation === 0) this.firstViolation = this.runs;
    const [first, ...others] = this.found.get(property) ?? [];
    const start = { source, events };
    // The first one is certain, and stays.
    const more = first === undefined ? [] : [...others, start].sort((a, b) => a.events - b.events);
    this.found.set(property, [first ?? start, ...more].slice(0, startsMax));
  }
}

/** Of the violating runs the shortest few are kept: shrinking is greedy, and the best start is not known before. */
export const startsMax = 8;
