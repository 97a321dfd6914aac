import { type Edit, edited, type NodeId, seeded } from "../../../model/index.ts";
import { type RunOptions, runInputOf } from "../engine/run.ts";
import type { RunSource } from "../engine/run-input.ts";
import { Simulation } from "../engine/simulation.ts";
import { microseconds } from "../engine/virtual-time.ts";
import { isHarshEdit } from "../harsh/harsh-source.ts";
import { kindOf } from "../harsh/message-kind.ts";
import { pinRun } from "../pinned/pin-run.ts";
import { pinnedInput } from "../pinned/pinned-input.ts";
import { editsOf, isScheduleEdit, type PinnedStep, scheduleOf } from "../pinned/pinned-schedule.ts";
import type { Prepared } from "../scenario/prepare.ts";
import { removeChunks } from "./remove-chunks.ts";
import {
  attempt,
  type Counterexample,
  counterexampleOf,
  type ShrinkBudget,
  withoutUnusedEdits,
} from "./shrink-attempt.ts";

/*
 * Shrinks a harsh run. Editing its choices rarely works: its faults are aimed at the nth vote or write, so removing
 * anything moves all later faults. Instead the run is pinned, that is, rewritten as an explicit list of steps, and
 * delta debugging removes steps from that list.
 *
 * Each remaining step keeps its time. It takes the pending message or timer that most resembles its original one, even
 * if terms or sequence numbers have changed. A step that finds no such input is dropped, so removing a step also
 * removes its consequences.
 */

type SeedSource = Extract<RunSource, { readonly kind: "seed" }>;

interface Step extends PinnedStep {
  /** The step's position in the original schedule. It identifies the step even after other steps are removed. */
  readonly serial: number;
}

interface Candidate {
  readonly steps: readonly Step[];
  /** The edits other than the schedule. */
  readonly edits: readonly Edit[];
}

interface Shrunk extends Candidate {
  readonly counterexample: Counterexample;
}

/** One way to remove steps. */
interface Pass {
  /**
   * Steps with the same key form a group, which is removed as a whole. The pass does not remove steps without a key.
   */
  readonly keyOf: (step: Step) => string | number | undefined;
  /**
   * Whether to try removing several neighbouring groups at once before trying single groups. Neighbouring groups belong
   * to the same period of the run.
   */
  readonly bisects: boolean;
  /**
   * The maximum number of parts into which bisection divides the steps. Smaller parts are cheaper to try after the
   * other passes have shortened the run.
   */
  readonly partsMax?: number;
}

const each =
  (wanted: Step["kind"]): Pass["keyOf"] =>
  ({ kind, serial }) =>
    kind === wanted ? serial : undefined;

const typeOf: Pass["keyOf"] = ({ like }) => {
  if (like?.kind === "deliver") return kindOf(like.message);
  return like?.kind === "timer" ? like.box.name : undefined;
};

/**
 * The passes, from coarse to fine. Large removals come first, because the time to test a candidate is proportional to
 * its number of steps.
 */
const passes: readonly Pass[] = [
  { keyOf: each("delay sync"), bisects: true, partsMax: 8 },
  { keyOf: each("call"), bisects: true },
  { keyOf: ({ node }) => node, bisects: false },
  { keyOf: typeOf, bisects: false },
  { keyOf: each("timer"), bisects: true, partsMax: 32 },
  { keyOf: ({ serial }) => serial, bisects: true },
];

/**
 * The groups of steps that a pass tries to remove, the latest first. Once an effect is removed, the same pass can then
 * remove its cause.
 */
const groupsOf = (steps: readonly Step[], { keyOf, partsMax = steps.length }: Pass): readonly (readonly Step[])[] => {
  const byKey = new Map<string | number, Step[]>();
  for (const step of steps) {
    const key = keyOf(step);
    if (key === undefined) continue;
    byKey.getOrInsert(key, []).push(step);
  }
  const groups = [...byKey.values()].reverse();
  const size = Math.max(1, Math.ceil(groups.length / Math.max(1, partsMax)));
  return Array.from({ length: Math.ceil(groups.length / size) }, (_, at) =>
    groups.slice(at * size, (at + 1) * size).flat(),
  );
};

/**
 * Edits that remove the calls of the `removed` steps from their clients' scripts. Otherwise a client's next remaining
 * step would make the removed call.
 */
const omissionsOf = (removed: readonly Step[], kept: readonly Step[]): readonly Edit[] =>
  removed.flatMap(({ id, like, serial }) =>
    like?.kind === "call" && kept.some((step) => step.kind === "call" && step.id === id && step.serial > serial)
      ? [{ name: "omit-call", which: id, count: like.origin, value: 1 }]
      : [],
  );

/** For each node, keeps only the steps up to its last event in the counterexample. */
const stepsInSlice = ({ steps, counterexample: { result, slice } }: Shrunk): readonly Step[] => {
  const lastMs = new Map<NodeId | undefined, number>();
  for (const { id, node, kind, at } of result.trace!.events) if (slice.has(id) && kind !== "drop") lastMs.set(node, at);
  return steps.filter(({ node, atUs }) => atUs / microseconds <= (lastMs.get(node) ?? 0));
};

