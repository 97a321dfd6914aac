// Reads all keys of a live etcd in pages that cost it little memory and time.
import { countOf } from "../../../../../service/server/frontends/etcd/schema/integers.ts";
import type { Decoded } from "../../../../../service/server/frontends/etcd/schema/message-types.ts";
import { type EtcdSource, isTooLong } from "./etcd-source.ts";

/**
 * Pages stay short even while values are small, because the next values may be large and etcd builds a whole page in
 * memory.
 */
const pageKeysMax = 64;
const firstPageKeys = 16;
const pageBytes = 8_388_608;
/**
 * A range with more keys than this is bisected. For each page, etcd counts all keys of the requested range, so paging
 * through one long range would take quadratic time.
 */
const rangeKeysMax = 4_096;

/** The lowest possible key. As the end of a range, it means that the range has no upper limit. */
const zero = Uint8Array.of(0);

/** The range from the next key to `end`. */
interface Range {
  readonly end: Uint8Array;
  /** How many keys lie before `end`, by etcd's count. */
  keysBefore: number;
}

/**
 * The key halfway between two keys, whose bytes are read as the digits of a fraction. Null if the two keys differ only
 * in trailing zeros.
 */
const middleOf = (key: Uint8Array, end: Uint8Array): Uint8Array | null => {
  const digits = 2 * (Math.max(key.length, end.length) + 1);
  const numberOf = (bytes: Uint8Array): bigint => BigInt(`0x${Buffer.from(bytes).toString("hex").padEnd(digits, "0")}`);
  const low = numberOf(key);
  const high = end === zero ? 16n ** BigInt(digits) : numberOf(end);
  if (low >= high) return null;
  const middle = Buffer.from(((low + high) / 2n).toString(16).padStart(digits, "0"), "hex");
  return middle.subarray(0, middle.findLastIndex((byte) => byte !== 0) + 1);
};

/** Yields the keys in ascending order. No page is empty. @throws CliError. */
export async function* pagesOf(source: EtcdSource, revision: number): AsyncGenerator<readonly Decoded<"KeyValue">[]> {
  // A stack of nested ranges: each range lies within the one before it.
  const ranges: Range[] = [{ end: zero, keysBefore: 0 }];
  let key: Uint8Array = zero;
  let limit = firstPageKeys;
  let copied = 0;
  while (ranges.length > 0) {
    const range = ranges.at(-1)!;
    const page = await source.call("Range", { key, range_end: range.end, revision, limit }).catch((error: unknown) => {
      if (limit > 1 && isTooLong(error)) return null;
      throw error;
    });
    if (page === null) {
      limit = Math.ceil(limit / 8);
      continue;
    }
    const { kvs, more, count } = page;
    range.keysBefore = copied + countOf(count);
    if (kvs.length > 0) {
      yield kvs;
      copied += kvs.length;
      key = Uint8Array.from([...kvs.at(-1)!.key, 0]);
      const bytes = kvs.reduce((sum, each) => sum + each.key.length + each.value.length, 0);
      limit = Math.min(pageKeysMax, 4 * limit, Math.ceil((kvs.length * pageBytes) / bytes));
    }
    if (!more || kvs.length === 0) {
      ranges.pop();
      // Skip the enclosing ranges that have no keys left. This only saves requests and can't lose keys, because the
      // outermost range is always read to its end.
      while (ranges.length > 1 && ranges.at(-1)!.keysBefore <= copied) ranges.pop();
    } else if (range.keysBefore - copied > rangeKeysMax) {
      const end = middleOf(key, range.end);
      if (end !== null) ranges.push({ end, keysBefore: 0 });
    }
  }
}
