import { etcdRequest } from "./etcd-requests.ts";
import type { EventClock } from "./event-time.ts";
import type { Form } from "./form-scanner.ts";
import type { HistoryEvent } from "./history-event.ts";
import { fieldsOf } from "./map-events.ts";
import {
  isMap,
  isStartField,
  type OperationFields,
  operationOf,
  outcomes,
  withPlainOutput,
} from "./operation-fields.ts";
import type { SourceText } from "./source-text.ts";

/** Whether the first map of a text has keywords as keys. */
export const isEdnRecords = (text: string): boolean => /^[^{]*\{\s*:/.test(text);

/**
 * Whether the text has one record per operation, rather than one per event. This is so if the first record has a start
 * time and no record has the type "invoke".
 */
export const isOperationText = (text: string): boolean => {
  const [record = ""] = text.split("\n{", 1);
  if (/"type"\s*:\s*"invoke"|:type\s+:invoke/.test(text)) return false;
  const names = isEdnRecords(text) ? /:([\w-]+)\s+(?:-?\d|#inst|"\d)/g : /"(\w+)"\s*:/g;
  return [...record.matchAll(names)].some(([, name = ""]) => isStartField(name));
};

const int64Max = Number((1n << 63n) - 1n);

/** Whether an operation never completed. Some recorders write 0, -1 or the largest int64 instead of null. */
const hasNoEnd = ({ start, end = null }: OperationFields): boolean =>
  end === null || Number(end) >= int64Max || ((end === 0 || end === -1) && Number(start) > end);

/** The outcome of an operation. An error makes it indeterminate; only an explicit failure means "no effect". */
const typeOf = (source: SourceText, operation: OperationFields, offset: number): HistoryEvent["type"] => {
  const { error, outcome } = operation;
  const isUnfinished = hasNoEnd(operation);
  if (outcome === undefined || outcome === null) {
    const hasError = error !== undefined && error !== null && error !== "" && error !== false;
    return isUnfinished || hasError ? "info" : "ok";
  }
  const type = outcomes.get(String(outcome).toLowerCase());
  if (type !== undefined) return isUnfinished && type === "ok" ? "info" : type;
  throw source.error(`expected the outcome to be ok, fail or info, found ${JSON.stringify(outcome)}`, offset);
};

const eventsOf = (
  source: SourceText,
  clock: EventClock,
  operation: OperationFields,
  offset: number,
): readonly HistoryEvent[] => {
  const { client, f, key, value = null, output, start, end } = operation;
  if (typeof f !== "string") {
    const found = f === undefined ? "none" : JSON.stringify(f);
    throw source.error(`expected this operation to name its function, as "op", found ${found}`, offset);
  }
  const timeOf = (time: unknown, what: string): number => {
    const found = clock.fromNanoseconds(time);
    if (found !== undefined) return found;
    throw source.error(`expected the ${what} of this operation to be a time, found ${JSON.stringify(time)}`, offset);
  };
  const type = typeOf(source, operation, offset);
  const shared = { client: client ?? undefined, name: f, key: key ?? undefined, offset };
  const call: HistoryEvent = { ...shared, type: "invoke", value, atMs: timeOf(start, "start"), isWhole: true };
  if (type === "info") return [call];
  const atMs = hasNoEnd(operation) ? call.atMs! : timeOf(end, "end");
  if (atMs < call.atMs!) throw source.error("this operation ends before it starts", offset);
  return [call, { ...shared, type, value: output === undefined ? value : output, atMs, call }];
};

/** Reads a history with one record per operation, each with a start and an end time. */
export const operationEvents = (
  source: SourceText,
  forms: readonly Form[],
  clock: EventClock,
): readonly HistoryEvent[] => {
  const operations = forms.map((form): OperationFields => {
    const fields = fieldsOf(source, form);
    return etcdRequest(source, fields, form.offset) ?? operationOf(fields);
  });
  // If clients write maps as values, a map in a result is such a value. It must not be unpacked like `{Value, Ok}`.
  const writesMaps = operations.some(({ value }) => isMap(value));
  return operations.flatMap((operation, at) =>
    eventsOf(source, clock, writesMaps ? operation : withPlainOutput(operation), forms[at]!.offset),
  );
};
