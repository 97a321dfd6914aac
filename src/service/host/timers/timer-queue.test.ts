import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { TimerBox } from "../../../model/index.ts";
import { TimerQueue } from "./timer-queue.ts";

const boxOf = (key: string): TimerBox => ({ key, armed: false, due: 0 }) as TimerBox;

/** On a busy machine, real time would pass between two calls of `arm`. */
const stopClock = (): void => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setImmediate", "clearImmediate", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
};

describe("the timers of a node", () => {
  it("timers fire once each, in deadline order, and never early", () => {
    stopClock();
    const fired: string[] = [];
    const started = performance.now();
    const queue = new TimerQueue((box) => {
      expect(performance.now() - started).toBeGreaterThanOrEqual(Number(box.key) - 1);
      fired.push(box.key);
    });
    const delays = [40, 5, 25, 6, 60, 0, 30, 12, 50, 33];
    for (const delay of delays) queue.arm(boxOf(String(delay)), delay);
    vi.advanceTimersByTime(120);
    expect(fired.map(Number)).toEqual(delays.toSorted((one, other) => one - other));
  });

  it("timers fire at their latest deadline if rearmed, and not at all if disarmed", () => {
    stopClock();
    const fired = new Map<string, number>();
    const started = performance.now();
    const queue = new TimerQueue((box) => {
      expect(fired.has(box.key)).toBe(false);
      fired.set(box.key, performance.now() - started);
    });
    const [later, sooner, never, again, toggled] = ["later", "sooner", "never", "again", "toggled"].map(boxOf);
    queue.arm(later!, 10);
    for (let count = 0; count < 1_000; count++) queue.arm(later!, 60);
    queue.arm(sooner!, 80);
    queue.arm(sooner!, 20);
    queue.arm(never!, 15);
    queue.disarm(never!);
    queue.arm(again!, 10);
    queue.disarm(again!);
    queue.arm(again!, 40);
    queue.arm(toggled!, 90);
    queue.arm(toggled!, 5);
    queue.arm(toggled!, 70);
    vi.advanceTimersByTime(150);
    expect([...fired.keys()]).toEqual(["sooner", "again", "later", "toggled"]);
    expect(fired.get("later")).toBeGreaterThanOrEqual(59);
    expect(fired.get("toggled")).toBeGreaterThanOrEqual(69);
    expect(never!.armed).toBe(false);
  });

  it("timers fire on time beyond the 24.8-day limit of Node's timers", () => {
    const dayMs = 24 * 60 * 60 * 1_000;
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
    try {
      let fired = 0;
      const queue = new TimerQueue(() => fired++);
      queue.arm(boxOf("lease"), 60 * dayMs);
      vi.advanceTimersByTime(60 * dayMs - 1);
      expect([fired, vi.getTimerCount()]).toEqual([0, 1]);
      vi.advanceTimersByTime(2);
      expect(fired).toBe(1);
    } finally {
      vi.useRealTimers();
    }
  });

  it("timers can be rearmed from their own callback, and stop with the queue", async () => {
    let count = 0;
    const box = boxOf("again");
    const queue = new TimerQueue((due) => {
      count++;
      queue.arm(due, 0);
    });
    queue.arm(box, 0);
    await expect.poll(() => count).toBeGreaterThan(2);
    queue.stop();
    const before = count;
    await sleep(20);
    expect(count).toBe(before);
  });
});
