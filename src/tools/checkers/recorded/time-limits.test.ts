import { expect, it } from "vitest";
import { drawing } from "../../../../test/support/drawing.ts";
import { readHistory } from "../formats/recorded-history.ts";
import { historyModels } from "../models/history-models.ts";
import { call, type Lines, textOf, timedOut } from "../test-support/recorded-lines.ts";
import { checkRecorded } from "./check-recorded.ts";
import type { ObjectConsistency } from "./object-checkers.ts";

const draw = drawing(1);
const amounts = Array.from({ length: 16 }, () => 1 + draw(1e8));
const additions = amounts.map((amount, process) => call(process, "add", amount));
const someSum = amounts.reduce((sum, amount, at) => sum + (at % 2) * amount, 0);
const overlapping = [
  additions.map(([invoked]) => invoked!),
  call(16, "read", null, someSum),
  additions.map(([, returned]) => returned!),
];

/** Each read is a plain sum, but no view of the last one contains that of the first. */
const manyViews = [
  Array.from({ length: 24 }, (_, process) => timedOut(process, "add", process === 0 ? -1 : 2 * process)),
  call(30, "read", null, 201),
  call(31, "read", null, 300),
];

const elements = Array.from({ length: 100 }, (_, at) => at);
const manyReads = [elements.map((one) => call(0, "add", one)), elements.map(() => call(1, "read", null, elements))];

const values = [0, 0, 0, 0, 0, 1, 1, 1, 1];
const manySenders = [
  values.toReversed().map((value) => call(0, "send", [["send", "k", value]])),
  call(1, "poll", [["poll"]], [["poll", { k: [...values.entries()] }]]),
];

it.each<[string, ObjectConsistency, Lines]>([
  ["counter", "interval", overlapping],
  ["counter", "final-interval", manyViews],
  ["set", "interval", manyReads],
  ["kafka", "log", manySenders],
])("%s under %s stops as soon as the time is up", (name, consistency, lines) => {
  const model = historyModels.find((one) => one.name === name)!;
  for (const callsMax of [1, 2]) {
    let calls = 0;
    const expired = (): boolean => ++calls >= callsMax;
    const { verdict, reason } = checkRecorded(readHistory(textOf(lines)), model, { consistency, expired });
    expect([verdict, reason, calls]).toEqual(["unknown", expect.stringMatching(/^time limit exceeded/), callsMax]);
  }
});
