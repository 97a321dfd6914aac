import { expect, it } from "vitest";
import { call, type Lines, timedOut, verdictOf } from "../test-support/recorded-lines.ts";

const sent = (process: number, value: number, offset: number): Lines =>
  call(process, "send", [["send", "k", value]], [["send", "k", [offset, value]]]);
const unanswered = (process: number, value: number): Lines => timedOut(process, "send", [["send", "k", value]]);
const polled = (...values: readonly number[]): Lines =>
  call(9, "poll", [["poll"]], [["poll", { k: [...values.entries()] }]]);

it("a send that timed out may land after its client's later sends, but not before its earlier ones", () => {
  expect(verdictOf([unanswered(0, 6), sent(0, 5, 0), polled(5, 6)])).toBe("holds");
  expect(verdictOf([sent(0, 5, 1), unanswered(0, 6), polled(6, 5)])).toBe("violated");
});

it("a repeated value may come from any send that fits, but needs one for each record", () => {
  const sends = [sent(0, 5, 1), unanswered(0, 6), unanswered(1, 6)];
  expect(verdictOf([sends, polled(6, 5, 6)])).toBe("holds");
  expect(verdictOf([sent(0, 5, 0), polled(5, 5), unanswered(0, 5)])).toBe("violated");
});
