import { describe, expect, it } from "vitest";
import { type RecordedHistory, readHistory, readHistoryFiles } from "../formats/recorded-history.ts";
import { guessModel } from "../models/guess-model.ts";
import { historyModels } from "../models/history-models.ts";
import { call, checked, type Lines, textOf, verdictOf } from "../test-support/recorded-lines.ts";
import { checkRecorded } from "./check-recorded.ts";
import { supportedVerdict } from "./supported-verdict.ts";

/** Operations that follow each other. */
const inTurn = (...records: readonly object[]): Lines =>
  records.map((record, at) => ({ client: 0, start: 2 * at + 1, end: 2 * at + 2, ...record }));

const put = (value: unknown, more: object = {}): object => ({ op: "put", value, ...more });
const get = (value: unknown, more: object = {}): object => ({ op: "get", value, ...more });
const txn = (part: readonly unknown[], more: object): object => ({ op: "txn", value: [part], ...more });
const keyed = (...records: readonly object[]): Lines => inTurn(...records.map((one) => ({ key: "a", ...one })));
const undecided = (text: string) => ({ verdict: "unknown", reason: expect.stringContaining(text) });
const linearizable = (history: RecordedHistory) =>
  checkRecorded(history, historyModels.find(({ name }) => name === guessModel(history))!, {
    consistency: "linearizable",
  });

describe("doubts are combined", () => {
  it("a printed null and an unread outcome", () => {
    const ok = { code: 0 };
    const late = { code: 4 };
    const lines = (last: number) => keyed(get("None", ok), put(1, ok), put(2, late), get(last, ok));
    expect(checked(lines(1)).reason).toMatch(/"code".*"None"/);
    expect(verdictOf(lines(9))).toBe("violated");
  });

  it("a printed null and an unread key", () => {
    const a = { k: "a" };
    const b = { k: "b" };
    expect(checked(inTurn(get("None", a), put(1, a), put(2, b), get(1, a))).reason).toMatch(/"k".*"None"/);
  });

  it("an unread key and an unread outcome, without a field that does not matter", () => {
    const a = { path: "/a" };
    const b = { path: "/b" };
    const late = { ...a, exception: "Timeout" };
    const lines = inTurn(put(1, a), put(2, b), get(null, late), get(1, a), get(2, { ...b, tag: "x" }));
    expect(checked(lines)).toMatchObject(undecided("--ignore-fields path,exception"));
    expect(checked(lines).reason).not.toContain("tag");
  });
});

describe("an unread flag may say that a call failed", () => {
  it.each([
    ["committed", true],
    ["aborted", false],
  ])("%s", (name, success) => {
    const done = { [name]: success };
    const undone = { [name]: !success };
    for (const lines of [
      inTurn(txn(["w", "x", 1], undone), txn(["r", "x", 1], done)),
      inTurn(txn(["append", "x", 1], done), txn(["append", "x", 2], undone), txn(["r", "x", [1, 2]], done)),
      keyed(put(1, done), put(2, undone), get(2)),
    ]) {
      expect(checked(lines)).toMatchObject(undecided(`--ignore-fields ${name}`));
      expect(verdictOf(lines, { ignoreFields: [name] })).toBe("holds");
    }
  });

  it("but not if it varies only among reads", () => {
    const writes = [1, 2, 3, 4].map((value) => put(value, { cached: false }));
    expect(verdictOf(keyed(...writes, get(4, { cached: true }), get(4, { cached: false })))).toBe("holds");
  });
});

