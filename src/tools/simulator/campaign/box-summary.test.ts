import { expect, it } from "vitest";
import { type BoxSummary, type CallOutcome, joinSummaries } from "./box-summary.ts";

const called = (name: string, kind: CallOutcome["kind"], text: string): BoxSummary => ({
  calls: [{ name, outcomes: [{ kind, text, count: 1 }] }],
  remarks: [],
});

it("keeps a late error beside any number of values, and counts every call", () => {
  const values = Array.from({ length: 1_000 }, (_, at) => called(`get k${at}`, "value", `${at}`));
  const [tally, ...others] = joinSummaries([...values, called("get k7", "error", "SyntaxError")]).calls;
  expect([tally!.name, others]).toEqual(["get *", []]);
  expect(tally!.outcomes.map(({ text, count }) => `${text} ${count}`)).toEqual([
    "0 1",
    "1 1",
    "2 1",
    "other values 997",
    "SyntaxError 1",
  ]);
});

it.each([
  ["status", 8, "other statuses"],
  ["error", 16, "other errors"],
] as const)("keeps the first outcomes of the kind %s: %i", (kind, kept, text) => {
  const [tally] = joinSummaries(Array.from({ length: 20 }, (_, at) => called("get", kind, `${at}`))).calls;
  expect(tally!.outcomes.slice(kept)).toEqual([{ kind, text, count: 20 - kept }]);
});

it("keeps eight names, and counts the others together", () => {
  const { calls } = joinSummaries([..."abcdefghijk"].map((name) => called(name, "status", "status 200")));
  expect(calls.slice(8)).toEqual([
    { name: "other calls", outcomes: [{ kind: "status", text: "status 200", count: 3 }] },
  ]);
});

it.each([[["x", null, "x"]], [[null, "x"]]])("one run refutes a remark, in the order %j", (items) => {
  const runs = items.map((item) => ({ calls: [], remarks: [{ heading: "Ports", key: "x", item }] }));
  expect(joinSummaries(runs).remarks).toEqual([{ heading: "Ports", key: "x", item: null }]);
});
