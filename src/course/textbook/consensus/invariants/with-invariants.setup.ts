import type { SystemModel } from "../../../../model/index.ts";
import type { AnyProperty } from "../../../../tools/checkers/index.ts";
import type { Setup } from "../../../../tools/simulator/index.ts";

/** Adds a protocol's invariants. They trust what messages say, so they don't apply where messages can be forged. */
export const withInvariants = (invariants: readonly AnyProperty[], model: SystemModel, setup: Setup): Setup =>
  model.nodes === "byzantine" || model.network === "arbitrary"
    ? setup
    : { ...setup, properties: [...setup.properties, ...invariants] };
