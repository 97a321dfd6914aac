import type { AnyBound, TraceEvent } from "../../../../../model/index.ts";
import { property } from "../../../../../tools/checkers/index.ts";
import type { Fault } from "../../../../../tools/simulator/index.ts";
import { pilotRun } from "../../../exercise-timing.setup.ts";
import { partition } from "../../../timed-example.setup.ts";

/** The usual time until an election with the timeouts that the task suggests. The exercise's times assume it. */
const suggestedElectionMs = 240;
const scaleMin = 0.25;
const pilotSeeds = [1, 2, 3, 4, 5, 6, 7];
/** Several of the longest election timeouts that the task allows. */
const pilotMs = 30_000;
/** Enough for a new leader's first heartbeat. */
const reignMs = 25;

/** The first `elected` indication after `afterMs`. */
const electionAfter = (
  afterMs: number,
  plan: readonly Fault[],
  ...run: readonly [protocol: AnyBound, servers: number, seed: number]
): TraceEvent | undefined => {
  const endsRun = property<object>({
    id: "NoElection",
    kind: "safety",
    text: "Ends the run at the election.",
    init: () => ({}),
    on(_s, { kind, name, at, event }, report) {
      if (kind === "indication" && name === "elected" && at > afterMs) report.violated("elected", event);
    },
  });
  const events = pilotRun(...run, { plan, properties: [endsRun], windowMs: pilotMs });
  return events.find(({ kind, name, at }) => kind === "answer" && name === "elected" && at > afterMs);
};

/** The time until the first leader is elected, and from then until the next one if the first is cut off. */
const timeElections = (protocol: AnyBound, servers: number, seed: number) => {
  const first = electionAfter(0, [], protocol, servers, seed);
  if (first === undefined) return [];
  const cutAt = Math.ceil(first.at + reignMs);
  const others = Array.from({ length: servers }, (_, node) => node).filter((node) => node !== first.node);
  const next = electionAfter(
    cutAt,
    [partition([first.node!], others, cutAt, cutAt + pilotMs)],
    protocol,
    servers,
    seed,
  );
  return next === undefined ? [] : [{ startMs: first.at, failoverMs: next.at - first.at }];
};

const scaleOf = (timesMs: readonly number[]): number => {
  const medianMs = timesMs.toSorted((a, b) => a - b)[timesMs.length >> 1] ?? suggestedElectionMs;
  const scale = medianMs / suggestedElectionMs;
  // The measurement is a small sample of random timeouts.
  return scale > 0.75 && scale < 1.2 ? 1 : Math.max(scaleMin, scale);
};

/**
 * The candidates for a hand-in's time scale: that of a failover, that of the first election if it is slower, and the
 * task's own.
 */
export const timeScalesOf = (protocol: AnyBound, servers: number): readonly [number, ...number[]] => {
  const samples = pilotSeeds.flatMap((seed) => timeElections(protocol, servers, seed));
  const failover = scaleOf(samples.map(({ failoverMs }) => failoverMs));
  const start = scaleOf(samples.map(({ startMs }) => startMs));
  return [failover, failover, Math.max(failover, start), 1];
};

/**
 * How long a schedule should wait for the first election, given the result of `timeScalesOf`. It is 0 unless the first
 * timeout is much longer than the later ones, so that no single scale fits both.
 */
export const startDelayMsOf = ([failover, , start = failover]: readonly [number, ...number[]]): number =>
  start > 1.5 * failover ? 1.5 * start * suggestedElectionMs : 0;
