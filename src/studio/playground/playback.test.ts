import { expect, it } from "vitest";
import type { Clip, Session } from "../../tools/lesson-engine/playground/clip.ts";
import { Playback } from "./playback.ts";

const session = { actions: [{ atUs: 0 }] } as unknown as Session;
const clip = {
  ...{ fromUs: 0, untilUs: 9_000, isAtRest: true, limit: "", board: { tickUs: 1_300, usPerSecond: 1_000 } },
  ...{ moments: [{ atUs: 3_000 }], beats: [{ atUs: 0, messages: [{ isWaiting: false }] }] },
} as unknown as Clip;

it.each([
  ["paused", 100, false, 0, "paused"],
  ["playing", 100, false, 300, "playing"],
  ["playing", 100, true, 300, "playing"],
  ["playing", 9_000, false, 9_000, "playing"],
  ["action", 100, false, 200, "action"],
  ["action", 100, true, 1_300, "paused"],
  ["step", 100, false, 500, "step"],
  ["step", 900, false, 3_000, "paused"],
] as const)("%s at triple speed for %i ms (skipping: %s) leads to %i µs", async (pace, realMs, skips, nowUs, after) => {
  const playback = new Playback(async () => clip, session, false);
  await playback.show(session, 0);
  playback.pace.value = pace;
  playback.speed.value = 3;
  playback.advance(realMs, skips);
  const seen = [playback.nowUs, playback.endUs, playback.pace, playback.isAtEnd].map(({ value }) => value);
  expect(seen).toEqual([nowUs, nowUs, after, nowUs === 9_000]);
});

it("keeps its session and says why, if another one can't run", async () => {
  const playback = new Playback(() => Promise.reject(new Error("impossible")), session, false);
  expect(await playback.show({ ...session }, 5)).toBe(false);
  expect([playback.session.value === session, playback.error.value, playback.isBusy.value]).toEqual([
    true,
    "impossible",
    false,
  ]);
});
