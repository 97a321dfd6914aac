import { expect, it } from "vitest";
import type { TraceView } from "../../trace/index.ts";
import { foldedSteps } from "./fold-steps.ts";
import type { Step } from "./run-steps.ts";

/** A step: its sort, which begins with the letter of its process, its change, and the index of the step that sent it. */
type Row = readonly [sort: string, change?: string | undefined, sentBy?: number];

/** The indices of the steps that stay. */
const shownOf = (rows: readonly Row[], marked?: number): readonly number[] => {
  const steps: Step[] = [];
  for (const [id, [name, text, sentBy = -1]] of rows.entries()) {
    const event = { id, name, node: name.charCodeAt(0), cause: sentBy };
    steps.push({ event, changes: text === undefined ? [] : [{ text }], sender: steps[sentBy] } as unknown as Step);
  }
  const marks = marked === undefined ? [] : [steps[marked]!];
  const sortOf = ({ event }: Step): string => event.name!;
  const view = { sendOf: ({ cause }) => steps[cause!]?.event } as TraceView;
  const folded = foldedSteps(steps, { view, sortOf, actionOf: sortOf, kept: new Set(marks), marks });
  return steps.filter((step) => !folded.has(step)).map(({ event }) => event.id);
};

const times = (length: number, rowAt: (at: number) => Row): readonly Row[] =>
  Array.from({ length }, (_, at) => rowAt(at));
const polls = (length: number): readonly Row[] => times(length, () => ["a poll"]);

it("folds a loop of at least eight turns, except for its first step", () => {
  expect(shownOf(polls(7))).toHaveLength(7);
  expect(shownOf(polls(8))).toEqual([0]);
});

it("folds no stretches that a rarer step divides", () =>
  expect(shownOf([...polls(7), ["a vote"], ...polls(7)])).toHaveLength(15));

it("keeps the last turn of a loop that counts", () =>
  expect(shownOf(times(10, (at) => ["a retry", `count ${at}`]))).toEqual([0, 9]));

it("folds the steps elsewhere that make exactly the same changes", () =>
  expect(shownOf([...polls(8), ["a vote"], ...polls(3)])).toEqual([0, 8]));

it("keeps the last change before a marked step, and the last change of its own process", () => {
  const beats = [...times(8, () => ["a beat", "up"]), ...times(8, () => ["b beat", "up"])];
  expect(shownOf([...beats, ["a fail"]], 16)).toEqual([0, 7, 8, 15, 16]);
});

it("keeps the first message that arrived too late for a marked step, with the steps that sent it", () => {
  const rows = [
    ...times(10, () => ["b tick"]),
    ...times(10, (at) => ["c relay", undefined, at]),
    ["a suspect"] as const,
    ...times(10, (at) => ["a alive", undefined, at === 4 ? 14 : 21]),
  ];
  expect(shownOf(rows, 20)).toEqual([0, 4, 10, 14, 20, 21, 25]);
});
