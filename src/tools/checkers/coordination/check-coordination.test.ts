import { expect, it } from "vitest";
import { type CoordinationRecord, checkCoordination } from "./index.ts";
import { readCoordinationRecords } from "./read-records.ts";

const a2 = { revision: 2, key: "a", value: "1" };
const b2 = { revision: 2, key: "b", value: "1" };
const a3 = { revision: 3, key: "a", value: null };
const watch = (name: string, ...batches: (typeof a2 | typeof a3)[][]): CoordinationRecord[] => [
  { kind: "watch", watch: name, prefix: "", fromRevision: 2 },
  ...batches.map(
    (events) =>
      ({ kind: "events", watch: name, events, revision: Math.max(...events.map(({ revision }) => revision)) }) as const,
  ),
];
const seen = (alive: boolean, startMs: number, overdue = false): CoordinationRecord => ({
  kind: "lease seen",
  lease: 1,
  alive,
  startMs,
  endMs: startMs + 1,
  overdue,
});
const held = (token: number, startMs: number): CoordinationRecord => ({
  kind: "lock held",
  name: "l",
  token,
  startMs,
  endMs: startMs + 10,
});
const fenced = (token: number, revision: number): CoordinationRecord => ({
  kind: "fenced write",
  name: "l",
  token,
  revision,
});

const correct: CoordinationRecord[] = [
  { kind: "write", revision: 2, changes: [a2, b2].map(({ key, value }) => ({ key, value })) },
  ...watch("right", [a2, b2], [a3]),
  { kind: "lease renewed", lease: 1, ttlMs: 100, startMs: 0, endMs: 5 },
  ...[seen(false, 1), seen(true, 10), seen(false, 200), seen(false, 900, true)],
  ...[held(4, 0), held(6, 10), fenced(4, 7), fenced(6, 8)],
];
const notHolding = (records: CoordinationRecord[]) =>
  checkCoordination(records).flatMap(({ id, kind }) => (kind === "holds" ? [] : `${id} ${kind}`));

it("a correct history holds, and an empty one is unknown", () => {
  expect(notHolding(correct)).toEqual([]);
  expect(notHolding([...correct, { kind: "lease revoked", lease: 1, startMs: 50 }, seen(false, 50)])).toEqual([]);
  expect(new Set(checkCoordination([]).map(({ kind }) => kind))).toEqual(new Set(["unknown"]));
});

it.each([
  ["WATCH1", watch("w", [a3, a2, b2])],
  ["WATCH2", watch("w", [a2, b2], [b2, a3])],
  ["WATCH3", watch("w", [a2, a3])],
  ["WATCH3", watch("w", [a2, b2, { ...a2, revision: 4 }])],
  ["WATCH4", watch("w", [a2], [b2])],
  ["WATCH5", watch("w", [a2, { ...b2, value: "2" }])],
  ["WATCH5", watch("w", [a2, b2, { ...b2, key: "c" }])],
  ["LEASE1", [seen(false, 50)]],
  ["LEASE2", [seen(true, 300)]],
  ["LEASE3", [seen(true, 150, true)]],
  ["LOCK1", [held(9, 19)]],
  ["LOCK2", [held(5, 30)]],
  ["LOCK3", [fenced(4, 9)]],
])("finds a violation of %s, and of nothing else", (id, more) => {
  expect(notHolding([...correct, ...more])).toEqual([`${id} violated`]);
});

it("says how many later writes a silent watch never reached", () => {
  const writes = [5, 6].map((revision) => ({ kind: "write", revision, changes: [{ key: "a", value: "2" }] }) as const);
  expect(checkCoordination([...correct, ...writes]).find(({ id }) => id === "WATCH3")).toMatchObject({
    kind: "holds",
    note: 'watch "right" never reached 2 later writes',
  });
});

it("keeps 64-bit lease ids, tokens and revisions apart", () => {
  const violated = (...lines: readonly string[]) =>
    checkCoordination(readCoordinationRecords(lines.join("\n"), "h")).flatMap(({ id, kind }) =>
      kind === "violated" ? id : [],
    );
  const renewed = '{"kind":"lease renewed","lease":7587869753155676421,"ttlMs":5000,"startMs":0,"endMs":10}';
  const gone = (lease: string) => `{"kind":"lease seen","lease":${lease},"alive":false,"startMs":100,"endMs":110}`;
  expect(['"7587869753155676421"', "7587869753155676422"].map((lease) => violated(renewed, gone(lease)))).toEqual([
    ["LEASE1"],
    [],
  ]);
  const write = (token: number, revision: number) =>
    `{"kind":"fenced write","name":"l","token":900000000000000000${token},"revision":900000000000000000${revision}}`;
  expect([violated(write(2, 2), write(1, 1)), violated(write(1, 2), write(2, 1))]).toEqual([[], ["LOCK3"]]);
});

it("reads records with CRLF, and names the line and field of an invalid one", () => {
  expect(readCoordinationRecords(correct.map((record) => `${JSON.stringify(record)}\r\n`).join(""), "h")).toEqual(
    correct,
  );
  expect(() => readCoordinationRecords('\n{"kind":"lock held","name":"l"}', "h")).toThrow(/line 2.*"token"/);
  expect(() => checkCoordination(watch("w", [a2]).slice(1))).toThrow("exactly one");
});
