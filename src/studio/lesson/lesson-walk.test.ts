import { afterAll, beforeEach, expect, it, vi } from "vitest";
import type { Session } from "../../tools/lesson-engine/playground/clip.ts";
import { parseSession, sessionText } from "../../tools/lesson-engine/playground/session-link.ts";
import type { LessonAddress } from "../page/address.ts";

for (const name of ["addEventListener", "scrollTo", "matchMedia"]) vi.stubGlobal(name, () => ({ matches: false }));
afterAll(() => void vi.unstubAllGlobals());
// These use the browser's globals as they load.
const [{ progress }, { LessonWalk }] = await Promise.all([import("../course/progress.ts"), import("./lesson-walk.ts")]);
beforeEach(() => progress.reset());

const frames = [{ id: "a" }, { id: "b", question: { options: [{}, {}] } }, { id: "c", part: "play" }];
const lesson = {
  id: "my",
  frames: frames.map((frame) => ({ ...frame, figure: { rows: 3 }, motion: [{ row: 0 }] })),
  playground: { goals: [{ id: "one" }, { id: "two" }], settings: [], isLive: false },
};
const drop = { verb: "drop", target: 1, option: 0 } as const;
const solution: Session = { goal: "one", values: {}, seed: 1, actions: [1, 2].map((atUs) => ({ ...drop, atUs })) };

/** Two actions reach a goal. */
const engine = {
  demonstrate: async () => ({ session: solution, untilUs: 50 }),
  clip: async ({ actions }: Session, fromUs: number) => ({
    ...{ fromUs, untilUs: 99, isAtRest: true, board: { startUs: 0, tickUs: 10 }, beats: [], moments: [] },
    judgement: { isReached: actions.length > 1 },
  }),
};
const walkAt = (address: Partial<LessonAddress>) =>
  new LessonWalk(lesson as never, undefined, { id: "my", mode: "page", ...address }, engine as never);

it("a student walks through the steps and the rule, and a question blocks until it is answered", () => {
  const walk = walkAt({});
  const after = (move: "next" | "back") => {
    walk[move]();
    const marks = [walk.showsRule.value && "rule", walk.player.value?.isPlaying.value && "plays"];
    return [progress.of("my").step, ...marks, progress.of("my").isFinished && "finished"].filter(Boolean).join(" ");
  };
  expect([after("back"), after("next"), after("next")]).toEqual(["a plays", "b plays finished", "b plays finished"]);
  walk.answer(1);
  const places = (["next", "back", "next", "next", "back"] as const).map((move) =>
    after(move).replace(" finished", ""),
  );
  expect([walk.chosen, ...places]).toEqual([1, "b rule plays", "b plays", "b rule plays", "c plays", "b"]);
  walk.retake();
  expect([walk.hashFor("embed"), progress.of("my").answers]).toEqual(["#lesson/my/a/embed", {}]);
});

it("a presentation passes questions and leaves no progress, and a link names a step or its position", () => {
  const walk = walkAt({ step: "2", mode: "present" });
  walk.next();
  expect([walk.at.value, progress.isEmpty]).toEqual([2, true]);
  expect([walkAt({ step: "b" }).at.value, progress.of("my").isFinished]).toEqual([1, false]);
  expect(() => walkAt({ step: "5" })).toThrow('has no step "5"');
});

it("a student's own moves win a goal, can be undone, and are in the link up to the playhead", async () => {
  const store = walkAt({}).playground!;
  const times = () => parseSession(store.linkText)!.session.actions.map(({ atUs }) => atUs);
  await store.open("");
  await store.act(drop);
  await store.act(drop);
  await store.seek(30);
  expect([times(), store.standing.value, progress.of("my").goals]).toEqual([[1, 12], "won", ["one"]]);
  expect(walkAt({}).playground!.goal.value!.id).toBe("two");
  await store.seek(5);
  expect(times()).toEqual([1]);
  await store.undo();
  expect([times(), store.standing.value, store.playback.nowUs.value]).toEqual([[1], "open", 11]);
  await store.change({ name: "n" } as never, 4);
  expect(store.notice.value).toContain("needs a new run");
  await store.restart();
  expect(store.playback.session.value).toEqual({ goal: "one", values: { n: 4 }, seed: 1, actions: [] });
  await store.chooseGoal(undefined);
  await store.restart();
  expect(store.playback.session.value).toEqual({ goal: undefined, values: {}, seed: 2, actions: [] });
});

it("a link or a demonstration only shows a goal, and a damaged link starts afresh", async () => {
  const [linked, shown, damaged] = [1, 2, 3].map(() => walkAt({}).playground!);
  const link = sessionText({ session: solution, atUs: 30 });
  await Promise.all([linked!.open(link), shown!.open(""), damaged!.open(link.slice(0, -1))]);
  await shown!.demonstrate();
  expect([linked, shown, damaged].map((one) => one!.standing.value)).toEqual(["shown", "shown", "open"]);
  expect([linked!.linkText, damaged!.notice.value]).toEqual([link, expect.stringContaining("starts afresh")]);
  expect(progress.of("my").goals).toEqual([]);
  damaged!.seeThrough();
  expect([damaged!.standing.value, progress.of("my").goals]).toEqual(["seen through", ["one"]]);
});
