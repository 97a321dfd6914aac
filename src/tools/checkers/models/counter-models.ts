import { equalContent } from "../content-equality.ts";
import { type Decimal, decimalOf, minus, numberOfUnits, placesMaxOf, plus } from "../decimals.ts";
import { isIncrement, standardName } from "../formats/function-names.ts";
import { ignoreOption } from "../formats/ignored-fields.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { decideCounter } from "../linearizability/monitors/counter-monitor.ts";
import { type Monitor, undecided } from "../linearizability/monitors/monitor.ts";
import type { ExactCounterInput } from "../specifications/collection-operations.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { type HistoryModel, InitialValueError, type Translate, update } from "./history-model.ts";
import { ModelMismatch, type RecordedCall } from "./recorded-call.ts";

const step = (sum: Decimal, input: ExactCounterInput, output: Decimal | undefined): Decimal | typeof illegal => {
  const after = input.kind === "add" ? plus(sum, input.delta) : sum;
  return output === undefined || output === after ? after : illegal;
};

const describeCall = (input: ExactCounterInput, output: Decimal | undefined): string =>
  `${input.kind === "read" ? "read" : `add(${input.delta})`}${output === undefined ? "" : ` → ${output}`}`;

/**
 * Adapts the integer counter monitor to decimals. Amounts become multiples of the smallest decimal place, and sums
 * become relative to the initial value.
 */
const exactMonitor = (initial: Decimal): Monitor<ExactCounterInput, Decimal> => ({
  decide: (observed, deadline) => {
    const deltas = observed.inputs.map((input) => (input.kind === "add" ? input.delta : 0));
    const sums = observed.outputs.map((output) => (output === undefined ? undefined : minus(output, initial)));
    const places = Math.max(placesMaxOf(deltas), placesMaxOf(sums.filter((sum) => sum !== undefined)));
    const units = deltas.map((delta) => numberOfUnits(delta, places));
    const outputs = sums.map((sum) => (sum === undefined ? undefined : numberOfUnits(sum, places)));
    const isExact = Number.isSafeInteger(units.reduce((sum, delta) => sum + Math.abs(delta), 0));
    if (!isExact || !outputs.every((sum = 0) => Number.isSafeInteger(sum))) return undecided;
    const inputs = observed.inputs.map((input, at) => (input.kind === "add" ? { ...input, delta: units[at]! } : input));
    return decideCounter({ ...observed, inputs, outputs }, 0, deadline, observed.outputs);
  },
  replay: () => {
    let sum: Decimal | typeof illegal = initial;
    return {
      next: (input, output) => {
        if (sum !== illegal) sum = step(sum, input, output);
        return sum !== illegal;
      },
    };
  },
});

/**
 * Whether a call is an increment with the default amount of 1. Throws if the record is ambiguous: an unread field may
 * hold the amount, or the value may be either the amount or the new sum.
 */
const addsOne = ({ operation, argument }: RecordedCall): boolean => {
  const { name, isOutput, hasNoResult, callExtras = {} } = operation;
  if (operation.isIncrement !== true) return false;
  if (argument === null) {
    const field = Object.keys(callExtras).find((one) => (decimalOf(callExtras[one]) ?? 1) !== 1);
    if (field === undefined) return true;
    throw new ModelMismatch(`the amount may be in "${field}" (name it "value", or give ${ignoreOption(field)})`, false);
  }
  if (!isIncrement(name) || isOutput === true || hasNoResult !== true || decimalOf(argument) === 1) return false;
  throw new ModelMismatch(
    `${JSON.stringify(argument)} may be the amount or the new sum (for an amount, give --functions ${name}=add; record a sum as "output")`,
    false,
  );
};

const deltaOf = (call: RecordedCall): Decimal => {
  if (addsOne(call)) return 1;
  const delta = decimalOf(call.required);
  if (delta !== undefined) return delta;
  throw new ModelMismatch(`expected a number, found ${JSON.stringify(call.argument)}`, false);
};

