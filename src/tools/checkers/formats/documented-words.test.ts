// Each word that docs/verify/histories.md gives as an example, read as the page says.
import { expect, it } from "vitest";
import { call, checked, textOf } from "../test-support/recorded-lines.ts";
import { readHistory } from "./recorded-history.ts";

const answerWith = (fields: object) => readHistory(textOf(call(0, "read", null, null, fields))).operations[0]!;

it.each([
  ...["OK", "none", "<nil>", "success", "0", 200, ""].map((error) => ({ error })),
  ...[200, 299, "committed"].map((status) => ({ status })),
])("%j is no error", (fields) =>
  expect(answerWith(fields)).toEqual({ ...answerWith({}), returnOffset: expect.any(Number) }),
);

it.each([
  ...["key not found", "ErrNoKey", "NoSuchKey", 404].map((error) => ({ error, type: "fail" })),
  { err: "key not found", type: "info" },
  { found: false },
])("%j is the answer that the key does not exist", (fields) =>
  expect(answerWith(fields)).toMatchObject({ outcome: "ok", isAbsent: true }),
);

it.each(["final", "final?"])("%s marks a last read", (name) => expect(answerWith({ [name]: true }).isFinal).toBe(true));

it.each(["index", "node", "latency", "trace_id", "comment"])(
  "%s is metadata, and leaves a violation decided",
  (name) => {
    const lines = [call(0, "write", 1), call(1, "read", null, 1), call(1, "read", null, null, { [name]: 2 })];
    expect(checked(lines).verdict).toBe("violated");
  },
);

it("notes an entry of --functions that matches no call", () =>
  expect(readHistory(textOf(call(0, "read", null)), undefined, { functions: { 7: "put" } }).notes).toEqual([
    expect.stringContaining("--functions 7=put has no effect"),
  ]));
