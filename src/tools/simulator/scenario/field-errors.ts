import { warnOfUnknownOptions } from "../../../model/arguments/unknown-options.ts";
import { modulesOf } from "../../../model/index.ts";
import { misspeltField } from "../../../model/text/typo.ts";
import { callFields, goalFields, moduleFields, processFields, scriptFields, setupFields } from "./known-fields.ts";
import { asyncError } from "./property-shape.ts";
import type { Script, Setup } from "./scenario.ts";

/** Programs may keep custom fields on their objects. So only a typo is an error, and any other field gets a warning. */
const fieldErrors = (what: string, given: object, known: object): readonly string[] => {
  const typo = misspeltField(given, known);
  if (typo === undefined) warnOfUnknownOptions(what, given, known);
  return typo === undefined ? [] : [`${what} ${typo}`];
};

/** Finds misspelt fields in a setup of the right shape. Returns one message per error. */
export const setupFieldErrors = (setup: Setup): readonly string[] => {
  const { processes, goals = [], bounds = {} } = setup;
  const stacks = [...new Set(processes.map(({ stack }) => stack))];
  const modules = new Set(stacks.flatMap((stack) => modulesOf(stack).map(({ module }) => module)));
  return [
    // The warnings on the setup cover its bounds.
    ...[misspeltField(bounds, setupFields.bounds as object) ?? []].flat().map((typo) => `\`bounds\` ${typo}`),
    ...processes.flatMap((process) => fieldErrors("a process", process, processFields)),
    ...[...modules].flatMap((module) => fieldErrors(`the module ${module.name}`, module, moduleFields)),
    ...goals.flatMap((goal) => fieldErrors(`the goal ${goal.id}`, goal, goalFields)),
    ...goals.flatMap(({ id, reached }) =>
      [asyncError({ reached }) ?? []].flat().map((error) => `the goal ${id} ${error}`),
    ),
  ];
};

/** Finds misspelt fields in a client's script. Returns one message per error. */
export const scriptFieldErrors = (script: Script): readonly string[] => [
  ...fieldErrors("a client of its workload", script, scriptFields),
  ...script.calls.flatMap((call) => fieldErrors("a call of its workload", call, callFields)),
];
