import { warnOfUnknownOptions } from "../../../model/arguments/unknown-options.ts";
import type { SystemModel } from "../../../model/index.ts";
import { networkModels, nodeModels, timingModels } from "../../../model/index.ts";
import { misspeltField } from "../../../model/text/typo.ts";
import type { Parameters } from "../../checkers/index.ts";
import { templateError } from "../../trace/index.ts";
import { livenessTimeoutMsDefault } from "../engine/liveness.ts";
import { withTraitorDefaults } from "../faults/traitors/traitor-defaults.ts";
import {
  belongsInScenario,
  belongsInSetup,
  modelFields,
  propertyFields,
  scenarioFields,
  setupFields,
} from "./known-fields.ts";
import type { AnyScenario, ParameterDefinition, Scenario, Setup } from "./scenario.ts";
import { type Dials, dialDefinitions, dialsOf } from "./settings.ts";
import { UsageError } from "./usage-error.ts";
import { setupErrors } from "./validate-setup.ts";

/** A scenario with its parameters and model resolved, ready to run. */
export interface Prepared {
  readonly scenario: Scenario;
  readonly model: SystemModel;
  /** The scenario's parameters, plus the simulator settings that the user set. */
  readonly parameters: Parameters;
  readonly dials: Dials;
  readonly setup: Setup;
  /** Id of the mutant whose rules are applied, if any. */
  readonly mutant?: string | undefined;
}

const knownOfProperty = Object.fromEntries(Object.keys(propertyFields).map((name) => [name, true]));

type NumericDefinition = Extract<ParameterDefinition, { readonly min: number }>;

const checkNumber = (name: string, definition: NumericDefinition, value: unknown): number => {
  const number = typeof value === "string" && value.trim() !== "" ? Number(value) : value;
  if (typeof number !== "number" || !Number.isFinite(number))
    throw new UsageError(`parameter ${name} must be a number, not "${String(value)}"`);
  if (definition.type === "integer" && !Number.isSafeInteger(number))
    throw new UsageError(`parameter ${name} must be an integer, not ${number}`);
  if (number < definition.min || number > definition.max)
    throw new UsageError(`parameter ${name} must be from ${definition.min} to ${definition.max}, not ${number}`);
  return number;
};

/** Validates a parameter value, converting it from text if necessary. Throws UsageError. */
export const parseParameter = (
  name: string,
  definition: ParameterDefinition,
  value: unknown,
): number | string | boolean => {
  if (definition.type === "integer" || definition.type === "number")
    return checkNumber(name, definition as NumericDefinition, value);
  if (definition.type === "boolean") {
    if (value === true || value === "true") return true;
    if (value === false || value === "false") return false;
    throw new UsageError(`parameter ${name} must be true or false, not "${String(value)}"`);
  }
  const { options } = definition as Extract<ParameterDefinition, { readonly options: readonly string[] }>;
  if (typeof value === "string" && options.includes(value)) return value;
  throw new UsageError(`parameter ${name} must be one of ${options.join(", ")}, not "${String(value)}"`);
};

const checkModel = (model: SystemModel): void => {
  const dials: readonly (readonly [string, readonly string[], string])[] = [
    ["network", networkModels, model.network],
    ["nodes", nodeModels, model.nodes],
    ["timing", timingModels, model.timing],
  ];
  for (const [dial, options, value] of dials) {
    if (!options.includes(value)) throw new UsageError(`${dial} must be one of ${options.join(", ")}, not "${value}"`);
  }
};

const checkLabels = ({ id, labels = {} }: Scenario): void => {
  if (typeof labels !== "object" || labels === null || Array.isArray(labels))
    throw new UsageError(`scenario ${id}: labels must be an object, such as { prepare: "prepare({ballot})" }`);
  for (const [name, template] of Object.entries(labels)) {
    const error = templateError(template);
    if (error !== undefined) throw new UsageError(`scenario ${id}: the label "${name}" ${error}`);
  }
};

/**
 * If the user raises the message delays, scales the liveness timeout in proportion. It scales the timeout of `usual`,
 * which is the setup without the user's settings. This avoids scaling twice if the scenario already derives its timeout
 * from those settings.
 */
const withTimeForDelays = (setup: Setup, usual: Setup, { delayMsMax }: Dials): Setup => {
  const slowdown = Math.ceil(delayMsMax / (dialsOf(usual.dials).delayMsMax || dialDefinitions.delayMsMax.default));
  if (slowdown <= 1) return setup;
  const timeoutMsOf = ({ patienceMs = livenessTimeoutMsDefault }: Setup): number => patienceMs;
  return { ...setup, patienceMs: Math.max(timeoutMsOf(setup), timeoutMsOf(usual) * slowdown) };
};

/**
 * Resolves a scenario's parameters, model and simulator settings. The user's values override the scenario's, which
 * override the defaults. Throws UsageError if a value or the resulting setup is invalid.
 */
export const prepare = (
  scenario: AnyScenario,
  set: { readonly [name: string]: unknown } = {},
  change: Partial<SystemModel> = {},
  options: { readonly rules?: object; readonly mutant?: string } = {},
): Prepared => {
  const definition = scenario as unknown as Scenario;
  const { rules = {}, mutant } = options;
  const typo = misspeltField(definition, scenarioFields);
  if (typo !== undefined) throw new UsageError(`scenario ${definition.id} ${typo}`);
  warnOfUnknownOptions("scenario", definition, scenarioFields, "", belongsInSetup);
  warnOfUnknownOptions("prepare", change, modelFields, "model.");
  warnOfUnknownOptions("prepare", options, { rules: true, mutant: true });
  const model: SystemModel = { ...definition.model, ...change };
  checkModel(model);
  checkLabels(definition);
  const values: { [name: string]: number | string | boolean } = {};
  for (const [name, { default: value }] of Object.entries(definition.parameters)) values[name] = value;
  const dialsSet: { [name: string]: number | string } = {};
  for (const [name, value] of Object.entries(set)) {
    const own = Object.hasOwn(definition.parameters, name) ? definition.parameters[name] : undefined;
    const dial = Object.hasOwn(dialDefinitions, name) ? dialDefinitions[name as keyof Dials] : undefined;
    if (own !== undefined) values[name] = parseParameter(name, own, value);
    else if (dial !== undefined) dialsSet[name] = parseParameter(name, dial, value) as number | string;
    else {
      const all = [...Object.keys(definition.parameters), ...Object.keys(dialDefinitions)];
      throw new UsageError(`scenario ${definition.id} has no parameter "${name}"; it has ${all.join(", ")}`);
    }
  }
  const setup = definition.setup(values as never, model, rules, dialsSet);
  const [error] = setupErrors(setup);
  if (error !== undefined) throw new UsageError(`scenario ${definition.id}: ${error}`);
  warnOfUnknownOptions("setup", setup, setupFields, "", belongsInScenario);
  for (const one of setup.properties) warnOfUnknownOptions(`property ${one.id}`, one, knownOfProperty);
  const dials = dialsOf(setup.dials, dialsSet);
  if (dials.delayMsMin > dials.delayMsMax)
    throw new UsageError(`delayMsMin (${dials.delayMsMin}) is above delayMsMax (${dials.delayMsMax})`);
  const timed =
    "delayMsMax" in dialsSet
      ? withTimeForDelays(setup, definition.setup(values as never, model, rules, {}), dials)
      : setup;
  return {
    scenario: definition,
    model,
    parameters: { ...values, ...dialsSet },
    dials,
    setup: withTraitorDefaults(timed, model, definition.model),
    mutant,
  };
};
