import { expect, it } from "vitest";
import { quotaWarning } from "./quota-memory.ts";

const mebibyte = 2 ** 20;
const quota = 2 ** 31;
const ample = { heapBytes: 1_024 * mebibyte, memoryBytes: 2_048 * mebibyte };

it("the default quota fits into 2 GiB of memory", () => expect(quotaWarning(quota, ample)).toBeNull());

it.each([
  [{ ...ample, heapBytes: 112 * mebibyte }, /heap is limited to 112 MiB.*--max-old-space-size=167,/],
  [{ ...ample, memoryBytes: 512 * mebibyte }, /has 512 MiB of memory.*give it 1.9 GiB,/],
])("the warning names the tighter limit, and the highest quota that fits", (limits, text) => {
  const warning = quotaWarning(quota, limits)!;
  expect(warning).toMatch(text);
  const lower = Number(/quotaBytes to (\d+)$/.exec(warning)![1]);
  expect(quotaWarning(lower, limits)).toBeNull();
  expect(quotaWarning(lower + mebibyte, limits)).not.toBeNull();
});

it("no quota is suggested if even an empty store is short of memory", () =>
  expect(quotaWarning(quota, { ...ample, memoryBytes: 128 * mebibyte })).toMatch(/give it 1.9 GiB$/));
