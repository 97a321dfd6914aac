import { describe } from "../../../model/plain/plain.ts";
import { isSet } from "../../../model/plain/realm.ts";
import type { Operation } from "../history.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import type { ToldCulprit, ToldOperation } from "./recorded-verdict.ts";

/** How many of the operations before a counterexample are listed. */
const listedMax = 4;
/** A reader needs the whole start state to check a counterexample, so only a huge one is cut. */
const stateLengthMax = 10_000;

/** Two orders of the same additions lead to the same set, which must then have the same text. */
const inOrder = (state: unknown): unknown => {
  if (!isSet(state)) return state;
  const members = [...state];
  const numbers = members.filter((member) => typeof member === "number").sort((one, other) => one - other);
  return new Set([...numbers, ...members.filter((member) => typeof member !== "number").sort()]);
};

/** The states in which a counterexample may start, and how the `earlier` operations lead to one of them. */
export const startOf = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  {
    before,
    earlier = [],
  }: { readonly before: readonly State[]; readonly earlier?: readonly Operation<Input, Output>[] },
  report: (operation: Operation<Input, Output>) => ToldOperation,
  plain: (state: State) => unknown = (state) => state,
): Pick<ToldCulprit, "before" | "origin"> => {
  const textOf = (state: State, lengthMax?: number): string => describe(inOrder(plain(state)), lengthMax);
  const last = [];
  let state = specification.init();
  for (const [at, operation] of earlier.entries()) {
    const { input, output, returnedAt } = operation;
    const next = specification.step(state, input, returnedAt === undefined ? undefined : output);
    if (next === illegal) throw new Error("the operations before a counterexample are not in a legal order");
    state = next;
    if (at >= earlier.length - listedMax) last.push({ operation: report(operation), state: textOf(state) });
  }
  return {
    before: before.map((one) => textOf(one, stateLengthMax)),
    ...(earlier.length === 0 ? {} : { origin: { count: earlier.length, last } }),
  };
};
