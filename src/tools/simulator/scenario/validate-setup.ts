import type { NodeId } from "../../../model/index.ts";
import type { Fault, FaultBudget } from "../faults/fault.ts";
import { allBehaviours, allPartitionForms, faultKinds } from "../faults/fault-plan.ts";
import { setupFieldErrors } from "./field-errors.ts";
import type { ParameterDefinition, Setup } from "./scenario.ts";
import { dialDefinitions } from "./settings.ts";
import { shapeErrors } from "./setup-shape.ts";
import { vocabularyErrors } from "./vocabulary-errors.ts";

/** The fields of a fault budget, for detecting misspellings in files that were not type-checked. */
const budgetNames: { readonly [K in keyof Required<FaultBudget>]: true } = {
  crashes: true,
  downMsMax: true,
  candidates: true,
  partitions: true,
  forms: true,
  pauses: true,
  slowNodes: true,
  slowDisks: true,
  fullDisks: true,
  lastingFullDisks: true,
  badReads: true,
  damagedDisks: true,
  setBacks: true,
  setBackRequest: true,
  clockSteps: true,
  clockStepMsMax: true,
  clockDrifts: true,
  driftPartsPerMillionMax: true,
  leapSeconds: true,
  traitors: true,
  behaviours: true,
  restarts: true,
  outsider: true,
  traitorsSpeak: true,
  deafens: true,
  writes: true,
};

const unknownNames = (what: string, names: readonly string[], known: readonly string[]): readonly string[] =>
  names
    .filter((name) => !known.includes(name))
    .map((name) => `unknown ${what} "${name}"; expected one of ${known.join(", ")}`);

const settingErrors = (dials: Setup["dials"] = {}): readonly string[] => [
  ...unknownNames("simulator setting", Object.keys(dials), Object.keys(dialDefinitions)),
  ...Object.entries(dials).flatMap(([name, value]) => {
    const definition = (dialDefinitions as { readonly [name: string]: ParameterDefinition })[name];
    if (definition === undefined) return [];
    if ("options" in definition)
      return unknownNames(`value of the setting ${name}`, [String(value)], definition.options);
    if (!("min" in definition)) return [];
    const fits = typeof value === "number" && value >= definition.min && value <= definition.max;
    return fits
      ? []
      : [`the setting ${name} must be from ${definition.min} to ${definition.max}, not ${String(value)}`];
  }),
];

const budgetErrors = (budget: FaultBudget = {}): readonly string[] => [
  ...unknownNames("fault budget field", Object.keys(budget), Object.keys(budgetNames)),
  ...unknownNames("Byzantine behaviour", budget.behaviours ?? [], allBehaviours),
  ...unknownNames("partition form", budget.forms ?? [], allPartitionForms),
];

const nodesOf = (fault: Fault): readonly NodeId[] => {
  if (fault.kind === "partition") return [...fault.left, ...fault.right];
  return "node" in fault ? [fault.node] : [];
};

const planErrors = (plan: readonly Fault[] = []): readonly string[] => [
  ...unknownNames(
    "kind of fault",
    plan.map(({ kind }) => kind),
    faultKinds,
  ),
  ...plan
    .filter((fault) => !(fault.at >= 0) || ("until" in fault && !(fault.until > fault.at)))
    .map(({ kind }) => `a planned ${kind} must start at time 0 or later, and end after it starts`),
];

/** Validates a setup. Returns one message per error. */
export const setupErrors = (setup: Setup): readonly string[] => {
  const typeErrors = shapeErrors(setup);
  if (typeErrors.length > 0) return typeErrors;
  const { processes, properties, dials, faults, plan } = setup;
  const named = [...(faults?.candidates ?? []), ...(plan ?? []).flatMap(nodesOf)];
  const ids = properties.map(({ id }) => id);
  return [
    ...setupFieldErrors(setup),
    ...(processes.length === 0 ? ["it has no processes"] : []),
    ...processes
      .filter(({ startsAtMs = 0 }) => !(startsAtMs >= 0 && startsAtMs < Number.POSITIVE_INFINITY))
      .map(({ name }) => `process ${name} must start at time 0 or later`),
    ...processes
      .filter(({ startsAtMs = 0, leavesAtMs }) => leavesAtMs !== undefined && !(leavesAtMs > startsAtMs))
      .map(({ name }) => `process ${name} must leave after it starts`),
    ...processes.flatMap(({ name, knows = [] }) =>
      knows
        .filter((node) => processes[node] === undefined)
        .map((node) => `process ${name} knows process ${node}, but the highest id is ${processes.length - 1}`),
    ),
    ...settingErrors(dials),
    ...budgetErrors(faults),
    ...planErrors(plan),
    ...vocabularyErrors(setup),
    ...named
      .filter((node) => processes[node] === undefined)
      .map((node) => `a fault names process ${node}, but the highest id is ${processes.length - 1}`),
    ...ids
      .filter((id, at) => ids.indexOf(id) !== at)
      .map((id) => `two properties have the id ${id}; rename one with named()`),
  ];
};
