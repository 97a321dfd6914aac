import { expect, it } from "vitest";
import { movedLine } from "./moved-line.ts";

it.each([
  ["a b a", 3],
  ["x y a b x a", 6],
  ["a b", undefined],
])("the last of the lines a b a is found again in %s, unless that is ambiguous", (after, line) => {
  expect(movedLine(3, "a\nb\na", after.replaceAll(" ", "\n"))).toBe(line);
});