const sumOf = ({ result }: RecordedCall): Decimal | undefined => {
  // A store returns null for a counter that was never incremented.
  const sum = decimalOf(result === null ? 0 : result);
  if (sum !== undefined || result === undefined) return sum;
  throw new ModelMismatch(`expected a number as the result, found ${JSON.stringify(result)}`, true);
};

const add: Translate<ExactCounterInput, Decimal> = (call) => {
  const input = { kind: "add", delta: deltaOf(call) } as const;
  const output = call.operation.hasNoResult === true ? undefined : decimalOf(call.result);
  return output === undefined ? update(call, input) : { input, output };
};

/** An addition that returns the counter's previous value. */
const fetchAdd: Translate<ExactCounterInput, Decimal> = (call) => {
  const { input, output, parts } = add(call);
  if (parts !== undefined) return { input, output, parts };
  return { input, output: output === undefined ? undefined : plus(output, deltaOf(call)) };
};

const read: Translate<ExactCounterInput, Decimal> = (call) => ({ input: { kind: "read" }, output: sumOf(call) });

export const isAddition = ({ name = "", outcome, hasNoResult }: RecordedOperation): boolean =>
  outcome === "ok" && hasNoResult !== true && standardName(name) === "add";

/**
 * Whether some addition returns a number other than its argument. If so, the results of all additions are treated as
 * sums.
 */
export const returnsSums = (operations: readonly RecordedOperation[]): boolean =>
  operations.some((operation) => {
    const { argument, result } = operation;
    if (!isAddition(operation) || equalContent(argument, result)) return false;
    const [delta, sum] = [argument, result].map((value) => decimalOf(Array.isArray(value) ? value[1] : value));
    return sum !== undefined && sum !== delta;
  });

/**
 * The additions whose result only repeats their argument. Empty if the history's additions return sums (see
 * `returnsSums`).
 */
export const echoesOf = (operations: readonly RecordedOperation[]): readonly RecordedOperation[] => {
  const isNumber = (value: unknown): boolean => decimalOf(Array.isArray(value) ? value[1] : value) !== undefined;
  return returnsSums(operations) ? [] : operations.filter((one) => isAddition(one) && isNumber(one.result));
};

export const withoutAnswers = (
  operations: readonly RecordedOperation[],
  echoes: readonly RecordedOperation[],
): readonly RecordedOperation[] => {
  const dropped = new Set(echoes);
  return operations.map((one) => (dropped.has(one) ? { ...one, result: null } : one));
};

/**
 * Like `echoesOf`, but only for results in the completion's value, where Jepsen repeats the argument. A result in a
 * separate output field is treated as a sum even if it equals the argument.
 */
export const plainEchoesOf = (operations: readonly RecordedOperation[]): readonly RecordedOperation[] =>
  echoesOf(operations).filter(({ isOutput }) => isOutput !== true);

const withoutEchoes = ({ operations }: RecordedHistory): readonly RecordedOperation[] =>
  withoutAnswers(operations, plainEchoesOf(operations));

const specification = (initial: Decimal): Specification<Decimal, ExactCounterInput, Decimal> => ({
  name: "counter",
  init: () => initial,
  step,
  readOnly: (input) => input.kind === "read" || input.delta === 0,
  monitor: exactMonitor(initial),
  describe: describeCall,
});

export const counterModel: HistoryModel<Decimal, ExactCounterInput, Decimal> = {
  name: "counter",
  text: "a counter: add, read",
  functions: { add, read, get: read, fetchadd: fetchAdd },
  expanded: withoutEchoes,
  specification: (given = 0) => {
    const initial = decimalOf(given);
    if (initial !== undefined) return specification(initial);
    throw new InitialValueError("counter", "a number", given);
  },
};

/** An eventually consistent counter. Additions may be negative. */
export const gCounterModel: HistoryModel<Decimal, ExactCounterInput, Decimal> = {
  ...counterModel,
  name: "g-counter",
  text: "a counter of replicas that converge: add, read",
  usual: "final-interval",
};
