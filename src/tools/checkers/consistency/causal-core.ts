/*
 * A sequentially consistent history is causally consistent. If values are written once, the causal check can drop a
 * write together with its reads. So it finds a few operations where the search for an order must keep every write.
 * It also takes polynomial time, where that search may never end.
 */

import { type History, HistoryError, type Operation } from "../history.ts";
import type { RegisterView } from "../specifications/register-view.ts";
import { type CausalLimits, checkCausalConsistency } from "./causal-consistency.ts";
import type { ReadWriteHistory, ReadWriteInput } from "./reads-from.ts";

/** Operations that violate causal memory, whatever the others did. */
export interface CausalCore<Input, Output> {
  readonly operations: History<Input, Output>;
  readonly minimal: boolean;
  readonly sentence: string;
}

/** Whether the causal check, which looks at the input, understands an operation as the specification does. */
const isReadOrWrite = <Input, Output>(
  register: RegisterView<Input, Output>,
  { input, output, returnedAt }: Operation<Input, Output>,
): boolean => {
  const plain = input as ReadWriteInput | null;
  const access = register.access(input, returnedAt === undefined ? undefined : output);
  if (register.keyOf?.(input) !== plain?.key) return false;
  if (plain?.kind === "write" || plain?.kind === "put") return access?.kind === "write" && access.value === plain.value;
  if (plain?.kind !== "read" && plain?.kind !== "get") return false;
  return access?.kind === "read" ? access.value === output : access?.kind === "nothing" && output === undefined;
};

/** Undefined unless the history has only reads and writes of unique values, and violates causal memory. */
export const causalCoreOf = <Input, Output>(
  history: History<Input, Output>,
  register: RegisterView<Input, Output> | undefined,
  limits: CausalLimits,
): CausalCore<Input, Output> | undefined => {
  if (register === undefined || !history.every((operation) => isReadOrWrite(register, operation))) return undefined;
  try {
    const result = checkCausalConsistency(history as ReadWriteHistory, { ...limits, initial: register.initial });
    return result.verdict === "violated" ? (result.culprit as CausalCore<Input, Output>) : undefined;
  } catch (thrown) {
    // A value is written twice.
    if (thrown instanceof HistoryError) return undefined;
    throw thrown;
  }
};
