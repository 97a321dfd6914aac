import type { Choices } from "../../model/index.ts";
import type { RunInput } from "../engine/run-input.ts";
import { drawSwarmVariant } from "../engine/swarm.ts";
import { microseconds } from "../engine/virtual-time.ts";
import type { FaultKind } from "../faults/fault.ts";
import { faultKinds } from "../faults/fault-plan.ts";
import type { Setup } from "../scenario/scenario.ts";
import { UsageError } from "../scenario/usage-error.ts";
import { PinnedAgenda } from "./pinned-agenda.ts";
import type { PinnedSchedule } from "./pinned-schedule.ts";

/** These faults are steps, or they only make steps late. */
const replacedFaults: readonly FaultKind[] = ["crash", "clock-step", "partition", "pause", "slow", "slow-disk"];
const durations: ReadonlySet<string> = new Set(["delay", "gst", "bound", "timer", "sync"]);
const mishaps: ReadonlySet<string> = new Set(["loss", "duplicate", "severed", "lost with its sender"]);

const isReplaced = (name: string, which: number): boolean =>
  name === "swarm"
    ? replacedFaults.includes(faultKinds[which]!)
    : mishaps.has(name) || name.startsWith("loss of packet");

/** Makes every input due as early as possible, so that its step decides when it happens. */
const withoutTimingDraws = (choices: Choices): Choices => ({
  below: (name, which, count, alternatives) =>
    durations.has(name) ? 0 : choices.below(name, which, count, alternatives),
  chance: (name, which, count, probability) =>
    !isReplaced(name, which) && choices.chance(name, which, count, probability),
  forced: (name, which, count) => choices.forced(name, which, count),
});

/** A pinned run draws its variant of the setup once, here, so that `swarm` cannot override what is pinned. */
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
  // The faults that `swarm` planned were written down like the random ones.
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
