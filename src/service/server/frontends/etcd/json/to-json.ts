// Writes responses as etcd does: with the schema's field names, 64-bit integers as strings, and no fields with default
// values.
import type { MessageName } from "../schema/message-types.ts";
import { isMessage, type JsonField, jsonFieldsOf } from "./json-fields.ts";

type Fields = Readonly<Record<string, unknown>>;

const defaults = new Set(['""', "false", "0"]);

const valueText = ({ type, values }: JsonField, value: unknown): string => {
  if (values !== undefined) return JSON.stringify(values[value as number] ?? value);
  if (type === "bytes") {
    const { buffer, byteOffset, length } = value as Uint8Array;
    return `"${Buffer.from(buffer, byteOffset, length).toString("base64")}"`;
  }
  if (type === "int64" || type === "uint64") return `"${value}"`;
  return isMessage(type) ? toJson(type, value as object) : JSON.stringify(value);
};

/** The value of a field, and for a list, its items without the brackets. Empty if the field is left out. */
const contentOf = (field: JsonField, message: object): string => {
  const value = (message as Fields)[field.name];
  if (value === undefined || value === null || value === 0) return "";
  if (field.isRepeated) return (value as readonly unknown[]).map((item) => valueText(field, item)).join(",");
  const text = valueText(field, value);
  const isDefault = text.length <= 5 && (defaults.has(text) || (text === '"0"' && field.type !== "string"));
  return isDefault ? "" : text;
};

export const toJson = (type: MessageName, message: object): string => {
  let text = "";
  for (const field of jsonFieldsOf(type)) {
    const content = contentOf(field, message);
    if (content !== "")
      text += `${text === "" ? "" : ","}"${field.name}":${field.isRepeated ? `[${content}]` : content}`;
  }
  return `{${text}}`;
};

/**
 * Builds the JSON of a response that arrives in pieces. Each piece is converted on arrival, so that no step has to
 * convert a whole long response.
 */
export class JsonPieces {
  readonly #fields: ReadonlyMap<JsonField, Buffer[]>;

  constructor(type: MessageName) {
    this.#fields = new Map(jsonFieldsOf(type).map((field) => [field, []]));
  }

  /** Adds a piece, and returns the number of bytes that are kept for it. */
  add(piece: object): number {
    let bytes = 0;
    for (const [field, parts] of this.#fields) {
      const content = contentOf(field, piece);
      if (content === "") continue;
      if (!field.isRepeated) parts.length = 0;
      parts.push(Buffer.from(parts.length === 0 ? content : `,${content}`));
      bytes += content.length;
    }
    return bytes;
  }

  /** The text of the whole response. */
  parts(): readonly (string | Buffer)[] {
    const present = [...this.#fields].filter(([, parts]) => parts.length > 0);
    const texts = present.flatMap(([{ name, isRepeated }, parts], at) => [
      `${at === 0 ? "" : ","}"${name}":`,
      ...(isRepeated ? ["[", ...parts, "]"] : parts),
    ]);
    return ["{", ...texts, "}"];
  }
}
