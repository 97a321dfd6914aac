import { describe, hashText } from "../../model/plain/plain.ts";
import { type Commuting, orderOfCommuting } from "../linearizability/monitors/commuting-updates.ts";
import { contradiction, type Monitor, type MonitorVerdict, undecided } from "../linearizability/monitors/monitor.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { type HistoryModel, InitialValueError, type Translate } from "./history-model.ts";
import { ModelMismatch } from "./recorded-call.ts";

/** Balances by account. If a history records an array, its indices are the accounts. */
interface Accounts {
  readonly [account: string]: number;
}

/** The result of a read. A null balance means that the database has lost the account. */
interface ReadResult {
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

const isSame = (accounts: Accounts, result: Accounts): boolean => agrees(accounts, result) && agrees(result, accounts);

const isReadResult = (value: unknown): value is ReadResult =>
  typeof value === "object" &&
  value !== null &&
  Object.values(value).every((balance) => balance === null || typeof balance === "number");

const isValid = (result: ReadResult, balanceMin: number): result is Accounts =>
  Object.values(result).every((balance) => balance !== null && balance >= balanceMin);

const step = (
  state: State,
  input: Input,
  result: ReadResult | undefined,
  balanceMin: number,
): State | typeof illegal => {
  const { accounts, isKnown } = state;
  if (input.kind === "transfer") {
    const after = transferred(accounts, input.from, input.to, input.amount);
    return isKnown && after[input.from]! < balanceMin ? illegal : { isKnown, accounts: after };
  }
  if (result === undefined) return state;
  if (!isValid(result, balanceMin)) return illegal;
  if (!isKnown) return { isKnown: true, accounts: result };
  return isSame(accounts, result) ? state : illegal;
};

/** The tolerance for totals, because sums of fractional balances have rounding errors. */
const roundingMax = 0.5;

const totalOf = (result: ReadResult): number =>
  Object.values(result).reduce((sum: number, balance) => sum + (balance ?? 0), 0);

/** Transfers preserve the total in any order, so a wrong total is a violation that needs no search. */
const checkTotals = (
  outputs: readonly (ReadResult | undefined)[],
  initial: Accounts | undefined,
  balanceMin: number,
): MonitorVerdict => {
  const invalid = outputs.findIndex((result) => result !== undefined && !isValid(result, balanceMin));
  if (invalid >= 0)
    return contradiction(
      [invalid],
      `a read shows ${isAccounts(outputs[invalid]) ? "a negative balance" : "an account without a balance"}`,
    );
  const first = outputs.findIndex((result) => result !== undefined);
  const total = totalOf(initial ?? outputs[first] ?? {});
  const wrong = outputs.findIndex((result) => result !== undefined && Math.abs(totalOf(result) - total) > roundingMax);
  if (wrong < 0) return undecided;
  const sentence = `a read shows a total of ${totalOf(outputs[wrong]!)} instead of ${total}`;
  return contradiction(initial === undefined ? [first, wrong] : [wrong], sentence);
};

const weighted = (account: string, amount: number): number => Math.imul(hashText(0, account) | 1, amount);

const hashOfBalances = (result: ReadResult): number =>
  Object.entries(result).reduce((sum, [account, balance]) => sum + weighted(account, balance ?? 0), 0);

const bankMonitor = (initial: Accounts | undefined, balanceMin: number): Monitor<Input, ReadResult> => {
  const bank: Commuting<State, Input, ReadResult> = {
    initial: { isKnown: initial !== undefined, accounts: initial ?? {} },
    initialHash: initial && hashOfBalances(initial),
    isRead: ({ kind }) => kind === "read",
    hashOf: (input, result = {}) =>
      input.kind === "read"
        ? hashOfBalances(result)
        : weighted(input.to, input.amount) - weighted(input.from, input.amount),
    step: (state, input, result) => step(state, input, result, balanceMin),
  };
  return {
    decide: (observed, deadline) => {
      const totals = checkTotals(observed.outputs, initial, balanceMin);
      const order = totals === undecided ? orderOfCommuting(observed, bank, deadline) : undefined;
      return order === undefined ? totals : { kind: "holds", order };
    },
    replay: () => {
      let state: State | typeof illegal = bank.initial;
      return {
        next: (input, result) => {
          if (state !== illegal) state = bank.step(state, input, result);
          return state !== illegal;
        },
      };
    },
  };
};

const describeCall = (input: Input, output: ReadResult | undefined): string => {
  if (input.kind === "transfer") return `transfer(${input.from}, ${input.to}, ${input.amount})`;
  return output === undefined ? "read" : `read → ${describe(output)}`;
};

const specification = (initial: Accounts | undefined, balanceMin: number): Specification<State, Input, ReadResult> => ({
  name: "bank",
  init: () => ({ isKnown: initial !== undefined, accounts: initial ?? {} }),
  step: (state, input, result) => step(state, input, result, balanceMin),
  monitor: bankMonitor(initial, balanceMin),
  readOnly: (input) => input.kind === "read" && initial !== undefined,
  describe: describeCall,
});

const read: Translate<Input, ReadResult> = (call) => {
  const { result } = call;
  if (result === undefined || isReadResult(result)) return { input: { kind: "read" }, output: result };
  throw new ModelMismatch(`expected the balance of each account, found ${JSON.stringify(result)}`, true);
};

const transfer: Translate<Input, ReadResult> = (call) => {
  const { from, to, amount } = (call.argument ?? {}) as { readonly [name: string]: unknown };
  const isNamed = [from, to].every((account) => typeof account === "string" || typeof account === "number");
  if (isNamed && typeof amount === "number") {
    return { input: { kind: "transfer", from: `${from}`, to: `${to}`, amount }, output: undefined };
  }
  throw new ModelMismatch(`expected from, to and amount, found ${JSON.stringify(call.argument)}`, false);
};

const initialAccounts = (initial: unknown): Accounts | undefined => {
  if (initial === undefined || isAccounts(initial)) return initial;
  throw new InitialValueError("bank", 'the balance of each account such as {"0": 10}', initial);
};

/** A bank: transfers between accounts, and reads of all balances. */
export const bankModel: HistoryModel<State, Input, ReadResult> = {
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
export const noOverdraftModel: HistoryModel<State, Input, ReadResult> = {
  ...bankModel,
  name: "bank-no-overdraft",
  text: "a bank whose balances are never negative: transfer, read",
  specification: (initial) => specification(initialAccounts(initial), 0),
};

/** Checks only the total balance, as Jepsen does. The state is that total, or null until the first read. */
export const bankTotalModel: HistoryModel<number | null, Input, ReadResult> = {
  ...bankModel,
  name: "bank-total",
  text: "a bank of which only the total is checked: transfer, read",
  specification: (given) => {
    const initial = initialAccounts(given);
    return {
      name: "total of the bank",
      init: () => (initial === undefined ? null : totalOf(initial)),
      step: (total, _input, result) => {
        if (result === undefined) return total;
        const expected = total ?? totalOf(result);
        return isAccounts(result) && Math.abs(totalOf(result) - expected) <= roundingMax ? expected : illegal;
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
