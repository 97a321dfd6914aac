import type { Mutant } from "../../../tools/simulator/index.ts";

/** Declares the known bugs of a scenario whose protocol selects a bug by name, as in `bug === "skips-phase-1"`. */
export const namedBugsOf =
  <Bug extends string>(scenario: string) =>
  (
    bug: Bug,
    change: string,
    violates: readonly string[],
    setting: Pick<Mutant, "model" | "parameters"> = {},
  ): Mutant => ({
    id: `${scenario.slice(scenario.indexOf("/") + 1)}/${bug}`,
    scenario,
    change,
    rules: { bug },
    violates,
    ...setting,
  });
