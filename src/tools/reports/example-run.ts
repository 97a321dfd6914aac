import type { NodeId, Trace } from "../../model/index.ts";
import { type AnyProperty, property } from "../checkers/index.ts";
import { type Counterexample, type Prepared, runOnce, type ShrinkBudget, shrink } from "../simulator/index.ts";

/** A short run in which a protocol does what it is for. */
export interface ExampleRun {
  readonly trace: Trace;
  /** The events that led to its results. */
  readonly slice: ReadonlySet<number>;
}

const id = "example";

/**
 * The total number of events that the search may simulate. That many take a fraction of a second. Unlike a time limit,
 * a count gives the same example on every machine.
 */
const eventsMax = 50_000;

/** Runs of more events take too long to shorten. */
const eventsOfRunMax = 1_500;

/** Longer runs explain little. */
const eventsShownMax = 26;

interface Seen {
  readonly requested: Set<NodeId>;
  /** For each process, the events of its results so far. */
  readonly results: Map<NodeId, readonly number[]>;
}

/** Whether the results so far are what an example should show. `node` is the process with the latest result. */
type Goal = (seen: Seen, node: NodeId) => boolean;

/** Whether an indication reports a failure instead of a result. */
const isFailure = (name: string): boolean => /^(?:failed|gaveUp|restored)$/.test(name);

/**
 * A property which claims that a goal is never reached. A counterexample to it is a run that reaches the goal, so
 * shrinking the counterexample yields a short example.
 */
const neverReaches = (goal: Goal): AnyProperty =>
  property<Seen>({
    id,
    kind: "safety",
    text: "No run leads to a result.",
    init: () => ({ requested: new Set(), results: new Map() }),
    on(seen, { kind, node, name, event }, report) {
      if (kind === "request") seen.requested.add(node);
      if (kind !== "indication" || isFailure(name)) return;
      seen.results.set(node, [...(seen.results.get(node) ?? []), event]);
      if (goal(seen, node)) report.violated("there is a result", ...[...seen.results.values()].flat());
    },
  });

/** The seeds of the runs that are tried as starting points for shrinking. */
const seeds: readonly number[] = [1, 2, 3, 4, 5];

interface Survey {
  /** The highest number of processes that get a result in one run. */
  readonly resultsMax: number;
  /** How many runs `eventsMax` allows. */
  readonly runsMax: number;
}

const surveyOf = (prepared: Prepared): Survey | undefined => {
  let events = 0;
  let resultsMax = 0;
  for (const seed of seeds) {
    const { trace } = runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true });
    const results = trace!.events.filter(({ kind, name = "" }) => kind === "answer" && !isFailure(name));
    resultsMax = Math.max(resultsMax, new Set(results.map(({ node }) => node)).size);
    events += trace!.events.length;
    if (events > eventsOfRunMax * seeds.length) return undefined;
  }
  return resultsMax === 0 ? undefined : { resultsMax, runsMax: Math.floor((eventsMax * seeds.length) / events) };
};

const shortestTo = (prepared: Prepared, goal: Goal, budget: ShrinkBudget): Counterexample | undefined => {
  const claimed: Prepared = { ...prepared, setup: { ...prepared.setup, properties: [neverReaches(goal)] } };
  const starts = seeds.flatMap((seed) => shrink(claimed, { kind: "seed", seed, edits: [] }, id, { runsMax: 1 }) ?? []);
  const [start] = starts.toSorted((a, b) => a.events - b.events);
  return start && shrink(claimed, start.source, id, budget);
};

const eventsOf = ({ result, slice }: Counterexample): Trace["events"] =>
  result.trace!.events.filter((event) => slice.has(event.id));

const hasOneRequest = (run: Counterexample): boolean => eventsOf(run).filter(({ kind }) => kind === "call").length <= 1;

const hasMessages = (run: Counterexample): boolean =>
  eventsOf(run).some(({ kind, node, peer }) => kind === "deliver" && node !== peer);

/**
 * Finds a short run that shows the protocol at work. It tries these goals in order:
 * - One request leads to a result, such as a decision, at every process.
 * - A process gets the result of its own request.
 * - A process gets a result of another process's request.
 * - If there are no requests, a process gets a second result, such as a new leader.
 * - A process gets any result.
 *
 * Undefined if there are no results, or no short run was found before the search expired.
 */
export const exampleRun = (prepared: Prepared, expired: () => boolean): ExampleRun | undefined => {
  const survey = surveyOf(prepared);
  if (survey === undefined) return undefined;
  const goals: readonly (readonly [Goal, (run: Counterexample) => boolean])[] = [
    [({ results }) => results.size === survey.resultsMax, (run) => hasOneRequest(run) && hasMessages(run)],
    [({ requested }, node) => requested.has(node), hasMessages],
    [({ requested }, node) => requested.size > 0 && !requested.has(node), hasMessages],
    [({ requested, results }, node) => requested.size === 0 && results.get(node)!.length > 1, () => true],
    [() => true, () => true],
  ];
  let { runsMax } = survey;
  for (const [goal, isTelling] of goals) {
    // Each goal gets half of the remaining runs, which leaves some for the later goals.
    const run = shortestTo(prepared, goal, { runsMax: Math.ceil(runsMax / 2), expired });
    if (expired()) return undefined;
    if (run !== undefined && run.events <= eventsShownMax && isTelling(run))
      return { trace: run.result.trace!, slice: run.slice };
    runsMax -= run?.runs ?? 0;
  }
  return undefined;
};
