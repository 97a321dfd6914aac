import { contentsOf, isContainer, kindOf } from "../transactions/containers.ts";

/**
 * Whether plain data contains -0. A command that replicas execute fails if it or its answer does. Logs were written and
 * applied under that rule, and must replay under it.
 */
export const holdsNegativeZero = (value: unknown): boolean => {
  if (!isContainer(value)) return Object.is(value, -0);
  const kind = kindOf(value)!;
  return kind !== "bytes" && contentsOf(value, kind).some(holdsNegativeZero);
};
