import { type CasRegisterInput, casRegister } from "../specifications/cas-register.ts";
import { type KeyValueInput, keyValue } from "../specifications/key-value.ts";
import { type ListAppendInput, listAppend } from "../specifications/list-append.ts";
import { type RegisterInput, register } from "../specifications/register.ts";
import type { Specification } from "../specifications/specification.ts";
import { type HistoryModel, InitialValueError, type Translate, update } from "./history-model.ts";
import type { RecordedCall } from "./recorded-call.ts";

const readRegister: Translate<CasRegisterInput<unknown>, unknown> = (call) => ({
  input: { kind: "read" },
  output: call.result,
});
const writeRegister: Translate<CasRegisterInput<unknown>, unknown> = (call) =>
  update(call, { kind: "write", value: call.required });

/** Whether an operation succeeded: a plain acknowledgement means yes. Undefined if it was not observed. */
export const succeeded = (call: RecordedCall): boolean | undefined =>
  call.result === undefined ? undefined : (call.agreed ?? true);

const getKey: Translate<KeyValueInput<unknown>, unknown> = (call) => ({
  input: { kind: "get", key: call.key },
  output: call.result,
});
const putKey: Translate<KeyValueInput<unknown>, unknown> = (call) =>
  update(call, { kind: "put", key: call.key, value: call.required });

const readsAndWrites = { get: getKey, read: getKey, r: getKey, put: putKey, write: putKey, w: putKey };

const casKey: Translate<KeyValueInput<unknown>, unknown> = (call) => {
  const [expected, value] = call.pair;
  if (call.operation.isAbsent === true) return { input: { kind: "get", key: call.key }, output: null };
  return { input: { kind: "cas", key: call.key, expected, value }, output: succeeded(call) };
};

export const kvModel: HistoryModel<unknown, KeyValueInput<unknown>, unknown> = {
  name: "kv",
  text: "a key-value store: get, put, append, cas, delete",
  isKeyed: true,
  functions: {
    ...readsAndWrites,
    append: (call) => update(call, { kind: "append", key: call.key, suffix: call.typed("string") }),
    cas: casKey,
    delete: (call) => ({ input: { kind: "delete", key: call.key }, output: call.agreed }),
  },
  specification: (initial = null) =>
    keyValue<unknown>(initial) as Specification<unknown, KeyValueInput<unknown>, unknown>,
};

export const casModel: HistoryModel<unknown, CasRegisterInput<unknown>, unknown> = {
  name: "cas-register",
  text: "one register with compare-and-set",
  functions: {
    read: readRegister,
    get: readRegister,
    r: readRegister,
    write: writeRegister,
    put: writeRegister,
    w: writeRegister,
    cas: (call) => {
      const [expected, value] = call.pair;
      if (call.operation.isAbsent === true) return { input: { kind: "read" }, output: null };
      return { input: { kind: "cas", expected, value }, output: succeeded(call) };
    },
  },
  keyed: { ...kvModel, name: "cas-register", functions: { ...readsAndWrites, cas: casKey } } as HistoryModel,
  specification: (initial = null) => casRegister<unknown>(initial),
};

const { cas: _cas, ...readWrite } = casModel.functions;

export const registerModel: HistoryModel<unknown, RegisterInput<unknown>, unknown> = {
  name: "register",
  text: "one register that is read and written",
  functions: readWrite as HistoryModel<unknown, RegisterInput<unknown>, unknown>["functions"],
  keyed: { ...kvModel, name: "register", functions: readsAndWrites } as HistoryModel,
  specification: (initial = null) => register<unknown>(initial),
};

const readList: Translate<ListAppendInput<unknown>, readonly unknown[]> = (call) => ({
  input: { kind: "read", key: call.key },
  output: call.list(),
});

/** Validates an initial value that must be a list of scalars. */
export const initialList = (model: string, initial: unknown = []): readonly (string | number)[] => {
  const isList = Array.isArray(initial) && initial.every((one) => typeof one === "string" || typeof one === "number");
  if (isList) return initial as readonly (string | number)[];
  throw new InitialValueError(model, "a list of text and numbers such as [1, 2]", initial);
};

export const listAppendModel: HistoryModel<unknown, ListAppendInput<unknown>, readonly unknown[]> = {
  name: "list-append",
  text: "lists that only grow, one a key, alone or in transactions",
  isKeyed: true,
  functions: {
    append: (call) => update(call, { kind: "append", key: call.key, value: call.scalar() }),
    read: readList,
    r: readList,
  },
  specification: (initial) =>
    listAppend<unknown>(initialList("list", initial)) as Specification<
      unknown,
      ListAppendInput<unknown>,
      readonly unknown[]
    >,
};
