import { hashPlain, type Trace, toHex } from "../../model/index.ts";
import { listed } from "../../model/text/lists.ts";
import { grouped } from "../../model/text/numbers.ts";
import type { Verdict } from "../checkers/index.ts";
import { type Fairness, followSchedule, keepUndecided, type UndecidedRun } from "../explorer/index.ts";
import { type Prepared, replayString } from "../simulator/index.ts";
import { withViolation } from "../trace/index.ts";
import type { Drawing, DrawnViolation } from "./draw-violation.ts";
import { drawViolation } from "./draw-violation.ts";
import { observeExplored } from "./explain/observe-run.ts";

/** The maximum number of rows in a diagram. It leaves room for the first few steps and for the part that repeats. */
const rowsMax = 72;
/** The number of runs with other coin tosses, if the protocol is randomized. */
const seeds = 10;

/** The result of letting an adversary order a scenario's events, in addition to the random runs. */
export interface AdversaryReport {
  /** Whether the adversary keeps the processes undecided forever. */
  readonly wins: boolean;
  readonly text: string;
  readonly diagram: string;
  readonly replay: string;
  /** The hash of all events of the run, as a replay prints it. */
  readonly hash: string;
}

/** An adversary's report, together with the trace of its run. */
export interface AdversaryFinding {
  readonly report: AdversaryReport;
  readonly trace: Trace;
}

/** `ballot, promised and refused are 3 higher, attempts and round are 1 higher` */
const raisedText = ({ raised }: Fairness): string => {
  const amounts = [...new Set(raised.map(({ by }) => by))];
  return amounts
    .map((by) => {
      const names = raised.filter((each) => each.by === by).map(({ name }) => name);
      return `${listed(names)} ${names.length === 1 ? "is" : "are"} ${grouped(by)} higher`;
    })
    .join(", ");
};

const stepsText = ({ steps }: Fairness, names: readonly string[]): string =>
  listed(steps.flatMap((count, node) => (count === 0 ? [] : [`${names[node]} takes ${count}`])));

/** Explains why the run never reaches a decision, and why it is fair. */
const foreverText = (
  fairness: Fairness,
  { steps, loopFrom, crashed }: UndecidedRun,
  names: readonly string[],
): string => {
  const faults = crashed.length === 0 ? "no process crashes" : `only ${listed(crashed)} crashes`;
  const length = steps.length - loopFrom!;
  if (length === 0) return `No process ever decides: ${faults}, every message has arrived, and nothing more happens.`;
  const raised = fairness.raised.length === 0 ? "" : `${raisedText(fairness)}, and `;
  return (
    `An adversary orders the events so that no process ever decides: the last ${length} steps repeat forever. After each repetition ${raised}all else is the same ` +
    `(compared ${fairness.repetitions} times). The run is fair: ${faults}. Of the ${length} steps, ${stepsText(fairness, names)}. ` +
    `Every message arrives, and nothing is pending for more than ${fairness.waitMax} steps.`
  );
};

const decidedText = ({ steps, decisions, crashed }: UndecidedRun, names: readonly string[]): string => {
  const deciders = names.filter((_, node) => decisions[node] !== null);
  const value = decisions.find((each) => each !== null) ?? "nothing";
  const crash = crashed.length === 0 ? "" : ` ${listed(crashed)} crashes.`;
  return `${listed(deciders)} decide ${value} within ${steps.length} steps.${crash}`;
};

const namesOf = ({ setup }: Prepared): readonly string[] => setup.processes.map(({ name }) => name);

