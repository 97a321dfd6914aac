import { expect, it } from "vitest";
import { hashOfValue } from "./cell.ts";

it.each([
  [5, -117_698_498],
  [1_023, 1_965_506_722],
  [1_024, 631_032_308],
  [70_003, -1_198_016_380],
])("a value of %i bytes has the same hash as in all releases", (length, hash) => {
  const unaligned = Uint8Array.from({ length: length + 1 }, (_, at) => at * 151).subarray(1);
  expect(hashOfValue(unaligned)).toBe(hash);
});
