/*
 * Compares the operation that cannot be linearized, the misfit, with a legal order of the history before it. The result
 * only chooses what a counterexample shows and says. It never decides a verdict.
 */

import { equalContent } from "../content-equality.ts";
import { unlessOutOfTime } from "../deadline.ts";
import type { Operation } from "../history.ts";
import { changesOf, finalStateOf, isQueryIn, isUpdate, stepOf } from "../order-excerpt.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { itemsOfList, itemsOfString, needsAppend } from "./appended-items.ts";

/** The misfit is possible after `source`, or initially if there is none, but after none of the `later` updates. */
export interface StaleAnswer<Input, Output> {
  readonly kind: "stale";
  readonly source: Operation<Input, Output> | undefined;
  readonly later: readonly Operation<Input, Output>[];
  /** Whether the misfit leaves the state as it is. */
  readonly isQuery: boolean;
}

/** The misfit returns a string, a list or a set that does not show the effect of an update. */
export interface LostUpdate<Input, Output> {
  readonly kind: "lost";
  readonly update: Operation<Input, Output>;
  /** What the update added or, if `isRemoval`, removed. */
  readonly item: unknown;
  readonly isRemoval: boolean;
  /** Where the item is, or is missing, in the answer: an index into the string or the list. */
  readonly place: number;
  /**
   * The update itself, or a read that saw it. It returned before the misfit was called or, if there is a `successor`,
   * before that was called.
   */
  readonly witness: Operation<Input, Output>;
  /** A later update whose item the answer has, and that no other update could have added. */
  readonly successor?: Addition<Input, Output>;
}

/** An update that adds an item to a string, a list or a set. */
interface Addition<Input, Output> {
  readonly update: Operation<Input, Output>;
  readonly item: unknown;
}

export type MisfitCause<Input, Output> = StaleAnswer<Input, Output> | LostUpdate<Input, Output>;

/** A history up to the response of its misfit. */
export interface FailedPrefix<State, Input, Output> {
  readonly specification: Specification<State, Input, Output>;
  readonly misfit: Operation<Input, Output>;
  /** A legal order of all operations that returned before the misfit did, and of some pending ones. */
  readonly order: readonly Operation<Input, Output>[];
  /** The operations that were called before the misfit returned, in the order of their calls. */
  readonly called: readonly Operation<Input, Output>[];
  /** Whether `first` returned before `second` was called. */
  readonly precedes: (first: Operation<Input, Output>, second: Operation<Input, Output>) => boolean;
}

/** The number of updates that are examined as possibly lost. Each takes one pass over the history. */
const candidatesMax = 32;

const staleAnswer = <State, Input, Output>({
  specification,
  misfit,
  order,
}: FailedPrefix<State, Input, Output>): StaleAnswer<Input, Output> | undefined => {
  let stale: (StaleAnswer<Input, Output> & { readonly later: Operation<Input, Output>[] }) | undefined;
  const visit = (state: State, operation?: Operation<Input, Output>): void => {
    const after = stepOf(specification, state, misfit);
    const isQuery = after !== illegal && equalContent(after, state);
    // An unknown state accepts any answer, which does not mean that the object ever had it.
    const isPossible = isQuery || (after !== illegal && !isQueryIn(specification, state, misfit));
    if (!isPossible) stale?.later.push(operation!);
    else if (stale?.later.length !== 0) stale = { kind: "stale", source: operation, later: [], isQuery };
  };
  visit(specification.init());
  for (const { operation, after, isRevealing } of changesOf(specification, order)) {
    if (isRevealing) stale = undefined;
    visit(after, operation);
  }
  return stale?.later.length === 0 ? undefined : stale;
};

/** An update of the legal order whose effect the misfit's answer doesn't show. `at` is its index in that order. */
type Missed<Input, Output> = Omit<LostUpdate<Input, Output>, "kind" | "witness"> & { readonly at: number };

/** The ways in which the `missed` updates are known to come before the misfit, the most direct ones first. */
const withWitnesses = <State, Input, Output>(
  { misfit, order, called, precedes }: FailedPrefix<State, Input, Output>,
  missed: readonly Missed<Input, Output>[],
  isRead: (operation: Operation<Input, Output>) => boolean,
  successorOf: (update: Operation<Input, Output>) => Addition<Input, Output> | undefined,
): readonly LostUpdate<Input, Output>[] => {
  const lastRead = order.findLastIndex((one) => precedes(one, misfit) && isRead(one));
  const direct: LostUpdate<Input, Output>[] = [];
  const implied: LostUpdate<Input, Output>[] = [];
  for (const { at, ...fields } of missed) {
    const lost = { kind: "lost", ...fields, witness: fields.update } as const;
    const isDirect = precedes(lost.update, misfit);
    const successor = isDirect ? undefined : successorOf(lost.update);
    if (isDirect) direct.push(lost);
    if (successor !== undefined) implied.push({ ...lost, successor });
    // A read doesn't tell which of two equal updates it has seen.
    const hasTwin = called.some((one) => one !== lost.update && equalContent(one.input, lost.update.input));
    if (at < lastRead && !hasTwin) direct.push({ ...lost, witness: order[lastRead]! });
  }
  return [...direct, ...implied].slice(0, candidatesMax);
};

