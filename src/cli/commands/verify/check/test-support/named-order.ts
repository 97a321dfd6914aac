/*
 * Decides whether the order and the states that an explanation names exist in a history. It searches all orders, and
 * shares only the specification with the checkers.
 */

import { describe } from "../../../../../model/plain/plain.ts";
import { illegal, type Operation, type Specification } from "../../../../../tools/checkers/index.ts";

type AnyOperation = Operation<unknown, unknown>;

/** An operation, and the text of the state that it is said to leave. */
export interface NamedStep {
  readonly operation: AnyOperation;
  readonly state: string;
}

export interface NamedOrder {
  readonly steps: readonly NamedStep[];
  /** The operations that a legal order must contain beside the steps. */
  readonly required: readonly AnyOperation[];
  readonly precedes: (first: AnyOperation, second: AnyOperation) => boolean;
}

const wholeText = (state: unknown): string => describe(state, Number.POSITIVE_INFINITY);
const sortedSets = (text: string): string =>
  text.replace(/Set\{([^{}…]*)\}/g, (_all, members: string) => members.split(", ").sort().join());

/** Whether a text describes a state. `…` stands for any text. */
export const describes = (text: string, state: unknown): boolean => {
  const whole = wholeText(state);
  if (!text.includes("…")) return sortedSets(text) === sortedSets(whole);
  const parts = text.split("…").map((part) => RegExp.escape(part));
  return new RegExp(`^${parts.join(".*")}$`, "s").test(whole);
};

/** Whether a legal order of the history, from its initial state, passes through all steps in turn. */
export const hasNamedOrder = (
  history: readonly AnyOperation[],
  { init, step }: Specification<unknown, unknown, unknown>,
  { steps, required, precedes }: NamedOrder,
): boolean => {
  const failed = new Set<string>();
  const named = new Set(steps.map(({ operation }) => operation));
  const isRequired = new Set(required);
  // Calls without an answer are tried last, because few of them are needed.
  const all = [...history.keys()].sort((a, b) => Number(!history[a]!.returnEvent) - Number(!history[b]!.returnEvent));
  const search = (state: unknown, left: readonly number[], passed: number): boolean => {
    if (passed === steps.length && !left.some((at) => isRequired.has(history[at]!))) return true;
    const place = `${left} ${wholeText(state)}`;
    if (failed.has(place)) return false;
    failed.add(place);
    return left.some((at) => {
      const operation = history[at]!;
      const next = named.has(operation) ? steps[passed]! : undefined;
      if (next !== undefined && next.operation !== operation) return false;
      if (left.some((other) => other !== at && precedes(history[other]!, operation))) return false;
      const after = step(state, operation.input, operation.returnEvent === undefined ? undefined : operation.output);
      if (after === illegal || (next !== undefined && !describes(next.state, after))) return false;
      const rest = left.filter((other) => other !== at);
      return search(after, rest, next === undefined ? passed : passed + 1);
    });
  };
  return search(init(), all, 0);
};
