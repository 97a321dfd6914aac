import { expect, it } from "vitest";
import { decimalOf, minus, plus } from "./decimals.ts";

it.each([
  ["1.50", 1.5],
  ["-0.0", 0],
  ["1e3", 1_000],
  ["1e300", 1e300],
  ["0.30000000000000004", 0.30000000000000004],
  ["9007199254740992", "9007199254740992"],
  ["9007199254740993.0", "9007199254740993"],
  ["9.007199254740993e15", "9007199254740993"],
  ["0.1000000000000000001", "0.1000000000000000001"],
  ["1e-400", `0.${"0".repeat(399)}1`],
  ["1,5", undefined],
  ["", undefined],
])("%s has one exact form", (text, decimal) => {
  expect(decimalOf(text)).toBe(decimal);
});

it("adds and subtracts without rounding, across the limit of safe integers", () => {
  expect([plus(0.1, 0.2), minus(10.1, 0.2), plus(1e-7, 1), minus(0.5, 0.5)]).toEqual([0.3, 9.9, 1.0000001, 0]);
  expect([plus(Number.MAX_SAFE_INTEGER, 2), minus("9007199254740993", 2)]).toEqual([
    "9007199254740993",
    Number.MAX_SAFE_INTEGER,
  ]);
  expect(minus(0.01, "18446744073709551616")).toBe("-18446744073709551615.99");
});
