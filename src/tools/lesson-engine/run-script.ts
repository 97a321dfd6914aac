import type { Edit } from "../../model/index.ts";
import type { Prepared, SavedStep, Snapshot } from "../simulator/index.ts";
import { type FollowedSteps, runSteps } from "../simulator/replay/scripted-run.ts";
import { SnapshotTaker } from "../simulator/replay/snapshot-taker.ts";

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

/** Runs a script from the start. It skips steps that are not possible. */
export const runScript = (prepared: Prepared, script: Script): ScriptedRun => {
  const taker = new SnapshotTaker();
  const run = runSteps(prepared, script, true, { trace: true, stopAtViolation: false, afterStep: taker.afterStep });
  const { trace, violations } = run.result;
  const snapshot = taker.snapshot(
    prepared.setup.processes.map(({ name }) => name),
    trace!.events,
    violations.flatMap(({ events }) => events),
    Math.floor(script.steps.at(-1)?.ms ?? 0),
  );
  // The simulator's agenda still has the timers that were set before a crash. They would have no effect, so leave them
  // out.
  const crashOf = (node: number) => trace!.events.findLast((one) => one.kind === "crash" && one.node === node);
  const pending = run
    .pending()
    .filter(({ item }) => item.kind !== "timer" || item.box.event > (crashOf(item.node)?.id ?? -1));
  return { ...run, script, pending, snapshot };
};
