import { equalContent } from "../content-equality.ts";
import { isZero } from "../formats/completions.ts";
import { isQuery, standardName } from "../formats/function-names.ts";
import { KeyNames } from "../formats/key-names.ts";
import type { CallNotes } from "../formats/reading-notes.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import type { Operation } from "../history.ts";
import type { HistoryModel, Translate, Translated } from "../models/history-model.ts";
import { historyModels } from "../models/history-models.ts";
import { ModelMismatch, RecordedCall } from "../models/recorded-call.ts";

/** An operation together with the record it came from. */
export interface SourcedOperation extends Operation<unknown, unknown> {
  readonly record: RecordedOperation;
}

/** The cast is safe, because checkers return the same operation objects that they were given. */
export const recordOf = (operation: Operation<unknown, unknown>): RecordedOperation =>
  (operation as SourcedOperation).record;

const listed = (names: readonly string[]): string => names.join(", ");

/** A hint that names the models that support all functions of a history. */
const hintFor = ({ operations }: RecordedHistory): string => {
  const names = new Set(operations.map(({ name }) => name ?? "txn"));
  const fitting = historyModels.filter(({ functions }) =>
    [...names].every((name) => Object.hasOwn(functions, standardName(name))),
  );
  const hints = names.has("txn") ? ["list-append", "rw-register"] : fitting.map(({ name }) => name);
  return hints.length === 0
    ? "; --functions OLD=NEW renames a function"
    : `; --model ${hints.join(" or ")} supports the functions of this history`;
};

const translationOf = (
  history: RecordedHistory,
  model: HistoryModel,
  { name = "txn", invokeOffset }: RecordedOperation,
): Translate<unknown, unknown> => {
  const named = (text: string) => (Object.hasOwn(model.functions, text) ? model.functions[text] : undefined);
  const translate = named(name) ?? model.other ?? named(standardName(name));
  if (translate === undefined) {
    throw history.source.error(
      `the model ${model.name} has no function "${name}": expected ${listed(Object.keys(model.functions))}${hintFor(history)}`,
      invokeOffset,
    );
  }
  return translate;
};

const translated = (
  history: RecordedHistory,
  model: HistoryModel,
  translate: Translate<unknown, unknown>,
  call: RecordedCall,
): Translated<unknown, unknown> => {
  const { name = "txn", invokeOffset, returnOffset, argument } = call.operation;
  try {
    const result = translate(call);
    const takesNone =
      argument !== null && model.other === undefined && (isQuery(name) || standardName(name) === "delete");
    if (takesNone && !isZero(call.argument) && !equalContent(call.argument, call.result))
      call.leaveUnchecked("the argument");
    return result;
  } catch (thrown) {
    if (!(thrown instanceof ModelMismatch)) throw thrown;
    const offset = thrown.isResult ? (returnOffset ?? invokeOffset) : invokeOffset;
    throw history.source.error(`${model.name}: ${thrown.message}, in ${name}`, offset);
  }
};

const operationOf = (record: RecordedOperation, { input, output }: Translated<unknown, unknown>): SourcedOperation => {
  const { process, invokedAt, invokeEvent, returnedAt, returnEvent } = record;
  const isIndeterminate = returnedAt === undefined || returnEvent === undefined;
  if (isIndeterminate)
    return { record, process, input, invokedAt, invokeEvent, ...(output === undefined ? {} : { output }) };
  return output === undefined
    ? { record, process, input, invokedAt, invokeEvent, returnedAt, returnEvent }
    : { record, process, input, invokedAt, invokeEvent, returnedAt, returnEvent, output };
};

/**
 * Translates a recorded history with a model, omitting failed operations. Throws `HistoryFormatError` if an operation
 * does not fit the model.
 */
export const objectOperations = (
  history: RecordedHistory,
  model: HistoryModel,
  notes?: CallNotes,
): readonly SourcedOperation[] => {
  const operations: SourcedOperation[] = [];
  const names = new KeyNames();
  const translations = new Map<string | undefined, Translate<unknown, unknown>>();
  for (const record of history.operations) {
    const translate = translations.getOrInsertComputed(record.name, () => translationOf(history, model, record));
    const call = new RecordedCall(record, model.isKeyed === true, names, history.clients?.get(record.process));
    const result = translated(history, model, translate, call);
    if (record.outcome === "fail") continue;
    for (const part of call.unchecked) notes?.add(record, `${part} is not checked`);
    if (result.parts?.length === 0) notes?.add(record, "the answer is false, so the call had no effect");
    for (const part of result.parts ?? [result]) operations.push(operationOf(record, part));
  }
  return operations;
};
