import { equalContent } from "../content-equality.ts";
import {
  type Completion,
  completionOf,
  ignoresExistence,
  isFilled,
  isOutcome,
  isZero,
  keyOf,
  usesExistence,
} from "./completions.ts";
import { answerAndError, doubtOf } from "./doubts.ts";
import { etcdRequest } from "./etcd-requests.ts";
import { flagOf } from "./flags.ts";
import type { Form } from "./form-scanner.ts";
import { isQuery, standardName } from "./function-names.ts";
import type { HistoryEvent } from "./history-event.ts";
import { unpackInput, unpackOutputs } from "./nested-fields.ts";
import { withStatusField } from "./outcome-words.ts";
import type { Reading } from "./reading.ts";
import {
  type Fields,
  fieldsOf,
  isMap,
  leaveUnread,
  operationFields,
  plainName,
  type RecordFields,
} from "./record-fields.ts";
import { assertOneAnswer, rivalsError } from "./rival-answers.ts";
import type { SourceText } from "./source-text.ts";

/** Whether the first map of a text has keywords as keys. */
export const isEdnRecords = (text: string): boolean => /^[^{]*\{\s*:/.test(text);

/**
 * Whether the text has one record per operation, rather than one per event. This is so if the first record has a start
 * time and no record has the type "invoke".
 */
export const isOperationText = (text: string): boolean => {
  const [record = ""] = text.split("\n{", 1);
  if (/"type"\s*:\s*"invoke"|:type\s+:invoke/i.test(text)) return false;
  const names = isEdnRecords(text) ? /:([\w-]+)\s+(?:-?\d|#inst|"\d)/g : /"([\w -]+)"\s*:/g;
  return [...record.matchAll(names)].some(([, name = ""]) => operationFields.fieldOf(name) === "start");
};

/** The same test as `isOperationText`, for records that are already parsed. */
export const isOperationRecords = (source: SourceText, forms: readonly Form[]): boolean => {
  const records = forms.slice(0, recordsExaminedMax).map((form) => operationFields.read(fieldsOf(source, form)));
  return records.some(({ start }) => start !== undefined) && !records.some(({ type }) => /^:?invoke$/i.test(`${type}`));
};

const recordsExaminedMax = 100;

const int64Max = Number((1n << 63n) - 1n);

/** Whether an operation never completed. Some recorders write 0, -1, the largest int64 or Go's zero time for that. */
const hasNoEnd = ({ start, end = null }: RecordFields): boolean =>
  end === null ||
  end === "" ||
  end === "0001-01-01T00:00:00Z" ||
  Number(end) >= int64Max ||
  ((end === 0 || end === -1) && Number(start) > end);

/**
 * Throws if the names of the start and end fields indicate different units, because the two times are compared without
 * conversion.
 */
const assertOneUnit = (source: SourceText, fields: Fields, offset: number): void => {
  const names = (["start", "end"] as const).map((field) => operationFields.nameOf(fields, field) ?? "");
  const [first, second] = names.map((name) => /(?:ns|us|ms)$/.exec(plainName(name).replace("nanos", "ns"))?.[0]);
  if (first === undefined || second === undefined || first === second) return;
  throw source.error(`expected ${names.join(" and ")} in the same unit`, offset);
};

/**
 * Whether a query has two different answers, one in `value` and one in `output`. A `value` that repeats the key is not
 * an answer.
 */
const hasTwoAnswers = ({ key, value, output = null }: RecordFields): boolean =>
  isFilled(value) && output !== null && !isMap(output) && !equalContent(value, output) && !equalContent(value, key);

/** Normalizes a record, so that its function is in `f`, its argument in `value` and its answer in `output`. */
const recordOf = (source: SourceText, form: Form, reading: Reading): RecordFields => {
  const fields = fieldsOf(source, form);
  const record = etcdRequest(source, fields, form.offset) ?? operationFields.read(fields);
  assertOneAnswer(source, operationFields, form, record);
  // Some recorders put the function in `type`.
  if (record.f === undefined && record.type !== undefined && !isOutcome(record.type)) {
    record.f = record.type;
    record.type = undefined;
  }
  const { value: recorded } = record;
  unpackInput(source, record, form.offset);
  const name = reading.functionOf(source, record.f, form.offset);
  if (name === undefined) {
    throw source.error('expected this operation to name its function, as "op", found none', form.offset);
  }
  record.f = name;
  const { input, value, output } = record;
  if (isQuery(name) && value === recorded && value !== input && hasTwoAnswers(record)) {
    const [first, second] = (["value", "output"] as const).map((field) => operationFields.nameOf(fields, field)!);
    throw rivalsError(source, first!, second!, form.offset);
  }
  if (input !== undefined && input !== null) {
    if (output === undefined) record.output = value;
    else if (!isZero(value) && value !== input) leaveUnread(record, operationFields.nameOf(fields, "value")!);
    record.value = input;
  } else if (isQuery(name) && (output === undefined || (output === null && !isZero(value)))) record.output = value;
  else if (value === undefined) record.value = input;
  return record;
};

/**
 * Whether a record without an end time nevertheless has an answer. A zero output does not count, because it may be the
 * field's default. Neither does an output that repeats an update's argument.
 */
const hasAnswer = ({ f, value, output, exists }: RecordFields, completion: Completion): boolean => {
  if (completion.type === "info") return false;
  if (completion.error !== undefined || (flagOf(exists) === true && usesExistence(f as string))) return true;
  return !isZero(output) && (isQuery(f as string) || !equalContent(output, value));
};

/**
 * Handles an update whose outcome was read as unknown, but whose record has an answer. The answer suggests that the
 * update was executed, so the update is read as successful and marked with a `Doubt`.
 */
const withAnswerOfUpdate = ({ f, type, value, output }: RecordFields, completion: Completion): Completion => {
  const isSum = typeof output === "number" && standardName(f as string).endsWith("add");
  const isAnswer =
    (output === true || isSum || Array.isArray(output)) && !isZero(output) && !equalContent(output, value);
  if (completion.type !== "info" || type === "info" || isQuery(f as string) || !isAnswer) return completion;
  return { ...completion, type: "ok", doubt: answerAndError };
};

const invalidTime = (time: unknown, what: string): string => {
  const expected = "a number, or a date and time such as 2026-01-05 10:00:00.25";
  const remedy = /^\d+,\d+$/.test(`${time}`) ? ": write numbers with a decimal point, and without commas" : "";
  return `expected the ${what} to be ${expected}, found ${JSON.stringify(time) ?? "none"}${remedy}`;
};

/**
 * The value of the completion: the output if there is one, and otherwise the argument. A query's argument list is
 * replaced by null, so that it is not mistaken for the answer.
 */
const completionValueOf = ({ f, input, value = null, output }: RecordFields): unknown => {
  if (output !== undefined) return output;
  return isQuery(f as string) && Array.isArray(input) && input.length <= 1 ? null : value;
};

const eventsOf = (source: SourceText, reading: Reading, record: RecordFields, form: Form): readonly HistoryEvent[] => {
  const { offset } = form;
  const { client, key, value = null, output, start, end } = record;
  const name = record.f as string;
  const fields = fieldsOf(source, form);
  const timeOf = (time: unknown, what: string): number => {
    const found = reading.clock.fromNanoseconds(time);
    if (found !== undefined) return found;
    throw source.error(invalidTime(time, what), offset);
  };
  const shared = { client: client ?? undefined, name, key: key ?? undefined, offset };
  const call: { -readonly [Name in keyof HistoryEvent]: HistoryEvent[Name] } = {
    ...shared,
    type: "invoke",
    value,
    atMs: timeOf(start, "start"),
    isWhole: true,
  };
  if (record.value === undefined) call.hasNoValue = true;
  if (flagOf(record.final) === true) call.isFinal = true;
  if (flagOf(record.rewinds) === true) call.rewinds = true;
  if (Array.isArray(record.input)) call.listField = operationFields.nameOf(fields, "input") ?? "input";
  const details = { name, key: keyOf(key, value), value: completionValueOf(record), offset, fields };
  const completion = withAnswerOfUpdate(record, completionOf(source, record, details));
  if (ignoresExistence(name, record, completion))
    leaveUnread(record, operationFields.nameOf(fields, "exists") ?? "output.exists");
  const unread = reading.countUnread(record.unread);
  if (unread !== undefined) call.unread = unread;
  const extras = reading.extrasOf(fields, record.unread);
  if (extras !== undefined) {
    call.answerExtras = extras;
    call.callExtras = extras;
  }
  const event = {
    ...shared,
    ...completion,
    call,
    ...(output === undefined ? { hasNoValue: true } : { isOutput: true }),
  };
  if (completion.type === "info" || hasNoEnd(record)) {
    if (completion.type === "fail") return [call, { ...event, atMs: call.atMs }];
    // The call was answered at an unknown time, so put its response at the very end of the history.
    if (hasAnswer(record, completion))
      return [call, { ...event, atMs: Number.POSITIVE_INFINITY, doubt: doubtOf("it has an answer without an end") }];
    const { error } = completion;
    return [call, { ...shared, type: "info", value: event.value, atMs: call.atMs, call, ...(error && { error }) }];
  }
  const atMs = timeOf(end, "end");
  if (atMs < call.atMs!) throw source.error("this operation ends before it starts", offset);
  const answered = { ...event, atMs };
  reading.countBlanks(
    fields,
    operationFields,
    { event: answered, name, argument: value, answer: output },
    record.unread,
  );
  return [call, answered];
};

/** Reads a history with one record per operation, each with a start and an end time. */
export const operationEvents = (
  source: SourceText,
  recorded: readonly Form[],
  reading: Reading,
): readonly HistoryEvent[] => {
  const forms = reading.withoutIgnored(recorded, operationFields);
  const [first] = forms;
  if (first !== undefined) assertOneUnit(source, fieldsOf(source, first), first.offset);
  const records = withStatusField(source, forms, operationFields, reading).map((form) =>
    recordOf(source, form, reading),
  );
  unpackOutputs(records);
  return records.flatMap((record, at) => eventsOf(source, reading, record, forms[at]!));
};
