import { computed } from "@preact/signals";
import { expect, it } from "vitest";
import { type KeyValueStorage, ProgressStore } from "./progress-store.ts";
import { storageOf } from "./test-support/storage.ts";

const tabOn = (storage: KeyValueStorage) => new ProgressStore(() => storage);
const refuse = (): never => {
  throw new Error("refused");
};

it("two tabs keep each other's progress, even in the same lesson", () => {
  const storage = storageOf();
  const one = tabOn(storage);
  const other = tabOn(storage);
  one.answer("paxos", "4", 1);
  other.win("paxos", "two-values");
  one.visit("paxos", "play");
  other.finish("paxos");
  one.win("paxos", "two-values");
  const later = tabOn(storage);
  expect(later.of("paxos")).toEqual({ step: "play", isFinished: true, answers: { 4: 1 }, goals: ["two-values"] });
  expect([later.latest, later.notice.value]).toEqual(["paxos", ""]);
});

it.each([
  [{ step: "play", isFinished: true }, ["play", true, undefined, true]],
  [{ step: "own-term", isFinished: false }, [undefined, true, "own-term", false]],
  [{ step: "3", isFinished: false }, ["3", false, undefined, false]],
])("the progress %j of release 0.4.0 in Raft's log is divided between two lessons, once", (place, expected) => {
  const released = { ...place, answers: { 1: 0, "old-entry": 1 }, goals: ["erased", "figure-8"] };
  const storage = storageOf(new Map([["quorate.progress.lesson.raft-log", JSON.stringify(released)]]));
  const tab = tabOn(storage);
  const log = tab.of("raft-log");
  const safety = tab.of("raft-safety");
  expect([log.step, log.isFinished, safety.step, safety.isFinished]).toEqual(expected);
  expect([log.answers, log.goals, safety.answers, safety.goals]).toEqual([
    { 1: 0 },
    ["erased"],
    { "old-entry": 1 },
    ["figure-8"],
  ]);
  tab.finish("raft-log");
  expect(tabOn(storage).of("raft-safety")).toEqual(safety);
});

it("forgets one answer or all, and tells its readers", () => {
  const tab = tabOn(storageOf());
  const answers = computed(() => tab.of("rpc").answers);
  for (const step of ["2", "5"]) tab.answer("rpc", step, 0);
  tab.forgetAnswers("rpc", "2");
  expect(answers.value).toEqual({ 5: 0 });
  tab.forgetAnswers("rpc");
  expect(answers.value).toEqual({});
});

it("a reset removes the progress, and nothing else that the origin stores", () => {
  const items = new Map([["theme", "dark"]]);
  const tab = tabOn(storageOf(items));
  tab.visit("rpc", "2");
  tab.reset();
  expect([tab.isEmpty, tab.latest, [...items.keys()]]).toEqual([
    true,
    undefined,
    ["theme", "quorate.progress.edition"],
  ]);
});

it.each([
  "{",
  "null",
  "[]",
  '{"isFinished":true,"answers":{"1":-1},"goals":[]}',
  '{"step":"a/b","isFinished":true,"answers":{},"goals":[]}',
])("the damaged record %s gives a sentence, and only its lesson starts afresh", (text) => {
  const storage = storageOf();
  tabOn(storage).finish("rpc");
  storage.setItem("quorate.progress.lesson.paxos", text);
  const tab = tabOn(storage);
  expect([tab.of("rpc").isFinished, tab.of("paxos").isFinished]).toEqual([true, false]);
  expect(tab.notice.value).toContain("damaged");
  expect(tabOn(storage).notice.value).toBe("");
});

it.each([
  ["blocked", refuse],
  ["full", () => ({ ...storageOf(), setItem: refuse })],
])("with %s storage, progress lasts in memory", (_, open) => {
  const tab = new ProgressStore(open);
  tab.finish("rpc");
  tab.visit("rpc", "3");
  expect(tab.of("rpc")).toMatchObject({ step: "3", isFinished: true });
  expect(tab.notice.value).toContain("doesn't let the page save");
});
