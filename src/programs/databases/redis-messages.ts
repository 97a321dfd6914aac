// The framing of Redis's wire protocol, RESP 2 and 3: https://redis.io/docs/latest/develop/reference/protocol-spec/
import { Buffer } from "node:buffer";
import { greeting } from "../network/greeting.ts";
import { Framer } from "./framer.ts";

/** A value, or the head of an aggregate. An inline command has its first letter as `type`. */
export interface Token {
  readonly type: string;
  /** For a bulk string its data, and otherwise the rest of the line. */
  readonly value: Buffer;
  readonly bytes: Buffer;
}

/** A command or a reply, with nested values in the order of the wire. */
export type RedisMessage = readonly Token[];

const endBytes = 2;
/** Redis's limit for a line. It refuses a longer one. */
const lineBytesMax = 65_536;
const valuesPerEntry: { readonly [type: string]: number } = { "*": 1, "~": 1, ">": 1, "%": 2 };

const countIn = (value: Buffer): number => (/^\d{1,9}$/.test(value.toString("latin1")) ? Number(value) : -1);

/** The number of values that belong to an aggregate. */
export const sizeOf = ({ type, value }: Token): number =>
  type in valuesPerEntry ? valuesPerEntry[type]! * Math.max(0, countIn(value)) : 0;

/** The first token, or the number of bytes that it has at least. */
const tokenIn = (bytes: Buffer): Token | number => {
  if (bytes[0] === greeting.charCodeAt(0)) {
    const value = bytes.subarray(0, greeting.length);
    return bytes.length < greeting.length ? greeting.length : { type: "greeting", value, bytes: value };
  }
  const lineEnd = bytes.indexOf("\n") + 1 || (bytes.length > lineBytesMax ? bytes.length : 0);
  if (lineEnd === 0) return bytes.length + 1;
  const type = String.fromCharCode(bytes[0]!);
  const line = bytes.subarray(1, Math.max(1, lineEnd - endBytes));
  const length = "$=!".includes(type) ? countIn(line) : -1;
  if (length < 0) return { type: type === "$" ? "_" : type, value: line, bytes: bytes.subarray(0, lineEnd) };
  const end = lineEnd + length + endBytes;
  return bytes.length < end
    ? end
    : { type, value: bytes.subarray(lineEnd, end - endBytes), bytes: bytes.subarray(0, end) };
};

/** Gathers the tokens of one direction into messages. */
export class RedisReader {
  readonly #framer = new Framer(tokenIn);
  #tokens: Token[] = [];
  #missingValues = 1;

  read(piece: Buffer): readonly RedisMessage[] {
    return this.#framer.read(piece).flatMap((token) => {
      const tokens = this.#tokens;
      tokens.push(token);
      this.#missingValues += sizeOf(token) - 1;
      if (this.#missingValues > 0) return [];
      this.#tokens = [];
      this.#missingValues = 1;
      return [tokens];
    });
  }
}

export const bytesOf = (message: RedisMessage): Buffer => Buffer.concat(message.map(({ bytes }) => bytes));

/** The name and the arguments of a command. */
export const wordsOf = (command: RedisMessage): readonly Buffer[] =>
  command[0]!.type === "*"
    ? command.slice(1).map(({ value }) => value)
    : (command[0]!.bytes.toString().match(/\S+/g) ?? []).map((word) => Buffer.from(word));

export const nameOf = (command: RedisMessage): string => String(wordsOf(command.slice(0, 2))[0] ?? "").toUpperCase();

export const bulkOf = (value: Buffer | string, type = "$"): Buffer =>
  Buffer.concat([`${type}${Buffer.byteLength(value)}\r\n`, value, "\r\n"].map((part) => Buffer.from(part)));
