import type { ReadWriteInput } from "../consistency/reads-from.ts";
import type { Operation } from "../history.ts";

/**
 * Builds a history from `[process, operation]` steps, where `x=1` writes and `x:1` reads. The steps run one after
 * another, unless a third element gives the times of invocation and response.
 */
export const readsAndWrites = (
  ...steps: readonly (readonly [process: number, what: string, times?: readonly [number, number]])[]
): Operation<ReadWriteInput, number>[] =>
  steps.map(([process, what, given], at) => {
    const [invokedAt, returnedAt] = given ?? [10 * at, 10 * at + 5];
    const [, key, kind, value] = /^(\w)([=:])(\d+)$/.exec(what) as unknown as string[];
    const times = { process, invokedAt, returnedAt };
    if (kind === "=") return { ...times, input: { kind: "put", key: key!, value: Number(value) } };
    return { ...times, input: { kind: "get", key: key! }, output: Number(value) };
  });
