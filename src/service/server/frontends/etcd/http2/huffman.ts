// Decodes the Huffman code of HPACK (RFC 7541, section 5.2). In a canonical code, the codes of one length are
// consecutive numbers, in the order of their symbols.
import { demand } from "./frames.ts";
import { codeLengths } from "./hpack-tables.ts";

const endOfString = 256;
const codeBitsMin = 5;
const codeBitsMax = 30;

const symbolsByCode = Uint16Array.from(codeLengths.keys()).sort(
  (one, other) => codeLengths[one]! - codeLengths[other]! || one - other,
);
const countsByLength = Uint16Array.from(
  { length: codeBitsMax + 1 },
  (_, bits) => codeLengths.filter((length) => length === bits).length,
);

/** The text between two offsets, with one character for each byte. @throws Violation. */
export const decodeHuffman = (bytes: Buffer, start: number, end: number): string => {
  const text = Buffer.allocUnsafe(Math.floor(((end - start) * 8) / codeBitsMin));
  let length = 0;
  // The code so far: its bits, how far it lies behind the first code of that length, and how many codes are shorter.
  let bits = 0;
  let rank = 0;
  let shorter = 0;
  for (let at = start * 8; at < end * 8; at++) {
    rank = 2 * rank + ((bytes[at >> 3]! >> (7 - (at & 7))) & 1);
    bits++;
    const count = countsByLength[bits]!;
    if (rank < count) {
      const symbol = symbolsByCode[shorter + rank]!;
      demand(symbol !== endOfString, "compression", "a string contains the symbol EOS");
      text[length++] = symbol;
      bits = 0;
      rank = 0;
      shorter = 0;
    } else {
      rank -= count;
      shorter += count;
    }
  }
  const ones = (1 << bits) - 1;
  demand((bits < 8 && (bytes[end - 1]! & ones) === ones) || bits === 0, "compression", "a string has wrong padding");
  return text.toString("latin1", 0, length);
};
