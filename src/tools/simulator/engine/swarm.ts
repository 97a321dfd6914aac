import { windowMsDefault } from "../faults/fault-plan.ts";
import type { Setup } from "../scenario/scenario.ts";
import { dialNames, dialsOf, dialsOfRun } from "../scenario/settings.ts";
import { UsageError } from "../scenario/usage-error.ts";
import { setupErrors } from "../scenario/validate-setup.ts";
import { drawFrom } from "../scenario/workload.ts";
import type { RunInput } from "./run-input.ts";

const userSettings = ({ parameters }: RunInput): { readonly [name: string]: unknown } =>
  Object.fromEntries(dialNames.flatMap((name) => (name in parameters ? [[name, parameters[name]]] : [])));

/**
 * Sets the length of the fault window. The user's `windowMs` takes precedence. Otherwise, if the user set `gstMs`, the
 * window is extended to that time, because a shorter window would cut short the period before GST.
 */
const withWindow = (input: RunInput): RunInput => {
  const { setup, dials, model, parameters } = input;
  const { windowMs = 0 } = dials;
  if (windowMs > 0) return { ...input, setup: { ...setup, windowMs } };
  if (model.timing !== "eventually-synchronous" || !("gstMs" in parameters)) return input;
  return { ...input, setup: { ...setup, windowMs: Math.max(setup.windowMs ?? windowMsDefault, dials.gstMs) } };
};

const variantOf = (setup: Setup, drawn: ReturnType<NonNullable<Setup["swarm"]>>): Setup => {
  const variant = { ...setup, ...drawn, faults: { ...setup.faults, ...drawn.faults } };
  if (drawn.plan === undefined) return variant;
  const errors = setupErrors(variant);
  if (errors.length > 0) throw new UsageError(`the plan that swarm drew is not valid: ${errors.join("; ")}`);
  return { ...variant, plan: [...(setup.plan ?? []), ...drawn.plan] };
};

/**
 * Swarm testing: draws this run's variant of the setup (`Setup.swarm`) and of the simulator settings (`knobs`).
 * Settings that the user set override those from `swarm`. An exhaustive run keeps its input unchanged.
 */
export const drawSwarmVariant = (input: RunInput): RunInput => {
  const { setup, choices, schedule } = input;
  if (schedule !== "timed") return input;
  const drawn = setup.swarm?.(drawFrom(choices, "swarm"));
  if (drawn === undefined) return withWindow({ ...input, dials: dialsOfRun(input.dials, choices) });
  // Take `windowMs` from the dials. `userSettings` could return a scenario parameter that happens to have the same
  // name.
  const dials = dialsOf(input.dials as never, drawn.dials, userSettings(input), { windowMs: input.dials.windowMs });
  return withWindow({
    ...input,
    setup: variantOf(setup, drawn),
    dials: dialsOfRun(dials, choices),
  });
};
