import { expect, it } from "vitest";
import { readHistory } from "../../../../tools/checkers/index.ts";
import { call, checked, textOf } from "../../../../tools/checkers/test-support/recorded-lines.ts";
import { plainTerminal } from "../../../../tools/reports/text/terminal-text.ts";
import { checkJson, checkText, culpritText } from "./check-report.ts";

it("shows the counterexample and its unread fields beside a doubt", () => {
  const lines = [call(0, "write", 1), call(1, "read", null, 1), call(1, "read", null, null, { attempt: 2 })];
  const verdict = checked(lines);
  const history = readHistory(textOf(lines));
  const claim = { model: "register", consistency: "linearizable" };
  const report = { title: "history", format: "jsonl", notes: [], seconds: 0, history, verdict, ...claim };
  expect(checkText(report, plainTerminal)).toMatch(
    /--ignore-fields\s+attempt.*As it was read, the history is violated:.*line 5, read.*: attempt=2/s,
  );
  expect(checkJson(report)).toMatchObject({ verdict: "unknown", culpritAsRead: { minimal: true } });
  expect(checkJson(report)).not.toHaveProperty("culprit");
});

it("draws the last 24 operations of a counterexample, and the first 200 characters of a state", () => {
  const operations = Array.from({ length: 30 }, (_, at) => ({
    process: 0,
    text: `write(${at})`,
    line: at + 1,
    invokedAt: at,
    invokeEvent: at,
  }));
  const text = culpritText({ sentence: "wrong", operations, before: ["ä".repeat(300)], best: [] }, plainTerminal);
  expect(text.match(/write\(\d+\)/g)).toEqual(operations.slice(6).map((one) => one.text));
  expect(text.match(/ä/g)).toHaveLength(200);
});
