import { equalContent } from "../content-equality.ts";
import { completionOf, errorInValue, ignoresExistence, isStatus, isZero, keyOf } from "./completions.ts";
import { flagOf } from "./flags.ts";
import type { Form } from "./form-scanner.ts";
import { isQuery } from "./function-names.ts";
import type { HistoryEvent } from "./history-event.ts";
import { withStatusField } from "./outcome-words.ts";
import type { Reading } from "./reading.ts";
import {
  eventFields,
  type Field,
  type Fields,
  fieldsOf,
  isMap,
  leaveUnread,
  type RecordFields,
} from "./record-fields.ts";
import { assertOneAnswer, contradicts, rivalsError } from "./rival-answers.ts";
import type { SourceText } from "./source-text.ts";

type Draft = { -readonly [Name in keyof HistoryEvent]: HistoryEvent[Name] };

const types: ReadonlySet<unknown> = new Set(["invoke", "ok", "fail", "info"]);

const typeOf = (source: SourceText, fields: Fields, { type, status }: RecordFields, offset: number): Draft["type"] => {
  const word = type ?? status;
  const plain = types.has(word) || typeof word !== "string" ? word : word.replace(/^:/, "").toLowerCase();
  if (types.has(plain)) return plain as Draft["type"];
  if ("valid?" in fields || "valid" in fields) {
    throw source.error("this is the verdict of a checker, not a history: give the history.edn beside it", offset);
  }
  const found = type === undefined ? "none" : JSON.stringify(type);
  throw source.error(`expected the type of this event to be invoke, ok, fail or info, found ${found}`, offset);
};

/** Marks the `unused` fields of a record as unread, unless they are empty. */
const leaveOut = (fields: Fields, record: RecordFields, ...unused: readonly Field[]): void => {
  for (const field of unused) if (!isZero(record[field])) leaveUnread(record, eventFields.nameOf(fields, field)!);
};

const hasDetails = ({ status, success, error, exists, unknown }: RecordFields): boolean =>
  (status ?? success ?? error ?? exists ?? unknown) !== undefined;

/** Reads the events of one text. It remembers each client's last call, to interpret its completion. */
class EventReader {
  readonly #source: SourceText;
  readonly #reading: Reading;
  readonly #calls = new Map<unknown, HistoryEvent>();

  constructor(source: SourceText, reading: Reading) {
    this.#source = source;
    this.#reading = reading;
  }

  read(form: Form): HistoryEvent {
    const { offset } = form;
    const fields = fieldsOf(this.#source, form);
    const record = eventFields.read(fields);
    assertOneAnswer(this.#source, eventFields, form, record);
    const event: Draft = {
      client: record.client ?? undefined,
      type: typeOf(this.#source, fields, record, offset),
      name: this.#reading.functionOf(this.#source, record.f, offset),
      key: record.key ?? undefined,
      value: null,
      atMs: this.#timeOf(fields, record),
      offset,
    };
    if (event.type === "invoke") this.#invoke(event, fields, record);
    else this.#complete(event, fields, record);
    if (flagOf(record.final) === true) event.isFinal = true;
    if (flagOf(record.rewinds) === true) event.rewinds = true;
    const unread = this.#reading.countUnread(record.unread);
    if (unread !== undefined) event.unread = unread;
    const extras = this.#reading.extrasOf(fields, record.unread);
    if (extras !== undefined) this.#keepExtras(event, extras);
    return event;
  }

  #keepExtras(event: Draft, extras: Fields): void {
    if (event.type === "invoke") {
      event.callExtras = extras;
      return;
    }
    const asked = this.#calls.get(event.client)?.callExtras;
    const added = Object.entries(extras).filter(([name, value]) => !equalContent(value, asked?.[name]));
    if (added.length > 0) event.answerExtras = Object.fromEntries(added);
  }

  #timeOf(fields: Fields, record: RecordFields): number | undefined {
    const { clock } = this.#reading;
    const isMs = record.atMs !== undefined && record.atMs !== null;
    const atMs = isMs ? clock.fromMilliseconds(record.atMs) : clock.fromNanoseconds(record.atNs);
    if (isMs || atMs === undefined) leaveOut(fields, record, "atNs");
    if (atMs === undefined) leaveOut(fields, record, "atMs");
    return atMs;
  }

  #invoke(event: Draft, fields: Fields, record: RecordFields): void {
    const { value, input, output } = record;
    this.#calls.set(event.client, event);
    event.value = value ?? input ?? null;
    if (value === undefined && input === undefined) event.hasNoValue = true;
    if (Array.isArray(input) && event.value === input) event.listField = eventFields.nameOf(fields, "input")!;
    if (input !== undefined && event.value !== input) leaveOut(fields, record, "input");
    if (output !== undefined || hasDetails(record))
      leaveOut(fields, record, "output", "error", "success", "exists", "unknown");
  }

  #complete(event: Draft, fields: Fields, record: RecordFields): void {
    const { value, output, input } = record;
    const call = this.#calls.get(event.client);
    const name = event.name ?? call?.name ?? "txn";
    // If a completion has both `value` and `output`, `value` usually repeats the argument and `output` is the answer.
    // But if `value` differs from the argument, or an update's `output` is a map, then `value` is the answer and
    // `output` is the client library's raw response.
    const isEcho = (): boolean => equalContent(value, call?.value) && (isQuery(name) || !isMap(output));
    event.value = output === undefined ? (value ?? null) : (value ?? null) === null || isEcho() ? output : value;
    if (event.type === "ok" && contradicts(output, event.value)) {
      const [first, second] = (["value", "output"] as const).map((field) => eventFields.nameOf(fields, field)!);
      throw rivalsError(this.#source, first!, second!, event.offset);
    }
    if (output !== undefined && event.value !== output) leaveOut(fields, record, "output");
    if (output !== undefined && event.value === output) event.isOutput = true;
    if (output === undefined && value === undefined) event.hasNoValue = true;
    if (input !== undefined && input !== null) event.echo = input;
    record.error ??= errorInValue(name, event.type, event.value);
    const answered = { event, name, argument: call?.value, answer: event.value };
    if (hasDetails(record)) this.#readDetails(event, name, fields, record);
    this.#reading.countBlanks(fields, eventFields, answered, record.unread);
  }

  #readDetails(event: Draft, name: string, fields: Fields, record: RecordFields): void {
    const call = this.#calls.get(event.client);
    // The event's type already says how the call ended. An unrecognized status is therefore left unread, and is not an
    // error.
    for (const field of ["status", "success"] as const) {
      if (isStatus(record[field]) || (field === "success" && flagOf(record.success) !== undefined)) continue;
      leaveOut(fields, record, field);
      record[field] = undefined;
    }
    const key = keyOf(event.key ?? call?.key, call?.value);
    const details = { name, key, value: event.value, offset: event.offset, fields };
    const completion = completionOf(this.#source, { ...record, type: event.type }, details);
    if (ignoresExistence(name, record, completion)) leaveUnread(record, eventFields.nameOf(fields, "exists")!);
    Object.assign(event, completion);
  }
}

/** Reads a history with one map per event, as in Jepsen, Knossos, Elle and our JSON Lines format. */
export const mapEvents = (source: SourceText, forms: readonly Form[], reading: Reading): readonly HistoryEvent[] => {
  const reader = new EventReader(source, reading);
  const kept = reading.withoutIgnored(forms, eventFields);
  return withStatusField(source, kept, eventFields, reading).map((form) => reader.read(form));
};