describe("an unread field", () => {
  it.each([1, null])("may be the database of a transaction that reads %j", (read) => {
    const p = { db: "p" };
    const q = { db: "q" };
    const lines = inTurn(txn(["w", "x", 1], p), txn(["r", "x", read], q), txn(["r", "x", 1], p));
    expect(checked(lines)).toMatchObject(undecided('the key may be in "db"'));
  });

  it("may be the answer of a cas, although it varies among reads", () => {
    const none = { rows: 0 };
    const one = { rows: 1 };
    const lines = keyed(get(null, none), put(1, one), get(1, one), { op: "cas", value: [1, 2], ...none }, get(2, one));
    expect(checked(lines)).toMatchObject(undecided('the answer of cas may be in "rows"'));
  });

  it("may be the answer of reads that are all null", () => {
    const lines = [1, 2].map((got) => [call(0, "write", got), call(0, "read", null, null, { got })]);
    expect(checked(lines)).toMatchObject(undecided('the answers may be in "got"'));
  });

  it("may be the actual answer beside the expected one", () => {
    const lines = (actual: number) => keyed(put(1), get(1, { actual: 1 }), put(2), get(2, { actual }));
    expect(checked(lines(1))).toMatchObject(undecided('the answers may be in "actual"'));
    expect(verdictOf(lines(2))).toBe("holds");
  });

  it("has a usual value for each function", () => {
    const [read, wrote, late] = [200, 204, 504].map((code) => ({ http_status: code }));
    const lines = (last: number) =>
      keyed(put(1, wrote), get(1, read), put(2, late), get(1, read), put(4, wrote), put(3, wrote), get(last, read));
    expect(checked(lines(3))).toMatchObject(undecided("the outcome of the put in line 3 may be"));
    expect(verdictOf(lines(1))).toBe("violated");
  });

  it.each([
    ["http", (ms: number, isLate: boolean) => ({ status: isLate ? 504 : 200, ms })],
    ["message", (ms: number, isLate: boolean) => `${isLate ? "deadline exceeded after" : "ok in"} ${ms}ms`],
  ])("may hold an outcome beside a part that varies: %s", (name, fieldOf) => {
    const lines = (late: number) =>
      keyed(...[put(1), get(1), get(null), get(1)].map((one, at) => ({ ...one, [name]: fieldOf(at, at === late) })));
    expect(checked(lines(2))).toMatchObject(undecided(`the get in line 3 may be in "${name}"`));
    expect(verdictOf(lines(3))).toBe("violated");
  });
});

describe("a counterexample", () => {
  const stale = keyed(put(1, { attempt: 1 }), get(1, { attempt: 1 }), get(null, { attempt: 2 }));

  it("is kept if a doubt makes the history undecided", () => {
    const { verdict, culprit, culpritAsRead } = checked(stale);
    expect([verdict, culprit]).toEqual(["unknown", undefined]);
    expect(culpritAsRead?.sentence).toBe(checked(stale, { ignoreFields: ["attempt"] }).culprit?.sentence);
    expect(culpritAsRead?.operations.at(-1)).toMatchObject({ line: 3, unread: { attempt: 2 } });
  });

  it("shows the unread fields of its calls", () => {
    const { culprit } = checked(keyed(put(1, { term: 7 }), get(null, { term: 7 })));
    expect(culprit?.operations.map(({ unread }) => unread)).toEqual([{ term: 7 }, { term: 7 }]);
  });

  it("comes with a note if the times of a file lie apart", () => {
    const file = (name: string, one: object, ...starts: readonly number[]) => ({
      name,
      text: textOf(starts.map((start) => ({ client: name, key: "a", start, end: start + 1, ...one }))),
    });
    const notesOf = (...starts: readonly number[]) =>
      linearizable(readHistoryFiles([file("s", put(1), 10, 20), file("ms", get(null), ...starts)])).notes;
    expect(notesOf(90, 210)).toEqual([expect.stringContaining("share a clock")]);
    expect(notesOf(15, 25)).toBeUndefined();
  });
});

