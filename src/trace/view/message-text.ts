/*
 * Formats a message for people: `prepare(3)`, `vote yes`, `"m1"`. Each layer of a stack wraps the message from the
 * layer above in an envelope with its own sequence numbers and ids. Envelopes are recognized by their field names and
 * stripped, so that the protocol's own message remains.
 */

import { describe } from "../../model/index.ts";
import { prototypeOf } from "../../model/plain/realm.ts";

interface Fields {
  readonly [field: string]: unknown;
}

/** Fields in which an envelope holds the message of the layer above. */
const payloadFields: readonly string[] = ["message", "body", "relayed", "numbered", "invocation", "question", "answer"];

/** Bookkeeping fields of envelopes. They are hidden only in an object that also has a payload field. */
const bookkeepingFields: ReadonlySet<string> = new Set([
  ..."origin sequence session life incarnation binding call id doneBelow deadline signer proof to".split(" "),
]);

/** Kinds that always denote an envelope. */
const envelopeKinds: ReadonlySet<unknown> = new Set([undefined, "data", "message"]);
/** Kinds that denote an envelope only if the payload has its own kind. */
const conditionalEnvelopeKinds: ReadonlySet<unknown> = new Set(["request", "reply"]);

const DEPTH_MAX = 8;
const ITEMS_MAX = 20;
/** A field is named like its message if this many first letters match: `decide {decision: "commit"}`. */
const STEM_LENGTH = 4;

const fieldsOf = (value: unknown): Fields | undefined => {
  if (typeof value !== "object" || value === null) return undefined;
  const prototype = prototypeOf(value);
  return prototype === Object.prototype ? (value as Fields) : undefined;
};

const payloadFieldOf = (fields: Fields): string | undefined => payloadFields.find((name) => fields[name] !== undefined);

/** The fields of an envelope other than its payload, kind and bookkeeping. */
const extraFields = (fields: Fields, name: string): Fields =>
  Object.fromEntries(
    Object.entries(fields).filter(([field]) => field !== name && field !== "kind" && !bookkeepingFields.has(field)),
  );

/** Strips envelopes recursively. Any other fields of an envelope are appended to its payload. */
const unwrapped = (value: unknown, depth = 0): unknown => {
  if (depth === DEPTH_MAX) return value;
  if (Array.isArray(value)) {
    const items = value.slice(0, ITEMS_MAX).map((item: unknown) => unwrapped(item, depth + 1));
    return [...items, ...value.slice(ITEMS_MAX)];
  }
  const fields = fieldsOf(value);
  if (fields === undefined) return value;
  const name = payloadFieldOf(fields);
  if (name === undefined)
    return Object.fromEntries(Object.entries(fields).map(([field, inner]) => [field, unwrapped(inner, depth + 1)]));
  const { kind } = fields;
  const content = unwrapped(fields[name], depth + 1);
  const inner = fieldsOf(content);
  const extras = extraFields(fields, name);
  const isEnvelope =
    envelopeKinds.has(kind) || (conditionalEnvelopeKinds.has(kind) && typeof inner?.["kind"] === "string");
  if (!isEnvelope) return { kind, [name]: content, ...extras };
  if (Object.keys(extras).length === 0) return content;
  return inner === undefined ? { [name]: content, ...extras } : { ...inner, ...extras };
};

const isNamedAlike = (kind: string, field: string): boolean =>
  kind.slice(0, STEM_LENGTH).toLowerCase() === field.slice(0, STEM_LENGTH).toLowerCase();

/** Lists fields: `ballot 3, value "a"`. A string payload is shown without its field name. */
const listed = (fields: Fields, limit: number): string =>
  Object.entries(fields)
    .map(([name, value]) =>
      payloadFields.includes(name) && typeof value === "string"
        ? describe(value, limit)
        : `${name} ${describe(value, limit)}`,
    )
    .join(", ");

/** Formats the fields of a message. A single field is shown without its name, and flattened if it is an object. */
const argumentsText = (kind: string, fields: Fields, limit: number): string => {
  const entries = Object.entries(fields);
  const [only] = entries;
  if (only === undefined) return "";
  if (entries.length > 1) return `(${listed(fields, limit)})`;
  const [name, value] = only;
  if (typeof value === "string" && isNamedAlike(kind, name) && /^\w+$/.test(value)) return ` ${value}`;
  const inner = fieldsOf(value);
  return inner === undefined || Object.keys(inner).length === 0
    ? `(${describe(value, limit)})`
    : typeof inner["kind"] === "string"
      ? `(${messageText(inner, limit)})`
      : `(${listed(inner, limit)})`;
};

/** Formats a message, truncating each value to `limit` characters. */
export const messageText = (body: unknown, limit: number): string => {
  const content = unwrapped(body);
  const fields = fieldsOf(content);
  if (fields === undefined || Object.keys(fields).length === 0) return describe(content, limit);
  const { kind, ...rest } = fields;
  return typeof kind === "string" ? kind + argumentsText(kind, rest, limit) : listed(fields, limit);
};
