import { describe } from "../../../model/plain/plain.ts";
import { type Decimal, decimalOf } from "../decimals.ts";
import { isRead } from "../formats/function-names.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { processText } from "../process-text.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { bankMonitor, checkTotals } from "./bank-monitor.ts";
import {
  type Accounts,
  agrees,
  type BankInput,
  type BankState,
  balanceOf,
  isValid,
  type ReadResult,
  stateOf,
  stepBank,
  totalOf,
} from "./bank-state.ts";
import { type HistoryModel, InitialValueError, type Translate, update } from "./history-model.ts";
import { ModelMismatch, RecordedCall } from "./recorded-call.ts";

const describeCall = (input: BankInput, output: ReadResult | undefined): string => {
  if (input.kind === "transfer") return `transfer(${input.from}, ${input.to}, ${input.amount})`;
  return output === undefined ? "read" : `read → ${describe(output)}`;
};

const specification = (
  initial: Accounts | undefined,
  mayOverdraw: boolean,
): Specification<BankState, BankInput, ReadResult> => ({
  name: "bank",
  init: () => stateOf(initial),
  step: (state, input, result) => stepBank(state, input, result, mayOverdraw),
  monitor: bankMonitor(initial, mayOverdraw),
  readOnly: (input) => input.kind === "read" && initial !== undefined,
  describe: describeCall,
});

/** The balances in a map or a list. They may be written as text, as SQL clients return decimals. */
const balancesOf = (value: unknown): ReadResult | undefined => {
  if (typeof value !== "object" || value === null) return undefined;
  if (Object.values(value).every((balance) => typeof balance === "number")) return value as ReadResult;
  const entries = Object.entries(value).map(([account, balance]) => [
    account,
    balance === null ? null : decimalOf(balance),
  ]);
  return entries.some(([, balance]) => balance === undefined) ? undefined : Object.fromEntries(entries);
};

const read: Translate<BankInput, ReadResult> = ({ result, operation }) => {
  const output = operation.isAbsent === true ? {} : balancesOf(result);
  if (output !== undefined || result === undefined) return { input: { kind: "read" }, output };
  throw new ModelMismatch(`expected the balance of each account, found ${JSON.stringify(result)}`, true);
};

const transfer: Translate<BankInput, ReadResult> = (call) => {
  const fields = Object.entries(call.required ?? {}).map(([name, value]) => [name.toLowerCase(), value]);
  const { from, to, amount: recorded, ...others } = Object.fromEntries(fields);
  const amount = decimalOf(recorded);
  const isNamed = [from, to].every((account) => typeof account === "string" || typeof account === "number");
  if (!isNamed || amount === undefined) {
    throw new ModelMismatch(`expected from, to and amount, found ${JSON.stringify(call.argument)}`, false);
  }
  for (const name of Object.keys(others)) call.leaveUnchecked(`the field "${name}"`);
  return update(call, { kind: "transfer", from: `${from}`, to: `${to}`, amount });
};

const initialAccounts = (initial: unknown): Accounts | undefined => {
  const accounts = balancesOf(initial);
  if (initial === undefined || (accounts !== undefined && isValid(accounts, true)))
    return accounts as Accounts | undefined;
  throw new InitialValueError("bank", 'the balance of each account such as {"0": 10}', initial);
};

/**
 * Finds a read in which an account with a nonzero balance has appeared or vanished, although no transfer names that
 * account.
 */
const findStrangeAccount: NonNullable<HistoryModel<unknown, BankInput, ReadResult>["findViolation"]> = (
  operations,
  given,
) => {
  const named = new Set(operations.flatMap(({ input }) => (input.kind === "transfer" ? [input.from, input.to] : [])));
  const reads = operations.filter(({ output }) => output !== undefined);
  const initial = initialAccounts(given);
  const first = initial ?? reads[0]?.output ?? {};
  const strangeIn = (accounts: ReadResult, others: ReadResult): string | undefined =>
    Object.keys(accounts).find(
      (name) => !Object.hasOwn(others, name) && !named.has(name) && balanceOf(accounts as Accounts, name) !== 0,
    );
  for (const one of reads) {
    const added = strangeIn(one.output!, first);
    const lost = strangeIn(first, one.output!);
    if (added === undefined && lost === undefined) continue;
    const what = added === undefined ? `lacks the account ${lost}` : `shows the unknown account ${added}`;
    const sentence = `a read of ${processText(one.process)} ${what}, which no transfer names`;
    return { sentence, operations: initial === undefined ? [reads[0]!, one] : [one] };
  }
  return undefined;
};

