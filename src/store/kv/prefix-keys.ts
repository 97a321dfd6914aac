import type { Bytes } from "./bytes.ts";
import type { Keys } from "./key-value-types.ts";

/** The first key above all that begin with the prefix; one zero byte, which means no end, where there is none. */
const endOf = (prefix: Bytes): Bytes => {
  for (let at = prefix.length - 1; at >= 0; at--) {
    const byte = prefix.charCodeAt(at);
    if (byte < 255) return prefix.slice(0, at) + String.fromCharCode(byte + 1);
  }
  return "\0";
};

/** All keys that begin with a prefix; the empty prefix for all keys. */
export const prefixKeys = (prefix: Bytes): Keys =>
  prefix === "" ? { key: "\0", end: "\0" } : { key: prefix, end: endOf(prefix) };
