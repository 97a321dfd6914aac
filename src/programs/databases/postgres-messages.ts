// The framing of Postgres's wire protocol, version 3: https://www.postgresql.org/docs/current/protocol-message-formats.html
import { Buffer } from "node:buffer";
import { greeting } from "../network/greeting.ts";
import { Framer } from "./framer.ts";

/** `startup` stands for all first messages, which have no letter. */
export interface PostgresMessage {
  readonly type: string;
  readonly body: Buffer;
  readonly bytes: Buffer;
}

const headBytes = 5;
const tlsRequestCode = 80_877_103;
/** Postgres's limits. It closes the connection on a longer message. */
const startupBytesMax = 10_000;
const messageBytesMax = 2 ** 30;

const typeOf = (bytes: Buffer): string =>
  bytes[0] === 0 ? "startup" : bytes[0] === greeting.charCodeAt(0) ? "greeting" : String.fromCharCode(bytes[0]!);

/** A message with an impossible length ends at once, so that the server gets to refuse it. */
const lengthOf = (bytes: Buffer): number => {
  const type = typeOf(bytes);
  if (type === "greeting") return greeting.length;
  const length = type === "startup" ? bytes.readUInt32BE(0) : 1 + bytes.readUInt32BE(1);
  return length < headBytes || length > (type === "startup" ? startupBytesMax : messageBytesMax)
    ? bytes.length
    : length;
};

const messageIn = (bytes: Buffer): PostgresMessage | number => {
  const length = bytes.length < headBytes ? headBytes : lengthOf(bytes);
  if (length > bytes.length) return length;
  const type = typeOf(bytes);
  return { type, body: bytes.subarray(type === "startup" ? 4 : headBytes, length), bytes: bytes.subarray(0, length) };
};

export const postgresReader = (): Framer<PostgresMessage> => new Framer(messageIn);

export const asksForTls = ({ type, body }: PostgresMessage): boolean =>
  type === "startup" && body.length === 4 && body.readUInt32BE() === tlsRequestCode;

/** Whether the server answers a message with ReadyForQuery, in the end. */
export const endsRequest = ({ type }: PostgresMessage): boolean => type === "Q" || type === "S" || type === "F";

/** A message of a client. Without a letter, it is a first one. */
export const messageOf = (letter: string, body: string): Buffer => {
  const bytes = Buffer.from(`${letter}size${body}`);
  bytes.writeUInt32BE(bytes.length - letter.length, letter.length);
  return bytes;
};

/** The strings at the start of a body, each of which ends with a NUL. */
export const stringsIn = (body: Buffer, count?: number): readonly string[] => body.toString().split("\0", count);

/** The values that follow their count at `from`, as in DataRow and Bind. */
export const valuesIn = (body: Buffer, from: number): readonly (Buffer | null)[] => {
  let at = from + 2;
  return Array.from({ length: body.readUInt16BE(from) }, () => {
    const length = body.readInt32BE(at);
    at += 4 + Math.max(0, length);
    return length < 0 ? null : body.subarray(at - length, at);
  });
};