const isTransfer = ({ name = "" }: RecordedOperation): boolean => !isRead(name);

const isRefusal = (operation: RecordedOperation): boolean =>
  isTransfer(operation) && new RecordedCall(operation, false).isRefused;

const movesMoney = (operation: RecordedOperation): boolean => {
  if (!isTransfer(operation)) return false;
  const { input, parts } = transfer(new RecordedCall(operation, false));
  return parts === undefined && input.kind === "transfer" && input.from !== input.to && input.amount !== 0;
};

/**
 * Says why a history could not have revealed a lost transfer. If no initial balances are given, the first read supplies
 * them, so a lost transfer is visible only between two reads. If two reads differ and the history holds, some transfer
 * has been observed, which is enough.
 */
const whyUndecided = (operations: readonly RecordedOperation[], initial: unknown): string | undefined => {
  const answered = operations.filter(({ outcome, isAbsent }) => outcome === "ok" && isAbsent !== true);
  const reads = answered.filter(
    ({ name = "", result }) => isRead(name) && Object.keys(balancesOf(result) ?? {}).length > 0,
  );
  if (reads.length === 0) return "never exercised: no read shows an account";
  if (initial !== undefined) return undefined;
  const remedy = "read before and after the transfers, or give the first balances with --initial";
  if (reads.length === 1) return `there are no balances to compare: ${remedy}`;
  if (!operations.some(isTransfer)) return undefined;
  const balances = reads.map(({ result }) => balancesOf(result) as Accounts);
  if (balances.some((other) => !agrees(other, balances[0]!) || !agrees(balances[0]!, other))) return undefined;
  const firstEnd = reads.reduce((end, { returnEvent }) => Math.min(end, returnEvent!), Number.POSITIVE_INFINITY);
  const lastStart = reads.reduce((start, { invokeEvent }) => Math.max(start, invokeEvent), Number.NEGATIVE_INFINITY);
  const between = answered.filter(({ invokeEvent, returnEvent }) => firstEnd < invokeEvent && returnEvent! < lastStart);
  // If no acknowledged transfer moves money, a refused transfer between two reads is enough of a test: the reads would
  // show it if it had wrongly taken effect.
  const isTelling = answered.some(movesMoney) ? movesMoney : isRefusal;
  return between.some(isTelling)
    ? undefined
    : `never exercised: the first read supplies the balances, and no acknowledged transfer lies between two reads: ${remedy}`;
};

/** A bank: transfers between accounts, and reads of all balances. */
export const bankModel: HistoryModel<BankState, BankInput, ReadResult> = {
  name: "bank",
  text: "accounts between which money is moved: transfer, read",
  functions: { transfer, read },
  whyUndecided,
  specification: (initial) => specification(initialAccounts(initial), true),
};

/** A bank that rejects overdrafts, like Jepsen's default bank test. */
export const noOverdraftModel: HistoryModel<BankState, BankInput, ReadResult> = {
  ...bankModel,
  name: "bank-no-overdraft",
  text: "a bank whose balances are never negative: transfer, read",
  specification: (initial) => specification(initialAccounts(initial), false),
};

/**
 * Checks only the set of accounts and their total balance, as Jepsen does. The state is that total, or null until the
 * first read.
 */
export const bankTotalModel: HistoryModel<Decimal | null, BankInput, ReadResult> = {
  ...bankModel,
  name: "bank-total",
  text: "a bank of which only the total is checked: transfer, read",
  findViolation: findStrangeAccount,
  specification: (given) => {
    const initial = initialAccounts(given);
    return {
      name: "total of the bank",
      init: () => (initial === undefined ? null : totalOf(initial)),
      step: (total, _input, result) => {
        if (result === undefined) return total;
        const expected = total ?? totalOf(result);
        return isValid(result, true) && totalOf(result) === expected ? expected : illegal;
      },
      monitor: {
        decide: ({ outputs }) => checkTotals(outputs, initial, true),
        // `decide` never returns an order, so there is nothing to verify.
        replay: () => ({ next: () => false }),
      },
      readOnly: ({ kind }) => kind === "transfer",
      describe: describeCall,
    };
  },
};
