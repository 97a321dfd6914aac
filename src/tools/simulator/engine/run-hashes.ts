import { describe, equal, type Trace, type TraceEvent } from "../../../model/index.ts";
import { prepare } from "../scenario/prepare.ts";
import type { AnyScenario, Scenario } from "../scenario/scenario.ts";
import { runOnce } from "./run.ts";

/** The hash of one run, with its scenario and seed. */
export interface RunHash {
  readonly scenario: string;
  readonly seed: number;
  readonly hash: number;
}

/** Event budget of each compared run. */
const eventsMax = 3_000;

/**
 * Hashes one run per scenario and seed, covering all events, payloads and state changes. The hashes must be the same in
 * every process, every version of Node and every browser.
 */
export const runHashes = (scenarios: readonly AnyScenario[], seeds: readonly number[]): readonly RunHash[] =>
  scenarios.flatMap((scenario) => {
    const prepared = prepare(scenario);
    const { id } = scenario as unknown as Scenario;
    return seeds.map((seed) => ({
      scenario: id,
      seed,
      hash: runOnce(prepared, { kind: "seed", seed, edits: [] }, { cover: "full", eventsMax }).hash,
    }));
  });

/** The trace of a run that `runHashes` hashed, for finding where two runs diverge. */
export const traceOf = (scenario: AnyScenario, seed: number): Trace =>
  runOnce(prepare(scenario), { kind: "seed", seed, edits: [] }, { cover: "full", eventsMax, trace: true }).trace!;

const show = (event: TraceEvent | undefined): string =>
  event === undefined
    ? "nothing"
    : `${event.kind} at ${event.at} ms${event.node === undefined ? "" : ` on process ${event.node}`}, ${describe([event.path, event.name, event.data], 200)}`;

/** Describes the first event in which two traces differ. Returns null if their events are equal. */
export const firstDifference = (one: Trace, other: Trace): string | null => {
  const count = Math.max(one.events.length, other.events.length);
  for (let at = 0; at < count; at++) {
    const a = one.events[at];
    const b = other.events[at];
    if (!equal(a, b)) return `event ${at}: here ${show(a)}; there ${show(b)}`;
  }
  return null;
};
