import { clone, type DiskImage, type NodeId, type TraceEvent } from "../model/index.ts";
import { type AfterStep, type Prepared, type RunResult, type SavedStep, UsageError } from "../simulate/index.ts";
import { runSteps } from "../simulate/replay/scripted-run.ts";
import type { Snapshot } from "./lesson.ts";
import { effectsOf, type MoveEffect } from "./move-effects.ts";
import { type Move, stepsOf } from "./moves.ts";

/** The run of some moves. */
export interface ScriptedRun {
  readonly result: RunResult;
  readonly snapshot: Snapshot;
  /** One for each move. */
  readonly effects: readonly MoveEffect[];
}

interface Contents {
  readonly states: ReadonlyMap<string, unknown>;
  readonly disk: DiskImage;
}

/** Inputs are a millisecond apart, and a write takes less than this. */
const syncMs = 0.9;

const syncOf = (step: SavedStep): readonly SavedStep[] =>
  "process" in step ? [{ ms: step.ms + syncMs, step: "sync", process: step.process }] : [];

const snapshotOf = (
  events: readonly TraceEvent[],
  atFault: Snapshot["atFault"],
  contents: ReadonlyMap<NodeId, Contents>,
): Snapshot => {
  const diskOf = (node: NodeId, module: string) => contents.get(node)?.disk.get(module);
  return {
    events,
    atFault,
    state: (node, module) => contents.get(node)?.states.get(module) as never,
    record: (node, module, name) => diskOf(node, module)?.records.get(name) as never,
    entries: (node, module, name) => (diskOf(node, module)?.logs.get(name)?.entries ?? []) as never,
  };
};

/** Runs moves from the start. Throws `UsageError` if one of them is not possible. */
export const runMoves = (prepared: Prepared, moves: readonly Move[], property: string): ScriptedRun => {
  const inputs = moves.flatMap(stepsOf).map((step, at) => ({ ...step, ms: at + 1 }));
  const boots = prepared.setup.processes.map(({ name }): SavedStep => ({ ms: syncMs, step: "sync", process: name }));
  // A process that wrote nothing has nothing to sync, so impossible steps are skipped. A skipped input is an error.
  const steps = [...boots, ...inputs.flatMap((step) => [step, ...syncOf(step)])];
  const contents = new Map<NodeId, Contents>();
  const afterStep: AfterStep = (_event, node, process) => {
    const { states } = process.volatile() as { readonly states: readonly [string, unknown][] };
    contents.set(node, { states: new Map(clone(states)), disk: process.disk });
  };
  const options = { trace: true, stopAtViolation: false, afterStep };
  const { result, taken } = runSteps(prepared, { steps, decisions: [] }, true, options);
  const skipped = inputs.find((step) => !taken.includes(step));
  if (skipped !== undefined) {
    const { ms: _ms, ...input } = skipped;
    throw new UsageError(`the move ${JSON.stringify(input)} is not possible: no such message or timer is pending`);
  }
  const { events } = result.trace!;
  const names = prepared.setup.processes.map(({ name }) => name);
  const atFault = new Set(result.violations.find((one) => one.property === property)?.events);
  return { result, snapshot: snapshotOf(events, atFault, contents), effects: effectsOf(moves, events, names) };
};
