import type { EventClock } from "./event-time.ts";
import type { Form } from "./form-scanner.ts";
import type { HistoryEvent } from "./history-event.ts";
import type { SourceText } from "./source-text.ts";

const types: ReadonlySet<unknown> = new Set(["invoke", "ok", "fail", "info"]);

export interface Fields {
  readonly [name: string]: unknown;
}

/** The fields of a parsed value. Throws if the value is not a map. */
export const fieldsOf = (source: SourceText, { value, offset }: Form): Fields => {
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Fields;
  throw source.expected("a map with process, type, f and value", offset);
};

const eventOf = (source: SourceText, clock: EventClock, form: Form): HistoryEvent => {
  const fields = fieldsOf(source, form);
  const { client, process = client, type, f: name, key, value, at, timestamp, time = timestamp } = fields;
  const { offset } = form;
  if (!types.has(type)) {
    if ("valid?" in fields || "valid" in fields) {
      throw source.error("this is the verdict of a checker, not a history: give the history.edn beside it", offset);
    }
    const found = type === undefined ? "none" : JSON.stringify(type);
    throw source.error(`expected the type of this event to be invoke, ok, fail or info, found ${found}`, offset);
  }
  if (name !== undefined && name !== null && typeof name !== "string") {
    throw source.error(`expected the function f of this event to be a name, found ${JSON.stringify(name)}`, offset);
  }
  const isFinal = (fields["final?"] ?? fields["final"]) === true;
  return {
    client: process ?? undefined,
    type: type as "invoke" | "ok" | "fail" | "info",
    name: name ?? undefined,
    key: key ?? undefined,
    value: value ?? null,
    atMs: at === undefined || at === null ? clock.fromNanoseconds(time) : clock.fromMilliseconds(at),
    offset,
    ...(isFinal ? { isFinal } : {}),
  };
};

/** Reads a history with one map per event, as in Jepsen, Knossos, Elle and our JSON Lines format. */
export const mapEvents = (source: SourceText, forms: readonly Form[], clock: EventClock): readonly HistoryEvent[] =>
  forms.map((form) => eventOf(source, clock, form));
