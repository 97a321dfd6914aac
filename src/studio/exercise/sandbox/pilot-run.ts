/* A playground must know some things that only a run can show, such as the names of a hand-in's timers. */
import { type EventId, equal, seeded, type TraceEvent } from "../../../model/index.ts";
import { thrownId } from "../../../tools/checkers/properties/thrown-id.ts";
import { inputOfPast, type Past } from "../../../tools/lesson-engine/playground/past.ts";
import { controlsOf, Simulation } from "../../../tools/simulator/engine/simulation.ts";
import {
  type AfterStep,
  microseconds,
  type Prepared,
  runOnce,
  type Script,
  UsageError,
} from "../../../tools/simulator/index.ts";
import { timersOf } from "../../../tools/simulator/replay/snapshot-taker.ts";
import { drawFrom } from "../../../tools/simulator/scenario/workload.ts";
import type { RunStep } from "../../engine/worker-messages.ts";

const pilotEventsMax = 2_000;

export interface Pilot {
  /** A module declares its timers only as types. */
  readonly timers: readonly string[];
  /** The paths of the instances of modules. Those of a family exist only in a run. */
  readonly paths: readonly string[];
  /** The calls that the student can make. */
  readonly scripts: readonly Script[];
  readonly past?: Past;
}

const noting =
  (timers: Set<string>, paths: Set<string>): AfterStep =>
  (_event, node, process) => {
    for (const { name } of timersOf(node, process, [])) timers.add(name);
    for (const { path } of process.instances) paths.add(path);
  };

export const freshPilot = (prepared: Prepared): Pilot => {
  const timers = new Set<string>();
  const paths = new Set<string>();
  const options = { eventsMax: pilotEventsMax, afterStep: noting(timers, paths) };
  runOnce(prepared, { kind: "seed", seed: 1, edits: [] }, options);
  return { timers: [...timers], paths: [...paths], scripts: prepared.setup.workload(drawFrom(seeded(1))) };
};

/** The calls of a script after the last one that was made. A shrunk run leaves out calls in between. */
const restOf = (script: Script, past: readonly TraceEvent[]): Script => {
  let { calls } = script;
  for (const { kind, node, name, data } of past) {
    if (kind !== "call" || node !== script.node) continue;
    calls = calls.slice(calls.findIndex(({ request, args }) => request === name && equal(args, data)) + 1);
  }
  return { ...script, calls };
};

const arrivalsIn = (events: readonly TraceEvent[]): Past["arrivals"] => {
  const arrivals = new Map<EventId, number[]>();
  for (const { kind, cause, at } of events)
    if (kind === "deliver") arrivals.getOrInsert(cause!, []).push(Math.round(at * microseconds));
  return arrivals;
};

/** Repeats a run to a little beyond one of its steps. No run goes on after a step that throws, so that step is left out. */
export const pilotAfter = (prepared: Prepared, { request, event }: RunStep): Pilot => {
  const fresh = freshPilot(prepared);
  const timers = new Set(fresh.timers);
  const paths = new Set(fresh.paths);
  const note = noting(timers, paths);
  const run = { prepared, source: { kind: "seed", seed: request.seed, edits: request.edits } } as const;
  let lastStep = 0;
  const afterStep: AfterStep = (step, node, process) => {
    lastStep = step;
    note(step, node, process);
  };
  const simulation = new Simulation(
    inputOfPast(run, {
      trace: true,
      cover: "outside",
      stopAtViolation: request.violates ?? true,
      whenOwed: () => "open",
      eventsMax: event + pilotEventsMax,
      afterStep,
    }),
  );
  const { trace, violations } = simulation.run();
  const { events } = trace!;
  const hasThrown = violations.some(({ property }) => property === thrownId);
  if (hasThrown && events[lastStep]?.kind === "boot" && events[lastStep]!.at === 0)
    throw new UsageError("a process fails as soon as it starts, so the run can't go on. Repair that first.");
  const lastEvent = Math.floor(hasThrown ? Math.min(event, lastStep - 1) : event);
  const { setup, choices } = controlsOf(simulation).world.input;
  const before = events.slice(0, lastEvent + 1);
  return {
    timers: [...timers],
    paths: [...paths],
    scripts: setup.workload(drawFrom(choices)).map((script) => restOf(script, before)),
    past: { ...run, lastEvent, arrivals: arrivalsIn(events.slice(lastEvent + 1)) },
  };
};
