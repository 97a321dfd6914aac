import { expect, it } from "vitest";
import { packed, truncateNames } from "./text-line.ts";

it.each([
  [
    ["coordinator", "participant"],
    ["coordin…", "partici…"],
  ],
  [
    ["participant 1", "participant 2"],
    ["parti… 1", "parti… 2"],
  ],
  [
    ["replica 1 of shard", "replica 2 of shard"],
    ["repli…#0", "repli…#1"],
  ],
])("truncates %j to distinct names", (names, short) => {
  expect(truncateNames(names, 8)).toEqual(short);
});

it.each([
  [
    ["a = 1", "b = 2", "c = 3", "disk.d = 4"],
    ["a = 1", "disk.d = 4", "(+2)"],
  ],
  [
    ["a = 1", "b = 2"],
    ["a = 1", "b = 2"],
  ],
])("packing %j hides neither a kept item nor a single one", (texts, lines) => {
  const items = texts.map((text) => ({ text, isKept: text.startsWith("disk") }));
  expect(packed(items, 10, 1)).toEqual(lines);
});
