import type { Bytes } from "./bytes.ts";
import type { Keys } from "./key-value-types.ts";

/**
 * The lowest key above all keys with this prefix. If there is none, returns one zero byte, which means no upper bound.
 */
const endOf = (prefix: Bytes): Bytes => {
  for (let at = prefix.length - 1; at >= 0; at--) {
    const byte = prefix.charCodeAt(at);
    if (byte < 255) return prefix.slice(0, at) + String.fromCharCode(byte + 1);
  }
  return "\0";
};

/** The range of all keys with a prefix. The empty prefix selects all keys. */
export const prefixKeys = (prefix: Bytes): Keys =>
  prefix === "" ? { key: "\0", end: "\0" } : { key: prefix, end: endOf(prefix) };
