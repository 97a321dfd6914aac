/*
 * Each layer of a stack wraps the message from the layer above in an envelope with its own sequence numbers and ids.
 * Envelopes are recognized by their field names and stripped, so that the protocol's own message remains.
 */

import { prototypeOf } from "../../../model/plain/realm.ts";

/** The fields of a plain object. */
export interface Fields {
  readonly [field: string]: unknown;
}

/** Fields in which an envelope holds the message of the layer above. */
export const payloadFields: readonly string[] = "message body relayed numbered invocation question answer".split(" ");

/** Bookkeeping fields of envelopes. They are hidden only in an object that also has a payload field. */
const bookkeepingFields: ReadonlySet<string> = new Set(
  "origin sequence session life incarnation binding call id doneBelow deadline signer proof to".split(" "),
);

/** Kinds that always denote an envelope. */
const envelopeKinds: ReadonlySet<unknown> = new Set([undefined, "data", "message"]);
/** Kinds that denote an envelope only if the payload has its own kind. */
const conditionalEnvelopeKinds: ReadonlySet<unknown> = new Set(["request", "reply"]);

const ENVELOPES_MAX = 8;

/** The fields of a value, if it is a plain object. */
export const fieldsOf = (value: unknown): Fields | undefined =>
  typeof value === "object" && value !== null && prototypeOf(value) === Object.prototype
    ? (value as Fields)
    : undefined;

/** The process that signed a value, if it is the result of `io.sign`. */
export const signerOf = (value: unknown): number | undefined => {
  const { signer, body } = fieldsOf(value) ?? {};
  return typeof signer === "number" && body !== undefined ? signer : undefined;
};

/** Whether a value is a list of signed parts. */
export const isCertificate = (value: unknown): value is readonly unknown[] =>
  Array.isArray(value) && value.length > 0 && value.every((item) => signerOf(item) !== undefined);

const payloadFieldOf = (fields: Fields): string | undefined => payloadFields.find((name) => fields[name] !== undefined);

/** The fields that a reader needs: the payload first, and no kind, bookkeeping or undefined field. */
export const shownFields = (fields: Fields): readonly (readonly [name: string, value: unknown])[] => {
  const payload = payloadFieldOf(fields);
  const isHidden = (name: string): boolean =>
    (name === "kind" && typeof fields[name] === "string") ||
    (payload !== undefined && (name === payload || bookkeepingFields.has(name)));
  const others = Object.entries(fields).filter(([name, value]) => value !== undefined && !isHidden(name));
  return payload === undefined ? others : [[payload, fields[payload]], ...others];
};

/** Strips the envelopes around a value. Any other fields of an envelope are appended to its payload. */
export const unwrapped = (value: unknown, depth = 0): unknown => {
  const fields = fieldsOf(value);
  const name = fields && payloadFieldOf(fields);
  if (fields === undefined || name === undefined || depth === ENVELOPES_MAX) return value;
  const { kind } = fields;
  const content = unwrapped(fields[name], depth + 1);
  const inner = fieldsOf(content);
  const isEnvelope =
    envelopeKinds.has(kind) || (conditionalEnvelopeKinds.has(kind) && typeof inner?.["kind"] === "string");
  if (!isEnvelope) return value;
  // If a call has no kind, use "question" or "answer" as its kind. Otherwise the two would look alike, since both may
  // consist of a timestamp and a value.
  const isUnnamedCall = kind === undefined && "call" in fields && inner !== undefined && !("kind" in inner);
  if (isUnnamedCall && (name === "question" || name === "answer")) return { ...fields, kind: name };
  const extras = shownFields(fields).slice(1);
  return extras.length === 0 ? content : { ...(inner ?? { [name]: content }), ...Object.fromEntries(extras) };
};