/** The index after `item` in an answer, or 0 if the answer lacks it. */
const placeAfter = (answer: string | readonly unknown[], item: unknown): number => {
  if (typeof answer !== "string") return 1 + answer.findIndex((one) => equalContent(one, item));
  const at = answer.indexOf(`${item}`);
  return at < 0 ? 0 : at + `${item}`.length;
};

const lostAppends = <State, Input, Output>(
  prefix: FailedPrefix<State, Input, Output>,
): readonly LostUpdate<Input, Output>[] => {
  const { specification, misfit, order, called, precedes } = prefix;
  const accessOf = ({ input, output, returnedAt }: Operation<Input, Output>) =>
    specification.register?.access(input, returnedAt === undefined ? undefined : output);
  const read = accessOf(misfit);
  const seen = read?.kind === "read" ? (read.value ?? "") : undefined;
  if (typeof seen !== "string" && !Array.isArray(seen)) return [];
  const { initial } = specification.register!;
  const accesses = called.map(accessOf);
  const contains = typeof seen === "string" ? itemsOfString(seen, initial, accesses) : itemsOfList(seen);
  const reset = order.findLastIndex((one) => isUpdate(specification, one) && accessOf(one)?.kind !== "append");
  const base = reset < 0 ? undefined : accessOf(order[reset]!);
  let previous = base !== undefined && "value" in base ? base.value : undefined;
  // An answer without the value that the appends extend is wrong for another reason.
  if (previous !== undefined && !`${seen}`.startsWith(`${previous}`)) return [];
  const missed: Missed<Input, Output>[] = [];
  for (let at = reset + 1; at < order.length && missed.length < candidatesMax; at++) {
    const update = order[at]!;
    const access = accessOf(update);
    if (access?.kind !== "append") continue;
    if (contains(access.item)) previous = access.item;
    else missed.push({ at, update, item: access.item, isRemoval: false, place: placeAfter(seen, previous) });
  }
  const successorOf = (update: Operation<Input, Output>): Addition<Input, Output> | undefined => {
    const next = accesses.findIndex(
      (access, at) => access?.kind === "append" && precedes(update, called[at]!) && contains(access.item),
    );
    const access = accesses[next];
    if (access?.kind !== "append" || !needsAppend(seen, initial, accesses, next)) return undefined;
    return { update: called[next]!, item: access.item };
  };
  return withWitnesses(prefix, missed, (one) => accessOf(one)?.kind === "read", successorOf);
};

const lostChangesOfSet = <State, Input, Output>(
  prefix: FailedPrefix<State, Input, Output>,
): readonly LostUpdate<Input, Output>[] => {
  const { specification, misfit, order, called, precedes } = prefix;
  const { elementOf, apply } = specification;
  const seen = misfit.output;
  if (elementOf === undefined || apply === undefined || !Array.isArray(seen)) return [];
  const membersIn = (state: State) => itemsOfList([apply(state, misfit.input).output].flat());
  const isSeen = itemsOfList(seen);
  const isDue = membersIn(finalStateOf(specification, order));
  const latest = new Map(
    order.flatMap((one, at) => (isUpdate(specification, one) ? [[elementOf(one.input), at]] : [])),
  );
  const missed: Missed<Input, Output>[] = [];
  let previous: unknown;
  for (const [item, at] of latest) {
    if (item !== undefined && isSeen(item) !== isDue(item) && missed.length < candidatesMax) {
      const isRemoval = isSeen(item);
      const place = isRemoval ? seen.indexOf(item) : placeAfter(seen, previous);
      missed.push({ at, update: order[at]!, item, isRemoval, place });
    }
    if (isSeen(item)) previous = item;
  }
  const updates = called.filter((one) => isUpdate(specification, one));
  const start = specification.init();
  const successorOf = (lost: Operation<Input, Output>): Addition<Input, Output> | undefined => {
    const update = updates.find((one) => precedes(lost, one) && isSeen(elementOf(one.input)));
    if (update === undefined) return undefined;
    const item = elementOf(update.input);
    const addsItem = !membersIn(start)(item) && membersIn(apply(start, update.input).state)(item);
    const isOnlyOne = updates.every((one) => one === update || elementOf(one.input) !== item);
    return addsItem && isOnlyOne ? { update, item } : undefined;
  };
  return withWitnesses(prefix, missed, ({ output }) => Array.isArray(output), successorOf);
};

/**
 * Why the misfit's answer is wrong, if it is stale or misses an update. Another legal order may undo an update that
 * this one keeps, so an update counts as lost only if `isProven` confirms it.
 */
export const causeOf = <State, Input, Output>(
  prefix: FailedPrefix<State, Input, Output>,
  isProven: (lost: LostUpdate<Input, Output>) => boolean,
): MisfitCause<Input, Output> | undefined => {
  // These two replay the order. A lost append is found without that, so even after the time limit.
  const stale = unlessOutOfTime(() => staleAnswer(prefix));
  const ofSet = unlessOutOfTime(() => lostChangesOfSet(prefix)) ?? [];
  const lost = [...lostAppends(prefix), ...ofSet].find(isProven);
  // An answer from before a key was deleted lacks the later appends too, but the deletion explains it better.
  return lost !== undefined && (stale === undefined || stale.later[0] === lost.update) ? lost : (stale ?? lost);
};
