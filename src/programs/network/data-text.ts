// The data of a connection in few words. It comes as a text with one character for each byte.
import { Buffer } from "node:buffer";
import { shortened } from "../shortened.ts";

const headBytes = 400;

export const isBinary = (decoded: string): boolean => /[^\P{Cc}\t\n\r]|\ufffd/u.test(decoded);

/** The start of data, in quotes unless it looks like JSON. Undefined if it is binary. */
export const dataText = (data: string, lengthMax?: number): string | undefined => {
  // A piece may begin or end inside a character.
  const text = Buffer.from(data.slice(0, headBytes), "latin1")
    .toString()
    .replace(/(?<=.)\ufffd$|^\ufffd{1,3}(?=.)/gs, "");
  // STOMP ends its frames of text with a NUL.
  if (isBinary(text.replace(/(?<=\n[^\0]*)\0(?=\n*(?:[A-Z]{3}|$))/g, ""))) return undefined;
  return /^[[{]/.test(text)
    ? shortened(text.replace(/\s+/g, " ").trimEnd(), lengthMax)
    : JSON.stringify(shortened(text, lengthMax));
};

export const splitsCharacter = (data: string, at: number): boolean =>
  /[\x80-\xbf]/.test(data[at]!) && dataText(data) !== undefined;

/** Where a segment has ended, since a program may mistake the bytes so far for a whole message. */
export const splitText = (data: string, at: number): string => {
  if (splitsCharacter(data, at)) return "[split inside a character]";
  const before = dataText(data.slice(Math.max(0, at - 12), at).replace(/^[[{]/, ""));
  return `[split after ${before ?? `byte ${at}`}]`;
};

const controlFrames: { readonly [opcode: number]: string } = { 8: "close", 9: "ping", 10: "pong" };

/** The sizes 126 and 127 announce a longer field, which the mask follows (RFC 6455, 5.2). */
const payloadSizeIn = (head: Buffer): { readonly size: number; readonly maskAt: number } => {
  const short = head[1]! & 0x7f;
  if (short < 126) return { size: short, maskAt: 2 };
  if (short === 126) return { size: head.readUInt16BE(2), maskAt: 4 };
  return { size: Number(head.readBigUInt64BE(2)), maskAt: 10 };
};

interface Frame {
  /** Undefined if it is binary or compressed. */
  readonly text: string | undefined;
  readonly length: number;
  readonly isClose: boolean;
}

/** The first WebSocket frame of `data`, if it is whole. */
export const frameIn = (data: string): Frame | undefined => {
  const head = Buffer.from(data.slice(0, headBytes).padEnd(14, "\0"), "latin1");
  const first = head[0]!;
  const second = head[1]!;
  const { size, maskAt } = payloadSizeIn(head);
  const start = maskAt + (second & 0x80 ? 4 : 0);
  if (start + size > data.length) return undefined;
  const masked = head.subarray(start, start + size);
  const payload = Buffer.from(masked.map((byte, at) => (start > maskAt ? byte ^ head[maskAt + (at % 4)]! : byte)));
  const opcode = first & 0x7f;
  const isClose = opcode === 8;
  const code = isClose && size >= 2 ? ` ${payload.readUInt16BE(0)}` : "";
  const control = opcode in controlFrames ? controlFrames[opcode] + code : undefined;
  return { text: opcode <= 1 ? dataText(payload.toString("latin1")) : control, length: start + size, isClose };
};
