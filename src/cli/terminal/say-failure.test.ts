import { expect, it, onTestFinished, vi } from "vitest";
import { sayRejection } from "./say-failure.ts";

it.each([
  ["a user's file", "/home/app/auction.mjs", /rejected at auction\.mjs:2: no\s+bids/],
  ["this package", import.meta.url, /internal error of quorate/],
])("a rejection in %s is blamed on the code that threw it", (_name, file, text) => {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const stack = `Error: no bids\n    at close (${file}:2:9)`;
  expect(sayRejection(Object.assign(new Error("no bids"), { stack }))).toBe(70);
  expect(write.mock.calls.join("")).toMatch(text);
});
