import { describe } from "../../../model/plain/plain.ts";
import { isSet } from "../../../model/plain/realm.ts";
import type { Operation } from "../history.ts";
import { type Change, changesOf, isUpdate } from "../order-excerpt.ts";
import type { Specification } from "../specifications/specification.ts";
import { excerptOf } from "../value-excerpt.ts";
import type { SourcedOperation } from "./object-history.ts";
import type { ToldCulprit, ToldOperation } from "./recorded-verdict.ts";

/** How many of the updates before a counterexample are listed. */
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

/** Whether an update of the same key returned before the first of the `shown` operations was called. */
export const skipsUpdates = (
  specification: Specification<unknown, unknown, unknown>,
  history: readonly SourcedOperation[],
  shown: readonly SourcedOperation[],
): boolean => {
  const first = shown[0]!;
  const key = specification.keyOf?.(first.input);
  return history.some(
    (one) =>
      (one.record.returnEvent ?? Number.POSITIVE_INFINITY) < first.record.invokeEvent &&
      specification.keyOf?.(one.input) === key &&
      isUpdate(specification, one),
  );
};

/** The states in which a counterexample may start, and how the `earlier` operations lead to one of them. */
export const startOf = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  {
    before,
    earlier = [],
    isSum,
  }: {
    readonly before: readonly State[];
    readonly earlier?: readonly Operation<Input, Output>[];
    readonly isSum?: true;
  },
  report: (operation: Operation<Input, Output>) => ToldOperation,
  plain: (state: State) => unknown = (state) => state,
): Pick<ToldCulprit, "before" | "origin"> => {
  const shown = (state: State): unknown => inOrder(plain(state));
  let latest: readonly Change<State, Input, Output>[] = [];
  for (const change of changesOf(specification, earlier)) latest = [...latest, change].slice(-listedMax);
  const last = latest.map((change) => ({
    operation: report(change.operation),
    state: excerptOf(shown(change.after), shown(change.before)),
  }));
  return {
    before: before.map((one) => describe(shown(one), stateLengthMax)),
    ...(earlier.length === 0 ? {} : { origin: { count: earlier.length, last, ...(isSum && { isSum }) } }),
  };
};
