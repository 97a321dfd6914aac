import { expect, it } from "vitest";
import { RepeatLimiter } from "./repeat-limiter.ts";

it("a message repeated four times a second passes only about thirty times a day, but passes again after a pause", () => {
  const texts = new RepeatLimiter();
  const hourMs = 60 * 60 * 1_000;
  let said = 0;
  for (let nowMs = 0; nowMs < 24 * hourMs; nowMs += 250) if (texts.allows("replica 2 is refused", nowMs)) said++;
  expect(said).toBeGreaterThan(24);
  expect(said).toBeLessThan(40);
  expect(texts.allows("replica 1 is refused", 24 * hourMs)).toBe(true);
  expect(texts.allows("replica 2 is refused", 25 * hourMs)).toBe(true);
});
