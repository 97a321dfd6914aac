import { expect, it } from "vitest";
import type { Parameters } from "../../../tools/checkers/index.ts";
import type { Deed } from "../../../tools/lesson-engine/index.ts";
import { demonstrate } from "../../../tools/lesson-engine/playground/demonstrate.ts";
import { playClip } from "../../../tools/lesson-engine/playground/play-clip.ts";
import { lessons } from "./lessons.ts";
import { playgroundOf } from "./show-lesson.ts";

/** The state after an attempt at a goal, whether it succeeds or not. */
const attempt = (id: string, goal: string, deeds: readonly Deed[], settings: Parameters = {}) => {
  const { playground, ...rest } = playgroundOf(lessons.find((lesson) => lesson.id === id)!)!;
  const goals = playground.goals.map((one) => ({ ...one, isImpossible: true, solution: { deeds, settings } }));
  const venue = { ...rest, playground: { ...playground, goals } };
  const { session, untilUs } = demonstrate(venue, goal);
  const { beats, judgement } = playClip(venue, session, untilUs, true);
  return { coaching: beats[0]!.coaching, isReached: judgement.isReached };
};

const waits = (until: number | string): Deed => ({ kind: "wait", until });

it.each<[string, string, readonly Deed[], RegExp]>([
  ["flp", "livelock", [], /^Set the delay/],
  ["pbft", "fool-client", [{ kind: "lie", from: "R0" }, waits("believes")], /Deliver now/],
  ["pbft", "three", [waits(20)], /both follow “pay”/],
  ["pbft", "no-commits", [waits(20)], /Two correct replicas have skipped/],
  ["membership", "back-from-the-dead", [{ kind: "cut off", at: "Cem" }, waits(600)], /false rumors/],
  [
    "raft-safety",
    "figure-8",
    [{ kind: "restart", at: "s5" }, { kind: "crash", at: "s1" }, { kind: "time out", at: "s5" }, waits(500)],
    /never committed/,
  ],
])("%s explains why an attempt at %s has not succeeded", (id, goal, deeds, advice) => {
  expect(attempt(id, goal, deeds)).toEqual({ coaching: expect.stringMatching(advice), isReached: false });
});

it("Bob's old price counts even if Ann has seen it first", () => {
  const asks = (text: string): Deed => ({ kind: "request", text });
  const stale = [asks("Ann raises the price"), { kind: "drop", message: "copy" }, waits("is done")] as const;
  const annFirst = [asks("Ann asks"), { kind: "drop" }, waits("sees")] as const;
  expect(attempt("why-distribute", "old-price", [...stale, ...annFirst]).isReached).toBe(false);
  const both = [...stale, ...annFirst, asks("Bob asks"), waits("sees")];
  expect(attempt("why-distribute", "old-price", both).isReached).toBe(true);
});

it("timeouts without randomness split the first vote", () => {
  expect(attempt("raft-election", "split-vote", [waits(61)], { spread: 0 }).isReached).toBe(true);
});

it("the careful bank rejects a payment whose amount was changed", () => {
  const venue = playgroundOf(lessons.find(({ id }) => id === "fallacies")!)!;
  const { session, untilUs } = demonstrate(venue, "careful");
  const { properties } = playClip(venue, session, untilUs, true).judgement;
  expect(properties.map(({ outcome }) => outcome)).toEqual(["not violated", "not violated"]);
});
