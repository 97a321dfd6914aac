import { describe, hashText } from "../../model/plain/plain.ts";
import { type Commuting, orderOfCommuting } from "../linearizability/monitors/commuting-updates.ts";
import { contradiction, type Monitor, type MonitorVerdict, undecided } from "../linearizability/monitors/monitor.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { type HistoryModel, InitialValueError, type Translate } from "./history-model.ts";
import { UnfitOperation } from "./recorded-call.ts";

/** Balances by account. If a history records an array, its indices are the accounts. */
interface Accounts {
  readonly [account: string]: number;
}

/** The result of a read. A null balance means that the database has lost the account. */
interface Seen {
  readonly [account: string]: number | null;
}

type Input =
  | { readonly kind: "read" }
  | { readonly kind: "transfer"; readonly from: string; readonly to: string; readonly amount: number };

/** If `isKnown` is false, the initial balances are unknown and `accounts` holds only the net transfers so far. */
interface State {
  readonly isKnown: boolean;
  readonly accounts: Accounts;
}

const isAccounts = (value: unknown): value is Accounts =>
  typeof value === "object" && value !== null && Object.values(value).every((balance) => typeof balance === "number");

const transferred = (accounts: Accounts, from: string, to: string, amount: number): Accounts => {
  const after: { [account: string]: number } = { ...accounts };
  after[from] = (after[from] ?? 0) - amount;
  after[to] = (after[to] ?? 0) + amount;
  return after;
};

/** Whether every account in `accounts` has the same balance in `others`. A missing account counts as 0. */
const agrees = (accounts: Accounts, others: Accounts): boolean => {
  for (const account in accounts) if (accounts[account] !== (others[account] ?? 0)) return false;
  return true;
};

const isSame = (accounts: Accounts, seen: Accounts): boolean => agrees(accounts, seen) && agrees(seen, accounts);

const isSeen = (value: unknown): value is Seen =>
  typeof value === "object" &&
  value !== null &&
  Object.values(value).every((balance) => balance === null || typeof balance === "number");

const isValid = (seen: Seen, balanceMin: number): seen is Accounts =>
  Object.values(seen).every((balance) => balance !== null && balance >= balanceMin);

const step = (state: State, input: Input, seen: Seen | undefined, balanceMin: number): State | typeof illegal => {
  const { accounts, isKnown } = state;
  if (input.kind === "transfer") {
    const after = transferred(accounts, input.from, input.to, input.amount);
    return isKnown && after[input.from]! < balanceMin ? illegal : { isKnown, accounts: after };
  }
  if (seen === undefined) return state;
  if (!isValid(seen, balanceMin)) return illegal;
  if (!isKnown) return { isKnown: true, accounts: seen };
  return isSame(accounts, seen) ? state : illegal;
};

/** The tolerance for totals, because sums of fractional balances have rounding errors. */
const roundingMax = 0.5;

const totalOf = (seen: Seen): number => Object.values(seen).reduce((sum: number, balance) => sum + (balance ?? 0), 0);

/** Transfers preserve the total in any order, so a wrong total is a violation that needs no search. */
const checkTotals = (
  outputs: readonly (Seen | undefined)[],
  initial: Accounts | undefined,
  balanceMin: number,
): MonitorVerdict => {
  const invalid = outputs.findIndex((seen) => seen !== undefined && !isValid(seen, balanceMin));
  if (invalid >= 0)
    return contradiction(
      [invalid],
      `a read shows ${isAccounts(outputs[invalid]) ? "a negative balance" : "an account without a balance"}`,
    );
  const first = outputs.findIndex((seen) => seen !== undefined);
  const total = totalOf(initial ?? outputs[first] ?? {});
  const wrong = outputs.findIndex((seen) => seen !== undefined && Math.abs(totalOf(seen) - total) > roundingMax);
  if (wrong < 0) return undecided;
  const sentence = `a read shows a total of ${totalOf(outputs[wrong]!)} instead of ${total}`;
  return contradiction(initial === undefined ? [first, wrong] : [wrong], sentence);
};

const weighted = (account: string, amount: number): number => Math.imul(hashText(0, account) | 1, amount);

const hashOfBalances = (seen: Seen): number =>
  Object.entries(seen).reduce((sum, [account, balance]) => sum + weighted(account, balance ?? 0), 0);

