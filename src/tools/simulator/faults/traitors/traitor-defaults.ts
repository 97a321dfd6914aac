import type { SystemModel } from "../../../../model/index.ts";
import type { Setup } from "../../scenario/scenario.ts";
import type { FaultBudget } from "../fault.ts";
import { behavioursDefault } from "../fault-plan.ts";

/**
 * Adds defaults to the fault budget of a run with Byzantine nodes. `claimed` is the model that the scenario declares.
 *
 * A scenario that claims a Byzantine model with `f` = 0 gets no traitor. A scenario that claims another model gets a
 * traitor under `--nodes byzantine` even if its `f` is 0. Its `f` counts crashes, and without a traitor the Byzantine
 * model would go untested.
 */
export const withTraitorDefaults = (setup: Setup, model: SystemModel, claimed: SystemModel): Setup => {
  if (model.nodes !== "byzantine") return setup;
  const defaults: FaultBudget = {
    ...(claimed.nodes === "byzantine" && setup.f === 0 ? { traitors: 0 } : {}),
    // Without a vocabulary, `arbitrary` can only repeat messages, which `fabricate` already does.
    behaviours: behavioursDefault.filter((behaviour) => behaviour !== "arbitrary" || setup.vocabulary !== undefined),
  };
  return { ...setup, faults: { ...defaults, ...setup.faults } };
};
