import { type Decimal, isNegative, minus, plus } from "../decimals.ts";
import { illegal } from "../specifications/specification.ts";

/** Balances by account. If a history records an array, its indices are the accounts. A missing account counts as 0. */
export interface Accounts {
  readonly [account: string]: Decimal;
}

/** The result of a read. A null balance means that the database has lost the account. */
export interface ReadResult {
  readonly [account: string]: Decimal | null;
}

export type BankInput =
  | { readonly kind: "read" }
  | { readonly kind: "transfer"; readonly from: string; readonly to: string; readonly amount: Decimal };

/**
 * Until the first read, the balances are unknown. The state then tracks each account's net change so far. If overdrafts
 * are forbidden, it also tracks the lowest value that each net change has reached.
 */
export type BankState =
  | { readonly balances: Accounts }
  | { readonly balances: "unknown"; readonly change: Accounts; readonly lowest?: Accounts };

export const stateOf = (initial: Accounts | undefined): BankState =>
  initial === undefined ? { balances: "unknown", change: {} } : { balances: initial };

export const balanceOf = (accounts: Accounts, account: string): Decimal =>
  Object.hasOwn(accounts, account) ? accounts[account]! : 0;

const transferred = (accounts: Accounts, from: string, to: string, amount: Decimal): Accounts =>
  from === to
    ? accounts
    : { ...accounts, [from]: minus(balanceOf(accounts, from), amount), [to]: plus(balanceOf(accounts, to), amount) };

/** Whether `others` has the same balance in each of `accounts`. */
export const agrees = (accounts: Accounts, others: Accounts): boolean => {
  for (const account in accounts) if (accounts[account] !== balanceOf(others, account)) return false;
  return true;
};

export const isValid = (result: ReadResult, mayOverdraw: boolean): result is Accounts =>
  Object.values(result).every((balance) => balance !== null && (mayOverdraw || !isNegative(balance)));

export const totalOf = (result: ReadResult): Decimal =>
  Object.values(result).reduce((sum: Decimal, balance) => plus(sum, balance ?? 0), 0);

type Unknown = Extract<BankState, { readonly balances: "unknown" }>;

const lowered = ({ lowest = {} }: Unknown, change: Accounts): Accounts => ({
  ...lowest,
  ...Object.fromEntries(
    Object.entries(change).filter(([account, net]) => isNegative(minus(net, balanceOf(lowest, account)))),
  ),
});

/**
 * Whether no account was overdrawn before the first read. The earlier balances are computed backwards from that read.
 */
const wasFunded = ({ change, lowest = {} }: Unknown, read: Accounts): boolean =>
  Object.entries(change).every(
    ([account, net]) => !isNegative(plus(minus(balanceOf(read, account), net), balanceOf(lowest, account))),
  );

export const stepBank = (
  state: BankState,
  input: BankInput,
  result: ReadResult | undefined,
  mayOverdraw: boolean,
): BankState | typeof illegal => {
  if (input.kind === "transfer") {
    const { from, to, amount } = input;
    if (state.balances === "unknown") {
      if (mayOverdraw) return state;
      const change = transferred(state.change, from, to, amount);
      return { balances: "unknown", change, lowest: lowered(state, change) };
    }
    const balances = transferred(state.balances, from, to, amount);
    const isOverdrawn = !mayOverdraw && [from, to].some((account) => isNegative(balanceOf(balances, account)));
    return isOverdrawn ? illegal : { balances };
  }
  if (result === undefined) return state;
  if (!isValid(result, mayOverdraw)) return illegal;
  if (state.balances === "unknown") return wasFunded(state, result) ? { balances: result } : illegal;
  return agrees(state.balances, result) && agrees(result, state.balances) ? state : illegal;
};
