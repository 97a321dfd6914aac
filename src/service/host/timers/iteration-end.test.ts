import { afterEach, expect, it, vi } from "vitest";
import { atIterationEnd } from "./iteration-end.ts";

afterEach(() => void vi.useRealTimers());

it("runs the tasks of a turn in order with one immediate, and the remaining ones after an exception", () => {
  vi.useFakeTimers({ toFake: ["setImmediate"] });
  const ran: number[] = [];
  atIterationEnd(() => ran.push(1));
  atIterationEnd(() => {
    throw new Error("a task failed");
  });
  atIterationEnd(() => ran.push(2));
  expect([ran, vi.getTimerCount()]).toEqual([[], 1]);
  expect(() => vi.runAllTimers()).toThrow("a task failed");
  vi.runAllTimers();
  expect(ran).toEqual([1, 2]);
});

it("runs later tasks after fake timers have discarded its immediate", async () => {
  vi.useFakeTimers({ toFake: ["setImmediate"] });
  atIterationEnd(() => undefined);
  vi.useRealTimers();
  await expect(new Promise((resolve) => atIterationEnd(() => resolve("ran")))).resolves.toBe("ran");
});
