import { afterEach, expect, it, vi } from "vitest";
import { atTurnEnd } from "./turn-end.ts";

afterEach(() => void vi.useRealTimers());

it("runs the tasks of a turn in order with one immediate, and the remaining ones after an exception", () => {
  vi.useFakeTimers({ toFake: ["setImmediate"] });
  const ran: number[] = [];
  atTurnEnd(() => ran.push(1));
  atTurnEnd(() => {
    throw new Error("a task failed");
  });
  atTurnEnd(() => ran.push(2));
  expect([ran, vi.getTimerCount()]).toEqual([[], 1]);
  expect(() => vi.runAllTimers()).toThrow("a task failed");
  vi.runAllTimers();
  expect(ran).toEqual([1, 2]);
});

it("runs later tasks after fake timers have discarded its immediate", async () => {
  vi.useFakeTimers({ toFake: ["setImmediate"] });
  atTurnEnd(() => undefined);
  vi.useRealTimers();
  await expect(new Promise((resolve) => atTurnEnd(() => resolve("ran")))).resolves.toBe("ran");
});
