import { computed } from "@preact/signals";
import { expect, it } from "vitest";
import { type KeyValueStorage, ProgressStore } from "./progress-store.ts";

const storageOf = (items = new Map<string, string>()): KeyValueStorage => ({
  get length() {
    return items.size;
  },
  key: (at) => [...items.keys()][at] ?? null,
  getItem: (key) => items.get(key) ?? null,
  setItem: (key, value) => void items.set(key, value),
  removeItem: (key) => void items.delete(key),
});
const tabOn = (storage: KeyValueStorage) => new ProgressStore(() => storage);
const refuse = (): never => {
  throw new Error("refused");
};

it("two tabs keep each other's progress, even in the same lesson", () => {
  const storage = storageOf();
  const [one, other] = [tabOn(storage), tabOn(storage)];
  one.answer("paxos", "4", 1);
  other.win("paxos", "two-values");
  one.visit("paxos", "play");
  other.finish("paxos");
  one.win("paxos", "two-values");
  const later = tabOn(storage);
  expect(later.of("paxos")).toEqual({ step: "play", isFinished: true, answers: { 4: 1 }, goals: ["two-values"] });
  expect([later.latest, later.notice.value]).toEqual(["paxos", ""]);
});

it("a lesson that was split off another takes its answers and wins along", () => {
  const released = { step: "play", isFinished: true, answers: { 1: 0, "old-entry": 1 }, goals: ["erased", "figure-8"] };
  const tab = tabOn(storageOf(new Map([["quorate.progress.lesson.raft-log", JSON.stringify(released)]])));
  tab.visit("raft-safety", "committed");
  const inherited = { step: "committed", isFinished: true, answers: { "old-entry": 1 }, goals: ["figure-8"] };
  expect([tab.of("raft-safety"), tab.of("raft-log")]).toEqual([inherited, released]);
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
  expect([tab.isEmpty, tab.latest, [...items.keys()]]).toEqual([true, undefined, ["theme"]]);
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
