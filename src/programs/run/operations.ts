// A specification takes `undefined` for an output that nobody has seen. So some slips of a test would pass any check.
import type { System } from "../system.ts";

type Specification = NonNullable<System["linearizable"]>;

/** Why a specification can't check a call with this input; undefined if it can. */
export const inputFault = (specification: Specification, input: unknown): string | undefined => {
  const fault = `this is no operation of the ${specification.name}: compare its fields with those of the specification`;
  try {
    const initial = specification.init();
    const isLost = specification.apply !== undefined && specification.apply(initial, input).state === undefined;
    return isLost && initial !== undefined ? fault : undefined;
  } catch {
    return fault;
  }
};

/** Whether an operation has a result that the specification would check. */
export const needsOutput = (specification: Specification, input: unknown): boolean =>
  specification.readOnly?.(input, undefined) === true ||
  specification.apply?.(specification.init(), input).output !== undefined;
