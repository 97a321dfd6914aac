import type { ParameterDefinition } from "../../../../tools/simulator/index.ts";

/** The values of a parameter: both ends of a range, or each choice. */
export const rangeOf = (definition: ParameterDefinition): readonly (number | string | boolean)[] => {
  if (definition.type === "boolean") return [false, true];
  if (definition.type === "choice")
    return (definition as Extract<ParameterDefinition, { readonly options: readonly string[] }>).options;
  const { min, max } = definition as Extract<ParameterDefinition, { readonly min: number }>;
  return [min, max];
};
