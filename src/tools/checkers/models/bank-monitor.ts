import { describe } from "../../../model/plain/plain.ts";
import { type Decimal, minus, negated, numberOfUnits, placesMaxOf } from "../decimals.ts";
import type { BankProblem, Move } from "../linearizability/monitors/bank-problem.ts";
import { searchBank } from "../linearizability/monitors/bank-search.ts";
import {
  contradiction,
  type Monitor,
  type MonitorVerdict,
  type ObservedOperations,
  undecided,
} from "../linearizability/monitors/monitor.ts";
import { illegal } from "../specifications/specification.ts";
import {
  type Accounts,
  type BankInput,
  type BankState,
  balanceOf,
  isValid,
  type ReadResult,
  stateOf,
  stepBank,
  totalOf,
} from "./bank-state.ts";

/** Transfers preserve the total in any order, so a wrong total is a violation that needs no search. */
export const checkTotals = (
  outputs: readonly (ReadResult | undefined)[],
  initial: Accounts | undefined,
  mayOverdraw: boolean,
): MonitorVerdict => {
  const invalid = outputs.findIndex((result) => result !== undefined && !isValid(result, mayOverdraw));
  if (invalid >= 0) {
    const what = isValid(outputs[invalid]!, true) ? "a negative balance" : "an account without a balance";
    return contradiction([invalid], `a read shows ${what}`);
  }
  const first = outputs.findIndex((result) => result !== undefined);
  const total = totalOf(initial ?? outputs[first] ?? {});
  const wrong = outputs.findIndex((result) => result !== undefined && totalOf(result) !== total);
  if (wrong < 0) return undecided;
  const sentence = `a read shows a total of ${totalOf(outputs[wrong]!)} instead of ${total}`;
  return contradiction(initial === undefined ? [first, wrong] : [wrong], sentence);
};

const noMove: Move = { from: 0, to: 0, amount: 0 };

/**
 * Converts a history to integers. Amounts become multiples of the smallest decimal place, and balances become relative
 * to the first known balances. Returns `undefined` if the numbers are too large for exact sums.
 */
const problemOf = (
  { inputs, outputs, invoked, returned }: ObservedOperations<BankInput, Accounts>,
  initial: Accounts | undefined,
  mayOverdraw: boolean,
): BankProblem | undefined => {
  const transfers = inputs.filter((input) => input.kind === "transfer");
  const known = [initial, ...outputs].filter((accounts) => accounts !== undefined);
  const numbers = new Map<string, number>();
  const register = (name: string): unknown => numbers.has(name) || numbers.set(name, numbers.size);
  let places = placesMaxOf(transfers.map(({ amount }) => amount));
  for (const { from, to } of transfers) [from, to].forEach(register);
  for (const accounts of known) {
    Object.keys(accounts).forEach(register);
    places = Math.max(places, placesMaxOf(Object.values(accounts)));
  }
  let largest = 0;
  const unitsOf = (value: Decimal): number => {
    const units = numberOfUnits(value, places);
    largest = Math.max(largest, Math.abs(units));
    return units;
  };
  const names = [...numbers.keys()];
  const base = names.map((name) => balanceOf(known[0] ?? {}, name));
  const vectorOf = (accounts: Accounts | undefined): readonly number[] | undefined =>
    accounts && names.map((name, at) => unitsOf(minus(balanceOf(accounts, name), base[at]!)));
  const moves = inputs.map((input): Move => {
    if (input.kind === "read" || input.from === input.to) return noMove;
    const from = numbers.get(input.from)!;
    const to = numbers.get(input.to)!;
    const amount = unitsOf(input.amount);
    return amount < 0 ? { from: to, to: from, amount: -amount } : { from, to, amount };
  });
  // A very large floor may be rounded. That is harmless, because the transfers are then too small to reach it.
  const floors = mayOverdraw ? undefined : base.map((balance) => numberOfUnits(negated(balance), places));
  const problem = { moves, reads: outputs.map(vectorOf), initial: vectorOf(initial), floors, invoked, returned };
  const reach = moves.reduce((sum, { amount }) => sum + amount, 2 * largest);
  return names.length > 0 && Number.isSafeInteger(reach) ? problem : undefined;
};

export const bankMonitor = (initial: Accounts | undefined, mayOverdraw: boolean): Monitor<BankInput, ReadResult> => ({
  decide: (observed, deadline) => {
    const totals = checkTotals(observed.outputs, initial, mayOverdraw);
    if (totals !== undecided) return totals;
    // `checkTotals` has ruled out null balances.
    const problem = problemOf(observed as ObservedOperations<BankInput, Accounts>, initial, mayOverdraw);
    const result = problem && searchBank(problem, deadline);
    if (result?.kind === "found") return { kind: "holds", order: result.order };
    if (result?.kind !== "impossible") return undecided;
    const { read, neighbour } = result;
    const other = neighbour === undefined ? "the first balances" : describe(observed.outputs[neighbour]);
    return contradiction(
      neighbour === undefined ? [read] : [read, neighbour],
      `read → ${describe(observed.outputs[read])} cannot be linearized: the transfers that may have taken effect do not account for its difference from ${other}`,
    );
  },
  replay: () => {
    let state: BankState | typeof illegal = stateOf(initial);
    return {
      next: (input, result) => {
        if (state !== illegal) state = stepBank(state, input, result, mayOverdraw);
        return state !== illegal;
      },
    };
  },
});
