import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { ProgressStore } from "../../src/studio/course/progress-store.ts";
import { releasedFile } from "./release.ts";

it("the progress that 0.4.0 has stored keeps its steps, answers and goals", () => {
  const stored = JSON.parse(readFileSync(releasedFile("0.4.0", "local-storage.json"), "utf8"));
  const items = new Map(Object.entries<string>(stored));
  const progress = new ProgressStore(() => ({
    length: items.size,
    key: (at) => [...items.keys()][at] ?? null,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
  }));
  expect([progress.latest, progress.notice.value]).toEqual(["paxos", ""]);
  expect(["two-generals", "quorums", "paxos"].map((id) => progress.of(id))).toMatchObject([
    { isFinished: true, answers: { 3: 1, 5: 1, "useless-messenger": 1 } },
    { isFinished: false, step: "play", goals: ["stale-read"] },
    { isFinished: false, step: "5", answers: { 4: 1 } },
  ]);
});
