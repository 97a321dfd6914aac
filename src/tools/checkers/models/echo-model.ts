import { describe } from "../../../model/plain/plain.ts";
import { equalContent } from "../content-equality.ts";
import { contentText } from "../formats/key-names.ts";
import { isMap } from "../formats/record-fields.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { type HistoryModel, InitialValueError, type Translate } from "./history-model.ts";
import { ModelMismatch } from "./recorded-call.ts";

interface Input {
  readonly payload: unknown;
}

const specification: Specification<null, Input, unknown> = {
  name: "echo service",
  init: () => null,
  step: (state, { payload }, output) => (output === undefined || equalContent(payload, output) ? state : illegal),
  keyOf: ({ payload }) => contentText(payload),
  readOnly: () => true,
  describe: ({ payload }, output) =>
    `echo(${describe(payload)})${output === undefined ? "" : ` → ${describe(output)}`}`,
};

const echo: Translate<Input, unknown> = (call) => {
  const { key, argument, result, outcome, hasNoArgument, hasNoResult } = call.operation;
  if (key !== undefined) call.leaveUnchecked("the key");
  if (hasNoArgument === true) throw new ModelMismatch('expected a value, as "value" or "input", found none', false);
  const input = { payload: argument };
  if (outcome !== "ok") return { input, output: undefined };
  if (hasNoResult === true) throw new ModelMismatch('expected the reply, as "output" or in a completion', true);
  // Maelstrom records the whole body of the reply.
  const isBody = isMap(result) && "echo" in result && !equalContent(result, argument);
  return { input, output: isBody ? result["echo"] : result };
};

/** A service that must return each payload unchanged, as in Maelstrom's first workload. */
export const echoModel: HistoryModel<null, Input, unknown> = {
  name: "echo",
  text: "a service that returns what it receives: echo",
  // A payload that is a pair must not be taken for a key and a value.
  isKeyed: true,
  functions: { echo },
  specification: (initial) => {
    if (initial === undefined) return specification;
    throw new InitialValueError("service without state", "no initial value", initial);
  },
};