const isReplacedBySchedule = (edit: Edit): boolean =>
  isHarshEdit(edit) || edit.name.endsWith("never") || isScheduleEdit(edit);

/**
 * The runs that pinning costs in addition to shrinking: one records the steps, one follows them, and one replays the
 * final result.
 */
const pinningRuns = 3;

class PinnedShrinker {
  readonly #prepared: Prepared;
  readonly #start: Counterexample;
  readonly #source: SeedSource;
  readonly #budget: ShrinkBudget;
  readonly #options: RunOptions;
  readonly #windowUs: number;
  /** Undefined if the pinned run does not violate the property. */
  #best: Shrunk | undefined;
  #runs = pinningRuns - 1;

  constructor(prepared: Prepared, start: Counterexample, source: SeedSource, budget: ShrinkBudget, given: RunOptions) {
    this.#prepared = prepared;
    this.#start = start;
    this.#source = source;
    this.#budget = budget;
    this.#options = { ...given, stopAtViolation: start.violation.property, trace: true, whenOwed: () => "open" };
    const { windowUs, steps } = scheduleOf(source) ?? pinRun(prepared, source, start.result.trace!, this.#options);
    this.#windowUs = windowUs;
    this.#best = this.#try({
      steps: steps.map((step, serial) => ({ ...step, serial })),
      edits: source.edits.filter((edit) => !isReplacedBySchedule(edit)),
    });
  }

  shrink(): Counterexample | undefined {
    if (this.#best === undefined) return undefined;
    for (let before = Number.POSITIVE_INFINITY; this.#best.steps.length < before && !this.#isExhausted;) {
      before = this.#best.steps.length;
      for (const pass of passes) this.#apply(pass);
    }
    // The candidates matched steps to inputs by similarity (`Likeness`), but a replay string identifies inputs by
    // number. Confirm the result by replaying it that way.
    const { steps, edits } = this.#best;
    const source = { ...this.#source, edits: [...edits, ...editsOf({ windowUs: this.#windowUs, steps })] };
    const replayed = attempt(this.#prepared, source, this.#start.violation.property, this.#options);
    if (replayed === undefined) return undefined;
    return { ...replayed.counterexample, source: withoutUnusedEdits(source, replayed.decisions), runs: this.#runs };
  }

  get #isExhausted(): boolean {
    return this.#runs >= this.#budget.runsMax || this.#budget.expired?.() === true;
  }

  #apply(pass: Pass): void {
    if (this.#isExhausted) return;
    const needed = stepsInSlice(this.#best!);
    if (needed.length < this.#best!.steps.length) this.#accepts({ steps: needed, edits: this.#best!.edits });
    const groups = groupsOf(this.#best!.steps, pass);
    const isExhausted = (): boolean => this.#isExhausted;
    if (pass.bisects) removeChunks(groups, (chunk) => this.#removes(chunk.flat()), isExhausted);
    else for (const group of groups) if (!isExhausted()) this.#removes(group);
  }

  #removes(chunk: readonly Step[]): boolean {
    const serials = new Set(chunk.map(({ serial }) => serial));
    const { steps, edits } = this.#best!;
    const removed = steps.filter(({ serial }) => serials.has(serial));
    const kept = steps.filter(({ serial }) => !serials.has(serial));
    return removed.length === 0 || this.#accepts({ steps: kept, edits: [...edits, ...omissionsOf(removed, kept)] });
  }

  #accepts(candidate: Candidate): boolean {
    const tried = this.#try(candidate);
    if (tried === undefined || tried.counterexample.events > this.#best!.counterexample.events) return false;
    this.#best = tried;
    return true;
  }

  #try({ steps, edits }: Candidate): Shrunk | undefined {
    this.#runs++;
    this.#budget.progress?.((this.#best?.counterexample ?? this.#start).events);
    const source = { ...this.#source, edits };
    const given = runInputOf(this.#prepared, source, edited(seeded(source.seed), edits), this.#options);
    const input = pinnedInput(given, { windowUs: this.#windowUs, steps });
    const result = new Simulation(input).run();
    const counterexample = counterexampleOf(this.#prepared, source, this.#start.violation.property, result);
    if (counterexample === undefined) return undefined;
    const taken = [...input.agenda.taken].map(([at, step]) => ({ ...step, serial: steps[at]!.serial }));
    return { steps: taken, edits, counterexample };
  }
}

/**
 * Shrinks a violation of a safety property by removing steps. The timing model must allow any delay. Returns undefined
 * if the violation does not survive pinning.
 */
export const shrinkPinned = (
  prepared: Prepared,
  start: Counterexample,
  budget: ShrinkBudget,
  options: RunOptions,
): Counterexample | undefined =>
  start.source.kind === "seed" && budget.runsMax > pinningRuns && budget.expired?.() !== true
    ? new PinnedShrinker(prepared, start, start.source, budget, options).shrink()
    : undefined;
