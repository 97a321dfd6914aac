import type { Choices } from "../../../model/index.ts";
import type { RunInput } from "../engine/run-input.ts";
import { drawSwarmVariant } from "../engine/swarm.ts";
import { microseconds } from "../engine/virtual-time.ts";
import type { FaultKind } from "../faults/fault.ts";
import { faultKinds } from "../faults/fault-plan.ts";
import type { Setup } from "../scenario/scenario.ts";
import { UsageError } from "../scenario/usage-error.ts";
import { PinnedAgenda } from "./pinned-agenda.ts";
import type { PinnedSchedule } from "./pinned-schedule.ts";

/**
 * The kinds of fault that a pinned run does not draw. Crashes and clock steps are explicit steps of the schedule. The
 * other kinds only delay inputs, which the times of the steps already reflect.
 */
const replacedFaults: readonly FaultKind[] = ["crash", "clock-step", "partition", "pause", "slow", "slow-disk"];
const durations: ReadonlySet<string> = new Set(["delay", "gst", "bound", "timer", "sync"]);
const mishaps: ReadonlySet<string> = new Set(["loss", "duplicate", "severed", "lost with its sender"]);

const isReplaced = (name: string, which: number): boolean =>
  name === "swarm"
    ? replacedFaults.includes(faultKinds[which]!)
    : mishaps.has(name) || name.startsWith("loss of packet");

/**
 * Wraps `choices` so that all random delays take their minimum, and the replaced faults never occur. Each input is then
 * due as early as possible, so its step alone decides when it happens.
 */
const withoutTimingDraws = (choices: Choices): Choices => ({
  below: (name, which, count, alternatives) =>
    durations.has(name) ? 0 : choices.below(name, which, count, alternatives),
  chance: (name, which, count, probability) =>
    !isReplaced(name, which) && choices.chance(name, which, count, probability),
  forced: (name, which, count) => choices.forced(name, which, count),
});

/**
 * The setup of a pinned run. `pinnedInput` has already drawn the swarm variant, so `swarm` is removed here. Drawing it
 * again would override the pinned settings.
 */
const pinnedSetup = ({ swarm: _drawn, workload, ...setup }: Setup, windowUs: number): Setup => ({
  ...setup,
  windowMs: windowUs / microseconds,
  patienceMs: Number.POSITIVE_INFINITY,
  workload: (draw) => workload({ ...draw, pause: () => 0 }),
});

/**
 * The input of a run that follows a schedule. Its seed still decides the workload, coin flips and lies. Throws
 * UsageError if a step names a process that the run does not have.
 */
export const pinnedInput = (
  given: RunInput,
  { windowUs, steps }: PinnedSchedule,
): RunInput & { readonly agenda: PinnedAgenda } => {
  const input = drawSwarmVariant(given);
  if (steps.some(({ node }) => node >= input.setup.processes.length))
    throw new UsageError(
      "this run has steps of more processes than the scenario has; search again with these settings",
    );
  // Faults that `swarm` added to the plan were recorded as steps, like the random faults, so remove them from the plan.
  const plan = input.setup.plan?.filter(
    (fault) => given.setup.plan?.includes(fault) || !replacedFaults.includes(fault.kind),
  );
  return {
    ...input,
    setup: pinnedSetup({ ...input.setup, ...(plan && { plan }) }, windowUs),
    choices: withoutTimingDraws(input.choices),
    agenda: new PinnedAgenda(steps, input),
  };
};