describe("a value that no client writes, but that looks like a written one", () => {
  it.each([
    [1, "1"],
    ["a", "b'a'"],
  ])("leaves the history undecided: %j is read as %j", (written, read) => {
    const reason = `${JSON.stringify(read)}, which no client writes, differs from ${JSON.stringify(written)}`;
    expect(checked(keyed(put(written), get(read)))).toMatchObject(undecided(reason));
    expect(verdictOf(keyed(put(written), get("other")))).toBe("violated");
  });

  it("counts in a compare-and-set, a set and a transaction", () => {
    expect(verdictOf(keyed(put(1), { op: "cas", value: ["1", 2], output: true }, get(2)))).toBe("unknown");
    expect(verdictOf(inTurn({ op: "add", value: 1 }, { op: "read", value: ["1"] }))).toBe("unknown");
    expect(verdictOf(inTurn(txn(["w", "x", 1], {}), txn(["r", "x", "1"], {})))).toBe("unknown");
  });

  it("does not hide a stale read", () => {
    expect(verdictOf(keyed(put(1), get("1"), put(2), get("1")))).toBe("violated");
  });
});

it("gives no verdict if the times of two files seem to have different units", () => {
  const file = (name: string, one: object, start: number) => ({
    name,
    text: textOf([{ client: name, key: "a", start, end: start, ...one }]),
  });
  const read = (value: unknown) => readHistoryFiles([file("s", put(1), 20), file("ms", get(value), 19_000)]);
  for (const value of [1, null]) expect(linearizable(read(value))).toMatchObject(undecided("about 1,000 times"));
});

it("takes a blank answer beside a value for a possible answer, also in the only read", () => {
  expect(checked(keyed(put(1), get(1, { result: null })))).toMatchObject(undecided('"result" names an answer'));
  expect(verdictOf(keyed(put(1), get(1, { result: null })), { ignoreFields: ["result"] })).toBe("holds");
  expect(verdictOf(keyed(put(1), get(null, { result: 1 })))).toBe("holds");
});

it("does not take the element that a set's add repeats for an observation", () => {
  const lines = inTurn({ op: "read", output: [] }, { op: "add", input: 0, output: 0 });
  expect(checked(lines)).toMatchObject(undecided("no answer shows the state after an update"));
});

describe("a bank with keys", () => {
  const read = (key: string, a: number) => ({ op: "read", key, value: { a, b: 10 - a } });
  const transfer = (key: string) => ({ op: "transfer", key, value: { from: "a", to: "b", amount: 1 } });
  const blind = [transfer("x"), read("x", 5), read("x", 5)];

  it("does not hold because of a key without transfers", () => {
    expect(checked(inTurn(...blind, read("y", 5), read("y", 5)))).toMatchObject(undecided("key x: never exercised"));
  });

  it("names the keys whose transfers are unchecked", () => {
    expect(checked(inTurn(...blind, read("y", 5), transfer("y"), read("y", 4)))).toMatchObject({
      verdict: "holds",
      notes: [expect.stringContaining("key x: never exercised")],
    });
  });
});

it("blames no field, and starts no check, after the deadline", () => {
  const rows = [put(1), put(2), get(1), get(2)].map((one, at) => ({
    ...one,
    name: `k${at % 2}`,
  }));
  const history = readHistory(textOf(inTurn(...rows)));
  const verdictAfter = (runsMax: number) => {
    let runs = 0;
    const verdict = supportedVerdict(history, {
      run: ({ operations, ...rest }) => {
        if (++runs === runsMax && runs > 1) return { verdict: "unknown", reason: "time exceeded" };
        return linearizable({ ...rest, operations: operations.map(({ callExtras, answerExtras, ...one }) => one) });
      },
      expired: () => runs >= runsMax,
      roles: () => ({ isObserved: true, isUpdate: () => true, readsOnlyNull: () => undefined }),
    });
    expect(runs).toBeLessThanOrEqual(runsMax);
    return verdict;
  };
  for (const verdict of [1, 2].map(verdictAfter)) {
    expect(verdict).toMatchObject({ ...undecided("the time limit ended"), culpritAsRead: {} });
    expect(verdict.reason).not.toMatch(/"name"/);
  }
  expect(verdictAfter(100)).toMatchObject(undecided('the key may be in "name"'));
});