const findingOf = (
  prepared: Prepared,
  found: UndecidedRun,
  text: string,
  { drawing, code }: { readonly drawing: Drawing; readonly code: string },
): AdversaryFinding => {
  const { fairness, run, steps, loopFrom } = found;
  const { scenario, model, parameters, setup } = prepared;
  const wins = fairness !== null;
  const { violates: property } = setup.adversary!;
  const replay = replayString({
    scenario: scenario.id,
    code,
    model,
    parameters,
    source: { kind: "seed", seed: 0, edits: [] },
    ...(wins ? { property } : {}),
    schedule: { steps, loopFrom },
  });
  const diagram = drawViolation({ ...observeExplored(prepared, run), clause: "", events: [] }, drawing, rowsMax);
  const violation = { property, kind: "liveness", clause: text, events: run.faulty, loop: run.loop } as const;
  return {
    report: { wins, text, diagram, replay, hash: toHex(hashPlain(0, run.trace.events)) },
    trace: wins ? withViolation(run.trace, violation) : run.trace,
  };
};

/** Describes how the adversary fared with other coin tosses; empty if the protocol is not randomized. */
const otherCoins = (prepared: Prepared, beat: () => void): string => {
  const lengths: number[] = [];
  for (let seed = 2; seed <= seeds + 1; seed++) {
    const { fairness, steps } = keepUndecided(prepared, { seed, beat });
    if (fairness !== null) return ` With other coins (seed ${seed}) no process decides.`;
    lengths.push(steps.length);
  }
  return ` With other coins, in ${seeds} more runs, they decide within ${Math.min(...lengths)} to ${Math.max(...lengths)} steps.`;
};

/** Lets an adversary order the events of a scenario, and reports the result. */
export const searchAdversary = (
  prepared: Prepared,
  options: { readonly drawing: Drawing; readonly code: string; readonly beat: () => void },
): AdversaryFinding => {
  const { code, beat } = options;
  const found = keepUndecided(prepared, { code, beat });
  const names = namesOf(prepared);
  if (found.fairness !== null) return findingOf(prepared, found, foreverText(found.fairness, found, names), options);
  const { boundedAfter = Number.POSITIVE_INFINITY } = prepared.setup.adversary!;
  const { bivalentFor, draws } = found;
  const why = draws
    ? "then the coins decide"
    : bivalentFor >= boundedAfter
      ? "then delays are bounded: every message arrives before a timeout"
      : "then it finds no schedule that does";
  const start = `The adversary loses. It keeps two decisions possible for ${bivalentFor} steps; ${why}.`;
  const coins = draws ? otherCoins(prepared, beat) : "";
  return findingOf(prepared, found, `${start} ${decidedText(found, names)}${coins}`, options);
};

/** Replays the schedule of an adversary. */
export const replayAdversary = (
  prepared: Prepared,
  schedule: { readonly steps: readonly number[]; readonly loopFrom: number | null },
  options: { readonly drawing: Drawing; readonly code: string },
): AdversaryFinding => {
  const found = followSchedule(prepared, schedule, options.code);
  const names = namesOf(prepared);
  const text = found.fairness === null ? decidedText(found, names) : foreverText(found.fairness, found, names);
  return findingOf(prepared, found, text, options);
};

/**
 * If the adversary has won, marks the property that it attacks as violated, with its schedule as the counterexample.
 */
export const withAdversary = (
  verdicts: readonly Verdict[],
  adversary: AdversaryReport | undefined,
  violates: string,
): readonly Verdict[] =>
  verdicts.map((verdict) => {
    if (adversary?.wins !== true || verdict.property !== violates || verdict.verdict === "violated") return verdict;
    const { text, replay } = adversary;
    const { notTried: _notTried, adversaryIn: _adversaryIn, ...judged } = verdict;
    const { runs = 0 } = verdict.strength;
    const strength = { by: "counterexample", schedule: "adversary", runs } as const;
    return { ...judged, verdict: "violated", strength, clause: text, replay };
  });

/** The schedule as a violation to draw. */
export const violationBy = ({ text, diagram, replay, hash }: AdversaryReport, violates: string): DrawnViolation => ({
  property: violates,
  clause: text,
  diagram,
  replay,
  hash,
});