const bankMonitor = (initial: Accounts | undefined, balanceMin: number): Monitor<Input, Seen> => {
  const bank: Commuting<State, Input, Seen> = {
    initial: { isKnown: initial !== undefined, accounts: initial ?? {} },
    initialHash: initial && hashOfBalances(initial),
    isRead: ({ kind }) => kind === "read",
    hashOf: (input, seen = {}) =>
      input.kind === "read"
        ? hashOfBalances(seen)
        : weighted(input.to, input.amount) - weighted(input.from, input.amount),
    step: (state, input, seen) => step(state, input, seen, balanceMin),
  };
  return {
    decide: (observed, patience) => {
      const totals = checkTotals(observed.outputs, initial, balanceMin);
      const order = totals === undecided ? orderOfCommuting(observed, bank, patience) : undefined;
      return order === undefined ? totals : { kind: "holds", order };
    },
    replay: () => {
      let state: State | typeof illegal = bank.initial;
      return {
        next: (input, seen) => {
          if (state !== illegal) state = bank.step(state, input, seen);
          return state !== illegal;
        },
      };
    },
  };
};

const describeCall = (input: Input, output: Seen | undefined): string => {
  if (input.kind === "transfer") return `transfer(${input.from}, ${input.to}, ${input.amount})`;
  return output === undefined ? "read" : `read → ${describe(output)}`;
};

const specification = (initial: Accounts | undefined, balanceMin: number): Specification<State, Input, Seen> => ({
  name: "bank",
  init: () => ({ isKnown: initial !== undefined, accounts: initial ?? {} }),
  step: (state, input, seen) => step(state, input, seen, balanceMin),
  monitor: bankMonitor(initial, balanceMin),
  readOnly: (input) => input.kind === "read" && initial !== undefined,
  describe: describeCall,
});

const read: Translate<Input, Seen> = (call) => {
  const { result } = call;
  if (result === undefined || isSeen(result)) return { input: { kind: "read" }, output: result };
  throw new UnfitOperation(`expected the balance of each account, found ${JSON.stringify(result)}`, true);
};

const transfer: Translate<Input, Seen> = (call) => {
  const { from, to, amount } = (call.argument ?? {}) as { readonly [name: string]: unknown };
  const isNamed = [from, to].every((account) => typeof account === "string" || typeof account === "number");
  if (isNamed && typeof amount === "number") {
    return { input: { kind: "transfer", from: `${from}`, to: `${to}`, amount }, output: undefined };
  }
  throw new UnfitOperation(`expected from, to and amount, found ${JSON.stringify(call.argument)}`, false);
};

const initialAccounts = (initial: unknown): Accounts | undefined => {
  if (initial === undefined || isAccounts(initial)) return initial;
  throw new InitialValueError("bank", 'the balance of each account such as {"0": 10}', initial);
};

/** A bank: transfers between accounts, and reads of all balances. */
export const bankModel: HistoryModel<State, Input, Seen> = {
  name: "bank",
  text: "accounts between which money is moved: transfer, read",
  functions: { transfer, read },
  whyUndecided: (operations, initial) =>
    initial === undefined &&
    operations.filter(({ name, outcome }) => outcome === "ok" && name?.toLowerCase() === "read").length < 2
      ? "there are no balances to compare: record two reads, or give the first balances with --initial"
      : undefined,
  specification: (initial) => specification(initialAccounts(initial), Number.NEGATIVE_INFINITY),
};

/** A bank that rejects overdrafts, like Jepsen's default bank test. */
export const noOverdraftModel: HistoryModel<State, Input, Seen> = {
  ...bankModel,
  name: "bank-no-overdraft",
  text: "a bank whose balances are never negative: transfer, read",
  specification: (initial) => specification(initialAccounts(initial), 0),
};

/** Checks only the total balance, as Jepsen does. The state is that total, or null until the first read. */
export const bankTotalModel: HistoryModel<number | null, Input, Seen> = {
  ...bankModel,
  name: "bank-total",
  text: "a bank of which only the total is checked: transfer, read",
  specification: (given) => {
    const initial = initialAccounts(given);
    return {
      name: "total of the bank",
      init: () => (initial === undefined ? null : totalOf(initial)),
      step: (total, _input, seen) => {
        if (seen === undefined) return total;
        const expected = total ?? totalOf(seen);
        return isAccounts(seen) && Math.abs(totalOf(seen) - expected) <= roundingMax ? expected : illegal;
      },
      monitor: {
        decide: ({ outputs }) => checkTotals(outputs, initial, Number.NEGATIVE_INFINITY),
        // `decide` never returns an order, so there is nothing to verify.
        replay: () => ({ next: () => false }),
      },
      readOnly: ({ kind }) => kind === "transfer",
      describe: describeCall,
    };
  },
};
