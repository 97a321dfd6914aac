import { describe, expect, it } from "vitest";
import { lessons } from "../../src/course/lab/syllabus/lessons.ts";
import { ProgressStore } from "../../src/studio/course/progress-store.ts";
import { storageOf } from "../../src/studio/course/test-support/storage.ts";
import { LastScores } from "../../src/studio/exercise/last-scores.ts";
import { SavedWork } from "../../src/studio/exercise/workspace/saved-work.ts";
import { stepIdsOf } from "../../src/tools/lesson-engine/step-ids.ts";
import { type Release, releasedJson, releasedLines } from "./release.ts";

const itemsOf = (release: Release) => new Map(Object.entries<string>(releasedJson(release, "local-storage.json")));
const progressIn = (items: Map<string, string>) => new ProgressStore(() => storageOf(items));

/** Today's progress of a student who has answered every question of a release correctly. */
const afterRightAnswers = (release: Release): ProgressStore => {
  const right = releasedLines(release, "right-answers.txt").map((line) => line.split(/[/ ]/));
  const items = itemsOf(release);
  for (const { id } of lessons) {
    const answers = Object.fromEntries(
      right.flatMap(([of, step, option]) => (of === id ? [[step, Number(option)]] : [])),
    );
    items.set(`quorate.progress.lesson.${id}`, JSON.stringify({ isFinished: true, answers, goals: [] }));
  }
  return progressIn(items);
};

/** Whether each stored answer is right today. */
const verdictsOn = (progress: ProgressStore): readonly boolean[] =>
  lessons.flatMap((lesson) =>
    lesson.runs
      .flatMap(({ steps }) => steps)
      .flatMap(({ question }, at) => {
        const option = progress.of(lesson.id).answers[stepIdsOf(lesson)[at]!];
        return question === undefined || option === undefined ? [] : question.options[option]?.isRight === true;
      }),
  );

it("a right answer of 0.4.0 is still right, unless its question is new", () => {
  const progress = afterRightAnswers("0.4.0");
  expect(new Set(verdictsOn(progress))).toEqual(new Set([true]));
  expect(Object.keys(progress.of("why-distribute").answers)).not.toContain("2");
});

it.each(["0.5.0", "0.6.0"] as const)("every right answer of %s is still right", (release) => {
  expect(verdictsOn(afterRightAnswers(release))).toEqual(releasedLines(release, "right-answers.txt").map(() => true));
});

it("the progress that 0.4.0 has stored keeps its steps, answers and goals", () => {
  const progress = progressIn(itemsOf("0.4.0"));
  expect([progress.latest, progress.notice.value]).toEqual(["paxos", ""]);
  expect(["two-generals", "quorums", "paxos"].map((id) => progress.of(id))).toMatchObject([
    { isFinished: true, answers: { 3: 1, 5: 1, "useless-messenger": 1 } },
    { isFinished: false, step: "play", goals: ["stale-read"] },
    { isFinished: false, step: "5", answers: { 4: 1 } },
  ]);
});

describe("what the page of 0.5.0 has stored", () => {
  it("keeps its steps, answers and goals", () => {
    const progress = progressIn(itemsOf("0.5.0"));
    expect([progress.latest, progress.notice.value]).toEqual(["raft-safety", ""]);
    expect(["why-distribute", "two-generals", "quorums", "raft-safety"].map((id) => progress.of(id))).toEqual([
      { isFinished: false, step: "2", answers: { 2: 1 }, goals: [] },
      { isFinished: true, step: "play", answers: { 5: 1 }, goals: [] },
      { isFinished: false, step: "play", answers: {}, goals: ["overlap"] },
      { isFinished: false, step: "committed", answers: { committed: 0 }, goals: [] },
    ]);
  });

  it("follows the steps, answers and goals that have moved to a lesson of their own, once", () => {
    const items = itemsOf("0.5.0").set("quorate.progress.latest", "leader-election");
    const store = (id: string, stored: object) => items.set(`quorate.progress.lesson.${id}`, JSON.stringify(stored));
    store("leader-election", {
      step: "late-write",
      isFinished: false,
      answers: { 4: 2, "lease-expires": 1 },
      goals: ["failover", "slow-write"],
    });
    store("paxos", { step: "3", isFinished: false, answers: {}, goals: [] });
    store("pbft", { step: "play", isFinished: true, answers: { blockchain: 0 }, goals: [] });
    progressIn(items);
    const progress = progressIn(items);
    expect(progress.latest).toBe("fencing");
    expect(["leader-election", "fencing", "multi-paxos", "blockchain"].map((id) => progress.of(id))).toEqual([
      { isFinished: true, answers: { 4: 2 }, goals: ["failover"] },
      { isFinished: false, step: "late-write", answers: { "lease-expires": 1 }, goals: ["slow-write"] },
      { isFinished: false, answers: {}, goals: [] },
      { isFinished: true, answers: { blockchain: 0 }, goals: [] },
    ]);
  });

  it("keeps the student's files", () => {
    const { files } = new SavedWork(() => storageOf(itemsOf("0.5.0")));
    expect(Object.fromEntries(files.value)).toEqual({
      "key.ts": expect.stringMatching(/^\/\/ Schlüssel\nexport const keyOf/),
      "reliable-broadcast.ts": expect.stringContaining('import { keyOf } from "./key.ts";'),
    });
  });
});

it("what the page of 0.6.0 has stored keeps its answer, and the last score of its unchanged file", () => {
  const items = itemsOf("0.6.0");
  const progress = progressIn(items);
  expect([progress.latest, progress.of("lamport-clocks").answers]).toEqual(["fencing", { 2: 2 }]);
  const files = Object.fromEntries(new SavedWork(() => storageOf(items)).files.value);
  const score = new LastScores(() => storageOf(items)).of("echo", files);
  expect(score).toEqual({ score: 100, scoreMax: 100, isUndecided: false, hasChanged: false });
});
