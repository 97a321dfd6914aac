import type { DiskImage, Edit, NodeId, TraceEvent } from "../model/index.ts";
import { type AfterStep, microseconds, type Prepared, type SavedStep, type Snapshot } from "../simulate/index.ts";
import { type FollowedSteps, namesOf, runSteps } from "../simulate/replay/scripted-run.ts";

/** The steps of the simulator that some moves stand for. */
export interface Script {
  readonly steps: readonly SavedStep[];
  readonly decisions: readonly Edit[];
}

/** The run of a script. */
export interface ScriptedRun extends Omit<FollowedSteps, "pending"> {
  readonly script: Script;
  /** What could happen next, oldest first. */
  readonly pending: ReturnType<FollowedSteps["pending"]>;
  readonly snapshot: Snapshot;
}

interface Contents {
  readonly states: ReadonlyMap<string, unknown>;
  readonly disk: DiskImage;
}

const lifeEvents: ReadonlySet<TraceEvent["kind"]> = new Set(["boot", "recover", "crash"]);

/** Runs a script from the start. It skips steps that are not possible. */
export const runScript = (prepared: Prepared, script: Script): ScriptedRun => {
  const contents = new Map<NodeId, Contents>();
  const afterStep: AfterStep = (_event, node, process) => {
    const { states } = process.volatile() as { readonly states: readonly [string, unknown][] };
    contents.set(node, { states: new Map(states), disk: process.disk });
  };
  const run = runSteps(prepared, script, true, { trace: true, stopAtViolation: false, afterStep });
  const { events } = run.result.trace!;
  const lives = new Map(events.flatMap((event) => (lifeEvents.has(event.kind) ? [[event.node, event]] : [])));
  const isUp = (node: NodeId): boolean => (lives.get(node)?.kind ?? "crash") !== "crash";
  const pending = run
    .pending()
    .filter(({ item }) => item.kind !== "timer" || (isUp(item.node) && item.box.event >= lives.get(item.node)!.id));
  const diskOf = (node: NodeId, module: string) => contents.get(node)?.disk.get(module);
  const snapshot: Snapshot = {
    names: namesOf(prepared).processes,
    nowMs: Math.floor(script.steps.at(-1)?.ms ?? 0),
    events,
    atFault: new Set(run.result.violations.flatMap((one) => one.events)),
    timers: pending.flatMap(({ item, step, timeUs }) => {
      if (item.kind !== "timer" || step.step !== "timer") return [];
      const setAtMs = events.findLast(({ id }) => id <= item.box.event)?.at ?? 0;
      return { node: item.node, name: step.timer, args: step.args, setAtMs, dueAtMs: timeUs / microseconds };
    }),
    isUp,
    state: (node, module) => contents.get(node)?.states.get(module) as never,
    record: (node, module, name) => diskOf(node, module)?.records.get(name) as never,
    entries: (node, module, name) => (diskOf(node, module)?.logs.get(name)?.entries ?? []) as never,
  };
  return { ...run, script, pending, snapshot };
};
