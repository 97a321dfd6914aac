import { type Edit, edited, type NodeId, seeded } from "../../model/index.ts";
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
 * Shrinks a harsh run. Editing its choices rarely works: its faults are aimed at the nth vote or write, so any removal
 * moves all later ones. Instead the run is pinned, and steps are removed by delta debugging. Each remaining step keeps
 * its time, and takes the pending message or timer that is most like the one it had, even if terms or sequence numbers
 * have changed. Steps that find none are dropped, so one removal takes its consequences with it.
 */

type SeedSource = Extract<RunSource, { readonly kind: "seed" }>;

interface Step extends PinnedStep {
  /** Its position in the first schedule, which identifies it while others are removed. */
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
  /** Steps with the same key are removed together, and those without one stay. */
  readonly keyOf: (step: Step) => string | number | undefined;
  /** Whether neighbouring groups are tried together first, since they belong to the same period of the run. */
  readonly bisects: boolean;
  /** Stops the bisection at this many parts. Finer ones are cheaper after the other passes. */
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

/** From coarse to fine, because a run costs time in proportion to its steps. */
const passes: readonly Pass[] = [
  { keyOf: each("delay sync"), bisects: true, partsMax: 8 },
  { keyOf: each("call"), bisects: true },
  { keyOf: ({ node }) => node, bisects: false },
  { keyOf: typeOf, bisects: false },
  { keyOf: each("timer"), bisects: true, partsMax: 32 },
  { keyOf: ({ serial }) => serial, bisects: true },
];

/** The groups of a pass, the latest first: once an effect is gone, its cause can go in the same pass. */
const groupsOf = (steps: readonly Step[], { keyOf, partsMax = steps.length }: Pass): readonly (readonly Step[])[] => {
  const byKey = new Map<string | number, Step[]>();
  for (const step of steps) {
    const key = keyOf(step);
    if (key === undefined) continue;
    if (!byKey.has(key)) byKey.set(key, []);
    byKey.get(key)!.push(step);
  }
  const groups = [...byKey.values()].reverse();
  const size = Math.max(1, Math.ceil(groups.length / Math.max(1, partsMax)));
  return Array.from({ length: Math.ceil(groups.length / size) }, (_, at) =>
    groups.slice(at * size, (at + 1) * size).flat(),
  );
};

/** Takes removed calls out of their scripts. Otherwise a client's later steps would make them. */
const omissionsOf = (removed: readonly Step[], kept: readonly Step[]): readonly Edit[] =>
  removed.flatMap(({ id, like, serial }) =>
    like?.kind === "call" && kept.some((step) => step.kind === "call" && step.id === id && step.serial > serial)
      ? [{ name: "omit-call", which: id, count: like.origin, value: 1 }]
      : [],
  );

/** The steps up to each node's last event in the counterexample. */
const stepsInSlice = ({ steps, counterexample: { result, slice } }: Shrunk): readonly Step[] => {
  const lastMs = new Map<NodeId | undefined, number>();
  for (const { id, node, kind, at } of result.trace!.events) if (slice.has(id) && kind !== "drop") lastMs.set(node, at);
  return steps.filter(({ node, atUs }) => atUs / microseconds <= (lastMs.get(node) ?? 0));
};

const isReplacedBySchedule = (edit: Edit): boolean =>
  isHarshEdit(edit) || edit.name.endsWith("never") || isScheduleEdit(edit);

/** One run writes the steps down, one follows them, and one replays the result. */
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
    for (let before = Number.POSITIVE_INFINITY; this.#best.steps.length < before && !this.#isExhausted; ) {
      before = this.#best.steps.length;
      for (const pass of passes) this.#apply(pass);
    }
    // The candidates matched by likeness, so only a replay by numbers proves the result.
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
