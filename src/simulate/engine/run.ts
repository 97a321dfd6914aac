import { type Choices, type Edit, edited, following, seeded } from "../../model/index.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { HashCover } from "./recorder.ts";
import type { RunInput, RunResult } from "./run-input.ts";
import type { Laws } from "./simulated-node.ts";
import { Simulation } from "./simulation.ts";

/** Where a run's choices come from: a seed with edits, or the digits of an exhaustive enumeration. */
export type RunSource =
  | { readonly kind: "seed"; readonly seed: number; readonly edits: readonly Edit[] }
  | {
      readonly kind: "path";
      readonly path: readonly number[];
      readonly crashesMax: number;
      readonly lossesMax: number;
    };

/** How one run is looked at. */
export interface RunOptions {
  readonly trace?: boolean;
  /** With a trace: state changes and state hashes. */
  readonly details?: boolean;
  readonly cover?: HashCover;
  readonly laws?: Laws;
  readonly stopAtViolation?: boolean | string;
  readonly eventsMax?: number;
  /** What comes next, where neither delays nor an enumeration say it. */
  readonly agenda?: RunInput["agenda"];
  /** Version of the code, for the trace. */
  readonly code?: string;
  /** What is done about a property that is pending when the liveness timeout is over; waited for when absent. */
  readonly whenOwed?: RunInput["whenOwed"];
  /** Told once, when nothing that is drawn from then on belongs to the run. */
  readonly atPatience?: RunInput["atPatience"];
  /** Called after each step of a process. */
  readonly afterStep?: RunInput["afterStep"];
}

/**
 * Messages are values. The simulator does not copy them, as a wire does, so it freezes them: a protocol that changes what
 * it sent, wrote or indicated throws at the faulty line.
 */
const lawsDefault: Laws = { rebuild: false, freeze: true };

/** Events that one run may process before it is given up: the budget that no protocol can outrun. */
export const eventsMaxDefault = 200_000;

/** Runs a prepared scenario once with the given choices. */
export const runWith = (
  prepared: Prepared,
  source: RunSource,
  choices: Choices,
  options: RunOptions = {},
): RunResult => {
  const { scenario, setup, model, parameters, dials } = prepared;
  return new Simulation({
    scenario: scenario.id,
    setup,
    model,
    parameters,
    dials,
    choices,
    schedule: source.kind === "seed" ? "timed" : "ordered",
    agenda: options.agenda,
    trace: options.trace ?? false,
    details: options.details ?? false,
    cover: options.cover ?? "full",
    laws: options.laws ?? lawsDefault,
    stopAtViolation: options.stopAtViolation ?? true,
    eventsMax: options.eventsMax ?? eventsMaxDefault,
    seed: source.kind === "seed" ? source.seed : 0,
    code: options.code ?? "unknown",
    whenOwed: options.whenOwed,
    atPatience: options.atPatience,
    afterStep: options.afterStep,
    ...(source.kind === "path" ? { crashesMax: source.crashesMax, lossesMax: source.lossesMax } : {}),
  }).run();
};

/** Runs a prepared scenario once. */
export const runOnce = (prepared: Prepared, source: RunSource, options: RunOptions = {}): RunResult =>
  runWith(
    prepared,
    source,
    source.kind === "seed" ? edited(seeded(source.seed), source.edits) : following(source.path),
    options,
  );
