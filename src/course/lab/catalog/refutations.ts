// The stored runs of the violations that theory expects.

import type { SystemModel } from "../../../model/index.ts";
import type { StoredRun } from "../../../tools/reports/cell.ts";
import { type AnyScenario, type Prepared, prepare, runOnce, searchedSource } from "../../../tools/simulator/index.ts";
import { scenarios } from "../index.ts";
import { modelsAround } from "./claimed-models.ts";
// Written by `npm run renew`.
import seeds from "./refutations.json" with { type: "json" };
import { expectationOf } from "./theory.ts";
import type { WantedRun } from "./theory-exceptions.ts";

/** A cell of the matrix in which theory expects a violation, so a violating run must be stored for it. */
export interface Refutation extends WantedRun {
  readonly key: string;
  readonly prepared: Prepared;
  /** The seed from which a search derives the run. Undefined until `npm run renew` has found such a seed. */
  readonly seed: number | undefined;
}

export const storedSeeds: { readonly [key: string]: number } = seeds;

const refutationOf = (scenario: AnyScenario, model: SystemModel): Refutation | undefined => {
  const { run } = expectationOf(scenario, model);
  if (run === undefined) return undefined;
  const key = `${scenario.id} ${model.network} ${model.nodes} ${model.timing}`;
  return { ...run, key, prepared: prepare(scenario, run.set, model), seed: storedSeeds[key] };
};

/** The stored run of a cell of the lab with default settings, if it has one. */
export const storedRunOf = (scenario: AnyScenario, model: SystemModel): StoredRun | undefined => {
  const { seed, set = {}, violates } = refutationOf(scenario, model) ?? {};
  return seed === undefined ? undefined : { seed, set, ...(violates !== undefined && { violates }) };
};

export const refutations = (): readonly Refutation[] =>
  scenarios.flatMap((scenario) =>
    modelsAround(scenario, false).flatMap((model) => refutationOf(scenario, model) ?? []),
  );

/**
 * Runs a seed, and returns the property `violates` if the run violates it. If `violates` is not set, returns the first
 * violated property.
 */
export const violatedAt = ({ prepared, violates }: Refutation, seed: number): string | undefined => {
  const options = {
    cover: "outside",
    laws: { rebuild: false, freeze: false },
    stopAtViolation: violates ?? true,
  } as const;
  const { violations } = runOnce(prepared, searchedSource(seed), options);
  return violations.find(({ property }) => property === (violates ?? property))?.property;
};
