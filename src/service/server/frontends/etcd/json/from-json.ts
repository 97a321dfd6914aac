// Parses requests in the JSON mapping of proto3. As in etcd, unknown fields are ignored, since newer clients may send
// them.
import Long from "long";
import type { MessageName } from "../schema/message-types.ts";
import { ownStatus, type Status } from "../statuses.ts";
import { isMessage, type JsonField, jsonFieldsOf } from "./json-fields.ts";

const ranges: Readonly<Record<string, readonly [bigint, bigint]>> = {
  int64: [-(2n ** 63n), 2n ** 63n - 1n],
  uint64: [0n, 2n ** 64n - 1n],
  enum: [-(2n ** 31n), 2n ** 31n - 1n],
};

/** The error for an invalid field. It never quotes the value, which may be a password. */
const invalid = ({ name }: JsonField, expected: string): Status =>
  ownStatus("invalidArgument", `the field ${name} must be ${expected}`);

/** An integer may be a number or a string, and may have a fraction or an exponent, as in 1.0 and 1e3. */
const integerOf = (value: unknown, type: string): bigint | undefined => {
  if (typeof value !== "number" && typeof value !== "string") return undefined;
  const match = /^(-?\d{1,30})(?:\.(\d{1,30}))?(?:e([+-]?\d{1,2}))?$/i.exec(String(value));
  if (match === null) return undefined;
  const [, whole, fraction = "", exponent = "0"] = match;
  const digits = BigInt(whole + fraction);
  const shift = Number(exponent) - fraction.length;
  const scale = 10n ** BigInt(Math.abs(shift));
  if (shift < 0 && digits % scale !== 0n) return undefined;
  const integer = shift < 0 ? digits / scale : digits * scale;
  const [min, max] = ranges[type]!;
  return integer >= min && integer <= max ? integer : undefined;
};

/**
 * Decodes base64 or base64url, with or without padding. Node's decoder skips unknown characters, so the text is
 * validated first.
 */
const bytesOf = (value: unknown): Buffer | undefined => {
  if (typeof value !== "string") return undefined;
  const text = value.replace(/[\r\n]/g, "");
  const digits = text.length % 4 === 0 ? text.replace(/==?$/, "") : text;
  return digits.length % 4 === 1 || /[^\w+/-]/.test(digits) ? undefined : Buffer.from(digits, "base64");
};

const enumOf = (field: JsonField, values: readonly string[], value: unknown): number => {
  const number = typeof value === "string" ? values.indexOf(value) : integerOf(value, "enum");
  // Refuse an unknown name. etcd takes it for the enum's first value, so that a misspelt DESCEND or WRITE goes
  // unnoticed.
  if (number === undefined || number === -1) throw invalid(field, `one of ${values.join(", ")}`);
  return Number(number);
};

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const convert = (field: JsonField, value: unknown): unknown => {
  const { type, values } = field;
  const checked = <T>(converted: T | undefined, expected: string): T => {
    if (converted === undefined) throw invalid(field, expected);
    return converted;
  };
  if (values !== undefined) return enumOf(field, values, value);
  if (isMessage(type)) return fromJson(type, checked(isObject(value) ? value : undefined, "an object"));
  if (type === "bytes") return checked(bytesOf(value), "a string in base64");
  if (type === "string") return checked(typeof value === "string" ? value : undefined, "a string");
  if (type === "bool") return checked(typeof value === "boolean" ? value : undefined, "true or false");
  return Long.fromBigInt(checked(integerOf(value, type), `an integer of type ${type}`), type === "uint64");
};

/** Converts a parsed object of limited depth to a message that can be encoded. @throws Status. */
export const fromJson = (message: MessageName, json: object): object => {
  const given = json as Readonly<Record<string, unknown>>;
  const converted: Record<string, unknown> = {};
  let chosen: JsonField | undefined;
  for (const field of jsonFieldsOf(message)) {
    const { name, camelName, isRepeated, oneof } = field;
    if (name !== camelName && name in given && camelName in given) throw invalid(field, "given once");
    const value = given[name] ?? given[camelName] ?? null;
    if (value === null) continue;
    if (oneof !== undefined) {
      if (chosen?.oneof === oneof) throw invalid(field, `absent if ${chosen.name} is set`);
      chosen = field;
    }
    if (isRepeated && !Array.isArray(value)) throw invalid(field, "a list");
    converted[name] = isRepeated ? (value as unknown[]).map((item) => convert(field, item)) : convert(field, value);
  }
  return converted;
};
