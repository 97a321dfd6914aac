import { contentText } from "../formats/key-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import type { Monitor } from "../linearizability/monitors/monitor.ts";
import type { Key } from "../specifications/key-value.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import type { HistoryModel, Translate, Translated } from "./history-model.ts";

/** How a history records keys: in a separate field, as `[key value]` pairs, or not at all. */
export type Keying = "field" | "pairs" | "none";

const isPair = (value: unknown): value is readonly [unknown, unknown] => Array.isArray(value) && value.length === 2;

/** Whether a value is a list of micro-operations, such as `[["append", 1, 2], ["r", 1, null]]`. */
export const isTransaction = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every((part) => Array.isArray(part) && typeof part[0] === "string" && (part.length >= 2 || part[0] === "poll"));

/** Whether an argument is a `[key value]` pair, as in Jepsen's `independent` tests. */
const isKeyAndArgument = ({ name, argument }: RecordedOperation): boolean => {
  if (!isPair(argument)) return false;
  if (name === "cas") return isPair(argument[1]);
  if (name === undefined || name === "txn") return !isTransaction(argument) && isTransaction(argument[1]);
  return true;
};

export const keyingOf = ({ operations }: RecordedHistory): Keying => {
  if (operations.some(({ key }) => key !== undefined)) return "field";
  return operations.length > 0 && operations.every(isKeyAndArgument) ? "pairs" : "none";
};

/** The key of an operation as it was recorded; null if it has none. */
export const recordedKey = ({ key = null, argument }: RecordedOperation, keying: Keying): unknown =>
  keying === "pairs" ? (argument as readonly unknown[])[0] : key;

/** An operation as the history of its key alone would have it. */
export const withoutKey = (operation: RecordedOperation, keying: Keying): RecordedOperation => {
  const plain = (value: unknown): unknown => (keying === "pairs" && isPair(value) ? value[1] : value);
  return { ...operation, key: undefined, argument: plain(operation.argument), result: plain(operation.result) };
};

interface KeyedInput {
  readonly key: Key;
  readonly input: unknown;
}

type Objects = ReadonlyMap<Key, unknown>;

type AnySpecification = Specification<unknown, unknown, unknown>;

const partKeyOf = (specification: AnySpecification, { key, input }: KeyedInput): Key => {
  const part = specification.keyOf?.(input);
  return part === undefined ? key : contentText([key, part]);
};

/** Adapts a single-object monitor to keyed inputs. */
const keyedMonitor = ({ decide, replay }: Monitor<unknown, unknown>): Monitor<KeyedInput, unknown> => ({
  decide: (observed, deadline) => decide({ ...observed, inputs: observed.inputs.map(({ input }) => input) }, deadline),
  replay: () => {
    const object = replay();
    return { next: ({ input }, output) => object.next(input, output) };
  },
});

/**
 * Extends a single-object specification to one object per key. If `isLocal` is true, each key is checked separately, so
 * the state is still that of one object. Otherwise the state maps each key to its object's state.
 */
const keyedSpecification = (single: AnySpecification, isLocal: boolean): AnySpecification => {
  const { register, readOnly, describe, monitor, elementOf } = single;
  const stepOfAll = (state: Objects, { key, input }: KeyedInput, output: unknown): Objects | typeof illegal => {
    const before = state.has(key) ? state.get(key) : single.init();
    const after = single.step(before, input, output);
    if (after === illegal) return illegal;
    return after === before ? state : new Map(state).set(key, after);
  };
  const keyed: Specification<unknown, KeyedInput, unknown> = {
    name: single.name,
    init: () => (isLocal ? single.init() : new Map()),
    step: (state, input, output) =>
      isLocal ? single.step(state, input.input, output) : stepOfAll(state as Objects, input, output),
    keyOf: (input) => partKeyOf(single, input),
    ...(readOnly === undefined ? {} : { readOnly: ({ input }, output) => readOnly.call(single, input, output) }),
    ...(register === undefined
      ? {}
      : {
          register: {
            initial: register.initial,
            keyOf: (input: KeyedInput) => partKeyOf(single, input),
            access: ({ input }: KeyedInput, output: unknown) => register.access(input, output),
          },
        }),
    ...(monitor === undefined || (monitor.step ?? single.step) !== single.step || !isLocal
      ? {}
      : { monitor: keyedMonitor(monitor) }),
    ...(elementOf === undefined ? {} : { elementOf: ({ input }: KeyedInput) => elementOf.call(single, input) }),
    ...(describe === undefined
      ? {}
      : { describe: ({ key, input }, output) => `[${key}] ${describe.call(single, input, output)}` }),
  };
  return keyed as AnySpecification;
};

const keyedTranslation =
  (translate: Translate<unknown, unknown>): Translate<unknown, unknown> =>
  (call) => {
    const { key } = call;
    const keyed = ({ input, output, parts }: Translated<unknown, unknown>): Translated<unknown, unknown> => ({
      input: { key, input },
      output,
      ...(parts === undefined ? {} : { parts: parts.map(keyed) }),
    });
    return keyed(translate(call));
  };

/** Turns the model of one object into a model with a separate object per key. */
export const keyedModel = (model: HistoryModel, isLocal: boolean): HistoryModel => {
  if (model.keyed !== undefined) return model.keyed;
  const functions = Object.entries(model.functions).map(([name, translate]) => [name, keyedTranslation(translate)]);
  return {
    ...model,
    isKeyed: true,
    functions: Object.fromEntries(functions) as HistoryModel["functions"],
    specification: (initial) => keyedSpecification(model.specification(initial), isLocal),
  };
};

/** Splits a history by key. Throws `HistoryFormatError` if an operation has no key. */
export const historiesByKey = (
  history: RecordedHistory,
  keying: Exclude<Keying, "none">,
  nameOf: (key: unknown) => Key,
): ReadonlyMap<Key, RecordedHistory> => {
  const parts = new Map<Key, RecordedOperation[]>();
  for (const operation of history.operations) {
    const { result, invokeOffset } = operation;
    const key = recordedKey(operation, keying);
    if (key === null) throw history.source.expected("a key, as other operations have", invokeOffset);
    const name = nameOf(key);
    if (keying === "pairs" && operation.outcome === "ok" && isPair(result) && nameOf(result[0]) !== name) {
      const message = `expected the key ${name} of the call, found ${contentText(result[0])}`;
      throw history.source.error(message, operation.returnOffset ?? invokeOffset);
    }
    const part = parts.get(name) ?? [];
    if (part.length === 0) parts.set(name, part);
    part.push(withoutKey(operation, keying));
  }
  return new Map([...parts].map(([key, operations]) => [key, { ...history, operations }]));
};
