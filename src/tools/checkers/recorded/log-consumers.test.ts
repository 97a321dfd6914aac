import { expect, it } from "vitest";
import { call, type Lines, timedOut, verdictOf } from "../test-support/recorded-lines.ts";

const sent = (offset: number): Lines => call(0, "send", [["send", "k", offset]], [["send", "k", [offset, offset]]]);
const polled = (process: number, offset: number): Lines =>
  call(process, "poll", [["poll"]], [["poll", { k: [[offset, offset]] }]]);
const unanswered = timedOut(1, "poll", [["poll"]]);
const group = [1, 2].map((process) => call(process, "subscribe", ["k"]));

it.each<[string, Lines, string]>([
  ["no poll timed out", group, "violated"],
  ["a poll of another consumer of the group timed out", [group, unanswered], "unknown"],
  ["a poll of another consumer of the log timed out", [call(1, "assign", ["k"]), unanswered], "unknown"],
  ["only a poll of another log timed out", [call(1, "assign", ["other"]), unanswered], "violated"],
  ["only a poll behind the record timed out", [polled(1, 1), unanswered], "violated"],
  ["only a transaction without a poll timed out", timedOut(1, "txn", [["send", "k", 9]]), "violated"],
])("a record that no poll shows, if %s", (_what, lines, verdict) => {
  expect(verdictOf([sent(0), sent(1), lines, polled(2, 1)])).toBe(verdict);
});

it("a poll that timed out has not taken a record that was sent after its client went on", () => {
  expect(verdictOf([group, sent(0), unanswered, polled(1, 0), sent(1), sent(2), polled(2, 2)])).toBe("violated");
});
