import { createHash } from "node:crypto";
import Long from "long";
import { expect, it } from "vitest";
import { pagesOf } from "./etcd-pages.ts";
import type { EtcdSource } from "./etcd-source.ts";

type Request = { readonly key: Uint8Array; readonly range_end: Uint8Array; readonly limit: number };

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString("latin1");
const small = new Uint8Array(1);
const large = new Uint8Array(1_000_000);

/** Copies from a model of etcd, and returns what that has cost it. */
const costOf = async (keys: readonly string[], valueAt: (key: string) => Uint8Array = () => small) => {
  const sorted = [...new Set(keys)].sort();
  const indexOf = (key: string): number => {
    let low = 0;
    let high = sorted.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (sorted[middle]! < key) low = middle + 1;
      else high = middle;
    }
    return low;
  };
  const cost = { requests: 0, counted: 0, pageKeys: 0 };
  const call = async (_: "Range", { key, range_end, limit }: Request) => {
    const first = indexOf(textOf(key));
    const end = textOf(range_end) === "\0" ? sorted.length : indexOf(textOf(range_end));
    const page = sorted.slice(first, Math.min(end, first + limit));
    cost.requests++;
    cost.counted += end - first;
    cost.pageKeys = Math.max(cost.pageKeys, page.length);
    const kvs = page.map((each) => ({ key: Buffer.from(each, "latin1"), value: valueAt(each) }));
    return { kvs, more: end - first > limit, count: Long.fromNumber(end - first) };
  };
  const copied: string[] = [];
  for await (const page of pagesOf({ call } as unknown as EtcdSource, 1))
    copied.push(...page.map(({ key }) => textOf(key)));
  expect(copied.length === sorted.length && copied.every((key, at) => key === sorted[at])).toBe(true);
  return cost;
};

const keysOf = (count: number, keyAt: (at: number) => string): string[] =>
  Array.from({ length: count }, (_, at) => keyAt(at));

it("asks for at most 64 keys, since large values may follow small ones", async () => {
  const keys = [...keysOf(2_000, (at) => `a${at}`), ...keysOf(500, (at) => `b${at}`)];
  expect((await costOf(keys, (key) => (key < "b" ? small : large))).pageKeys).toBe(64);
});

it.each<[string, (at: number) => string]>([
  ["numbered", (at) => `k/${at}`],
  ["random", (at) => textOf(createHash("md5").update(`${at}`).digest())],
  ["nested", (at) => `/registry/${["events", "pods", "secrets"][at % 3]}/namespace-${at % 10}/name-${at}`],
])("lets etcd count each of many %s keys a bounded number of times", async (_, keyAt) => {
  const count = 150_000;
  const { requests, counted } = await costOf(keysOf(count, keyAt));
  // Without an end of the range, it would be 1,172 times.
  expect(counted / count).toBeLessThan(300);
  expect(requests).toBeLessThan((1.5 * count) / 64);
});

it("copies every key at the edges of the key space, and keys that differ only in trailing zeros", async () => {
  const zeros = (prefix: string): string[] => keysOf(4_300, (at) => prefix + "\0".repeat(at));
  await costOf([...zeros("\0"), ...zeros("\x80"), ...keysOf(5_000, (at) => `\xff\xff\xff${at}`), "\xff".repeat(9)]);
  await costOf([]);
});
