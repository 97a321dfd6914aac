// Encodes fields without the dynamic table and without Huffman's code (RFC 7541, section 6.2.2). So a block is valid on
// every connection, and constant ones are encoded once.
import { staticNames, staticValues } from "./hpack-tables.ts";

/** A dynamic table size update to 0 (section 6.3). */
export const emptyTable: Buffer = Buffer.of(0x20);

/** Section 5.1. Returns one character for each byte. */
const integerOf = (value: number, prefixBits: number): string => {
  const prefixMax = (1 << prefixBits) - 1;
  if (value < prefixMax) return String.fromCharCode(value);
  const bytes = [prefixMax];
  let rest = value - prefixMax;
  for (; rest >= 0x80; rest >>= 7) bytes.push(0x80 | (rest & 0x7f));
  return String.fromCharCode(...bytes, rest);
};

const stringOf = (text: string): string => integerOf(text.length, 7) + text;

const representationOf = (name: string, value: string): string => {
  const index = staticNames.indexOf(name) + 1;
  if (staticValues[index] === value) return String.fromCharCode(0x80 | index);
  return integerOf(index, 4) + (index === 0 ? stringOf(name) : "") + stringOf(value);
};

/** Names must be in lower case, and values in Latin-1. */
export const encodeFields = (fields: { readonly [name: string]: string | number }): Buffer =>
  Buffer.from(
    Object.entries(fields)
      .map(([name, value]) => representationOf(name, String(value)))
      .join(""),
    "latin1",
  );
