import { dialNames, dialsOf, dialsOfRun } from "../scenario/settings.ts";
import { drawFrom } from "../scenario/workload.ts";
import type { RunInput } from "./run-input.ts";

const userSettings = ({ parameters }: RunInput): { readonly [name: string]: unknown } =>
  Object.fromEntries(dialNames.flatMap((name) => (name in parameters ? [[name, parameters[name]]] : [])));

/**
 * Swarm testing: draws this run's variant of the setup (`Setup.swarm`) and of the simulator settings (`knobs`).
 * Settings that the user set override those from `swarm`. An exhaustive run keeps its input unchanged.
 */
export const drawSwarmVariant = (input: RunInput): RunInput => {
  const { setup, choices, schedule } = input;
  if (schedule !== "timed") return input;
  const drawn = setup.swarm?.(drawFrom(choices, "swarm"));
  if (drawn === undefined) return { ...input, dials: dialsOfRun(input.dials, choices) };
  const dials = dialsOf(input.dials as never, drawn.dials, userSettings(input));
  return {
    ...input,
    setup: { ...setup, ...drawn, faults: { ...setup.faults, ...drawn.faults } },
    dials: dialsOfRun(dials, choices),
  };
};
