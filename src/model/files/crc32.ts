// CRC-32 as in zlib, which pure code can't import. It takes four bytes in each step (Kounavis and Berry 2005).

const polynomial = 0xedb8_8320;

const makeTable = (): Int32Array => {
  const table = new Int32Array(4 * 256);
  for (let byte = 0; byte < 256; byte++) {
    let sum = byte;
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? polynomial : 0);
    table[byte] = sum;
  }
  for (let at = 256; at < table.length; at++) table[at] = (table[at - 256]! >>> 8) ^ table[table[at - 256]! & 0xff]!;
  return table;
};

let madeTable: Int32Array | undefined;

/** Continues the checksum `before` over the bytes from one offset up to another. */
export const crc32 = (before: number, bytes: Uint8Array, from: number, to: number): number => {
  madeTable ??= makeTable();
  const table = madeTable;
  let sum = ~before;
  let at = from;
  for (; at + 4 <= to; at += 4) {
    sum ^= bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
    sum =
      table[768 + (sum & 0xff)]! ^
      table[512 + ((sum >>> 8) & 0xff)]! ^
      table[256 + ((sum >>> 16) & 0xff)]! ^
      table[sum >>> 24]!;
  }
  for (; at < to; at++) sum = (sum >>> 8) ^ table[(sum ^ bytes[at]!) & 0xff]!;
  return ~sum >>> 0;
};
