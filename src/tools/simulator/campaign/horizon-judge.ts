import { type Decision, edited, recording, seeded, type Trace } from "../../../model/index.ts";
import { livenessTimeoutMsDefault } from "../engine/liveness.ts";
import { type RunOptions, runInputOf } from "../engine/run.ts";
import type { RunSource } from "../engine/run-input.ts";
import { runUntil, Simulation } from "../engine/simulation.ts";
import type { Prepared } from "../scenario/prepare.ts";
import { type Attempt, attempt, counterexampleOf } from "./shrink-attempt.ts";

/*
 * A long run that violates a liveness property consists mostly of its tail, in which heartbeats repeat until the
 * liveness timeout. The tail makes every candidate expensive, and its length says nothing about how simple the run is.
 * So candidates end at a horizon soon after the last call or fault, and only the result of a pass runs in full.
 */

/** The first horizon is this share of the liveness timeout after the last call or fault. */
const marginShare = 1 / 8;
/** The margin grows by this factor whenever it has let a run pass that was only slow. */
const marginFactor = 3;

const lastActivityMs = ({ events }: Trace): number =>
  events.findLast(({ kind }) => ["call", "answer", "crash", "recover", "fault", "pause"].includes(kind))?.at ?? 0;

/** Judges the candidates of a long run that violates a liveness property. */
export class HorizonJudge {
  readonly #prepared: Prepared;
  readonly #property: string;
  readonly #options: RunOptions;
  #marginMs: number;
  /** The simplest run so far whose obligation was still pending at the liveness timeout. */
  #confirmed: Attempt;

  constructor(prepared: Prepared, first: Attempt, options: RunOptions) {
    this.#prepared = prepared;
    this.#property = first.counterexample.violation.property;
    this.#options = options;
    this.#marginMs = (prepared.setup.patienceMs ?? livenessTimeoutMsDefault) * marginShare;
    this.#confirmed = first;
  }

  get confirmed(): Attempt {
    return this.#confirmed;
  }

  /** Runs a candidate up to the horizon. Returns undefined unless the property has a pending obligation there. */
  attempt(source: RunSource): Attempt | undefined {
    const { result } = this.#confirmed.counterexample;
    const horizonMs = lastActivityMs(result.trace!) + this.#marginMs;
    if (source.kind !== "seed" || horizonMs >= result.durationMs) return this.#inFull(source);
    const decisions: Decision[] = [];
    const choices = recording(edited(seeded(source.seed), source.edits), decisions);
    const options = { ...this.#options, stopAtViolation: this.#property, trace: true };
    const cut = runUntil(new Simulation(runInputOf(this.#prepared, source, choices, options)), horizonMs);
    const counterexample = counterexampleOf(this.#prepared, source, this.#property, cut);
    return counterexample && { counterexample, decisions };
  }

  /** Runs an accepted candidate in full. If it was only slow, returns the run that was confirmed before it. */
  confirm(candidate: Attempt): Attempt {
    if (candidate === this.#confirmed) return candidate;
    const full = this.#inFull(candidate.counterexample.source);
    if (full === undefined) this.#marginMs *= marginFactor;
    else this.#confirmed = full;
    return this.#confirmed;
  }

  #inFull(source: RunSource): Attempt | undefined {
    return attempt(this.#prepared, source, this.#property, this.#options, "broken");
  }
}
