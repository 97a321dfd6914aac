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

it("one send must fit both the time of the poll and the offset", () => {
  const early = [sent(0, 5, 1), unanswered(0, 6)];
  expect(verdictOf([early, polled(6, 5), unanswered(1, 6)])).toBe("violated");
  expect(verdictOf([early, unanswered(1, 6), polled(6, 5)])).toBe("holds");
});

it("a send must precede the poll that returns first, not the one that is invoked first", () => {
  const [invoked, returned] = call(8, "poll", [["poll"]], [["poll", { k: [[1, 5]] }]]);
  expect(verdictOf([sent(0, 5, 0), invoked!, polled(5, 5), unanswered(1, 5), unanswered(2, 5), returned!])).toBe(
    "violated",
  );
});

it("the sends of a transaction that timed out keep their order", () => {
  const both = timedOut(0, "txn", [
    ["send", "k", 5],
    ["send", "k", 6],
  ]);
  expect([polled(5, 6), polled(6, 5)].map((poll) => verdictOf([both, poll]))).toEqual(["holds", "violated"]);
});

const bare = (process: number, value: number): Lines => call(process, "send", [["send", "k", value]]);

it("acknowledged sends without offsets keep their order, also if values repeat", () => {
  const sends = [5, 6, 5, 6].map((value) => bare(0, value));
  expect([polled(5, 6, 5, 6), polled(5, 5, 6, 6)].map((poll) => verdictOf([sends, poll]))).toEqual([
    "holds",
    "violated",
  ]);
});

it("too many possible senders are undecided, unless a guess fits", () => {
  const values = Array.from({ length: 40 }, (_, at) => at % 2);
  const sends = values.map((value) => bare(0, value));
  expect([values, values.toSorted()].map((log) => verdictOf([sends, polled(...log)]))).toEqual(["holds", "unknown"]);
});
