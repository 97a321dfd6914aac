import { describe } from "../../../model/plain/plain.ts";
import type { Specification } from "../specifications/specification.ts";
import { type HistoryModel, InitialValueError, type Translate } from "./history-model.ts";

/**
 * Unwraps a call that is recorded as a transaction with one micro-operation of the same name. For a `send` with the
 * value `[["send", key, value]]`, it returns `[key, value]`.
 */
const onlyPart = (name: string, value: unknown): readonly unknown[] | undefined =>
  Array.isArray(value) && value.length === 1 && Array.isArray(value[0]) && value[0][0] === name
    ? value[0].slice(1)
    : undefined;

const access: Translate<string, unknown> = (call) => {
  const { name = "txn", argument, key } = call.operation;
  if (key !== undefined) call.leaveUnchecked('the field "key"');
  const values = onlyPart(name, argument) ?? (argument === null ? [] : [argument]);
  const input = values.length === 0 ? name : `${name}(${values.map((value) => describe(value)).join(", ")})`;
  return { input, output: onlyPart(name, call.result)?.at(-1) ?? call.result };
};

const specification: Specification<null, string, unknown> = {
  name: "log",
  init: () => null,
  step: (state) => state,
  readOnly: () => true,
  describe: (input, output) => (output === undefined || output === null ? input : `${input} → ${describe(output)}`),
};

/** Kafka-style logs, one per key. The specification only formats operations; check-log.ts does the checking. */
export const kafkaModel: HistoryModel<null, string, unknown> = {
  name: "kafka",
  text: "logs of records, one a key: send, poll",
  usual: "log",
  functions: {
    send: access,
    poll: access,
    txn: access,
    assign: access,
    subscribe: access,
    crash: access,
    "debug-topic-partitions": access,
  },
  specification: (initial) => {
    if (initial === undefined) return specification;
    throw new InitialValueError("log", "no initial value, since a log begins empty", initial);
  },
};
