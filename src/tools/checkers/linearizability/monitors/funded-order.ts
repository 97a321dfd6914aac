import { applyMove, type BankProblem, type Effort } from "./bank-problem.ts";

/**
 * The maximum number of transfers to order. The search recurses once per transfer, so more could overflow the call
 * stack.
 */
const transfersMax = 2_000;
const detoursMax = 2_000;

/**
 * Orders transfers so that they respect real time and overdraw no account. `spare` transfers are indeterminate, and may
 * be used to fund others. Returns `undefined` if it finds no such order.
 */
export const fundedOrder = (
  { moves, floors, invoked, returned }: BankProblem,
  before: readonly number[],
  transfers: readonly number[],
  effort: Effort,
  spare: readonly number[] = [],
): readonly number[] | undefined => {
  if (floors === undefined) return transfers.toSorted((a, b) => a - b);
  const balances = [...before];
  if (transfers.length + spare.length > transfersMax || balances.some((balance, at) => balance < floors[at]!))
    return undefined;
  const order: number[] = [];
  let stepsLeft = transfers.length + detoursMax;
  const extend = (left: readonly number[], unused: readonly number[]): boolean => {
    if (left.length === 0) return true;
    stepsLeft--;
    if (stepsLeft < 0) return false;
    if (!effort.spend()) return false;
    const ready = [...left, ...unused.filter((at) => moves[at]!.to === moves[left[0]!]!.from)];
    return ready.some((at) => {
      const move = moves[at]!;
      if (invoked[at]! > returned[left[0]!]! || balances[move.from]! - move.amount < floors[move.from]!) return false;
      applyMove(balances, move, 1);
      order.push(at);
      const without = (list: readonly number[]): readonly number[] => list.filter((other) => other !== at);
      if (extend(without(left), without(unused))) return true;
      order.pop();
      applyMove(balances, move, -1);
      return false;
    });
  };
  return extend(
    transfers.toSorted((a, b) => returned[a]! - returned[b]!),
    spare,
  )
    ? order
    : undefined;
};
