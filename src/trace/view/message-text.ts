/*
 * What a message says, as people would say it: `prepare(3)`, `vote yes`, `"m1"`. The layers of a stack put each message
 * into one of their own, with tags and counters by which they find it again; these envelopes are left out.
 */

import { describe } from "../../model/index.ts";
import { prototypeOf } from "../../model/plain/realm.ts";

interface Fields {
  readonly [field: string]: unknown;
}

/** Fields in which a layer carries the message of the layer above it. */
const carried: readonly string[] = ["message", "body", "relayed", "numbered", "invocation", "question", "answer"];

/** What a layer writes beside the message that it carries. Alone they are all that the message says, and stay. */
const counters: ReadonlySet<string> = new Set([
  ..."origin sequence session life incarnation binding call id doneBelow deadline signer proof to".split(" "),
]);

/** Kinds that only say that a message is carried, and those that do where it has a kind of its own. */
const carriers: ReadonlySet<unknown> = new Set([undefined, "data", "message"]);
const carriersOfKinds: ReadonlySet<unknown> = new Set(["request", "reply"]);

const DEPTH_MAX = 8;
const ITEMS_MAX = 20;
/** So many first letters say that a field is named like its message: `vote {vote: "yes"}`, `decide {decision: "commit"}`. */
const STEM_LENGTH = 4;

const fieldsOf = (value: unknown): Fields | undefined => {
  if (typeof value !== "object" || value === null) return undefined;
  const prototype = prototypeOf(value);
  return prototype === Object.prototype ? (value as Fields) : undefined;
};

const carriedIn = (fields: Fields): string | undefined => carried.find((name) => fields[name] !== undefined);

/** The fields of a message that carries another, without the counters. */
const saidBeside = (fields: Fields, name: string): Fields =>
  Object.fromEntries(
    Object.entries(fields).filter(([field]) => field !== name && field !== "kind" && !counters.has(field)),
  );

/** Takes a value out of its envelopes, at every depth. What an envelope says beside its content stays, after it. */
const unwrapped = (value: unknown, depth = 0): unknown => {
  if (depth === DEPTH_MAX) return value;
  if (Array.isArray(value)) {
    const items = value.slice(0, ITEMS_MAX).map((item: unknown) => unwrapped(item, depth + 1));
    return [...items, ...value.slice(ITEMS_MAX)];
  }
  const fields = fieldsOf(value);
  if (fields === undefined) return value;
  const name = carriedIn(fields);
  if (name === undefined)
    return Object.fromEntries(Object.entries(fields).map(([field, inner]) => [field, unwrapped(inner, depth + 1)]));
  const { kind } = fields;
  const content = unwrapped(fields[name], depth + 1);
  const inner = fieldsOf(content);
  const beside = saidBeside(fields, name);
  const isEnvelope = carriers.has(kind) || (carriersOfKinds.has(kind) && typeof inner?.["kind"] === "string");
  if (!isEnvelope) return { kind, [name]: content, ...beside };
  if (Object.keys(beside).length === 0) return content;
  return inner === undefined ? { [name]: content, ...beside } : { ...inner, ...beside };
};

const isNamedAlike = (kind: string, field: string): boolean =>
  kind.slice(0, STEM_LENGTH).toLowerCase() === field.slice(0, STEM_LENGTH).toLowerCase();

/** `ballot 3, value "a"`; a text that is carried needs no name. */
const listed = (fields: Fields, limit: number): string =>
  Object.entries(fields)
    .map(([name, value]) =>
      carried.includes(name) && typeof value === "string"
        ? describe(value, limit)
        : `${name} ${describe(value, limit)}`,
    )
    .join(", ");

/** What a message of a kind says: the fields of its only field, if that has some, and the value of a single one. */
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

/** A message in words, with each value of it in at most `limit` characters. */
export const messageText = (body: unknown, limit: number): string => {
  const content = unwrapped(body);
  const fields = fieldsOf(content);
  if (fields === undefined || Object.keys(fields).length === 0) return describe(content, limit);
  const { kind, ...rest } = fields;
  return typeof kind === "string" ? kind + argumentsText(kind, rest, limit) : listed(fields, limit);
};
