import { findScenario } from "../../src/course/lab/index.ts";
import type { SystemModel } from "../../src/model/index.ts";
import { type Counterexample, prepare, runCampaign } from "../../src/tools/simulator/index.ts";
import { untilFound } from "../conformance/until-found.ts";
import { searchThatMustHold } from "./must-hold.ts";

/** Overrides for a scenario. */
export interface Change {
  readonly parameters?: { readonly [name: string]: number | string | boolean };
  readonly model?: Partial<SystemModel>;
  readonly rules?: object;
}

const prepared = (id: string, { parameters = {}, model = {}, rules = {} }: Change) => {
  const scenario = findScenario(id);
  if (scenario === undefined) throw new Error(`no scenario ${id}`);
  return prepare(scenario, parameters, model, { rules });
};

/** Searches for a violation of `property` and returns the shrunk run. Throws if there is none. */
export const findCounterexample = (id: string, property: string, change: Change = {}, runs = 2_000): Counterexample => {
  const { counterexamples } = runCampaign(prepared(id, change), {
    ...untilFound(property),
    runs,
    cover: "outside",
    shrinkRunsMax: 2_000,
    shrinkExpired: () => false,
  });
  const found = counterexamples.get(property);
  if (found === undefined) throw new Error(`${runs} runs of ${id} do not violate ${property}`);
  return found;
};

/** Returns the ids of the properties that the runs violate, and of those that they never check. */
export const runsOf = (
  id: string,
  runs: number,
  change: Change = {},
): { readonly violated: readonly string[]; readonly unexercised: readonly string[] } => {
  const { verdicts } = searchThatMustHold(prepared(id, change), { runs, cover: "outside" });
  return {
    violated: verdicts.filter(({ verdict }) => verdict === "violated").map(({ property }) => property),
    unexercised: verdicts.filter(({ exercised }) => exercised === 0).map(({ property }) => property),
  };
};

export type { Counterexample };
