import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { RepeatSummary } from "./repeat-summary.ts";

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

const summarizing = (passesMax: number) => {
  const reports: { event: string; count: number; atMs: number }[] = [];
  const summary = new RepeatSummary<string>(passesMax, (event, repeats) =>
    reports.push({ event, count: repeats?.count ?? 1, atMs: Date.now() }),
  );
  return { summary, reports, total: () => reports.reduce((sum, { count }) => sum + count, 0) };
};

it("an event each second for eight hours takes about fifty reports, which count all events", () => {
  const { summary, reports, total } = summarizing(2);
  for (let second = 0; second < 8 * 3_600; second++) {
    summary.add("topic", `${second}`);
    vi.advanceTimersByTime(1_000);
  }
  vi.advanceTimersByTime(70_000);
  expect(reports.slice(0, 5).map(({ atMs }) => atMs)).toEqual([0, 1_000, 10_000, 30_000, 70_000]);
  expect(reports.length).toBeLessThan(60);
  expect([total(), reports.at(-1)!.event, vi.getTimerCount()]).toEqual([8 * 3_600, "28799", 0]);
});

it("another topic passes during a flood, and so does the same topic after a quiet minute", () => {
  const { summary, reports } = summarizing(1);
  for (const event of ["a", "a", "a", "b"]) summary.add(event, event);
  vi.advanceTimersByTime(70_000);
  summary.add("a", "again");
  expect(reports.map(({ event, count }) => `${event} ${count}`)).toEqual(["a 1", "b 1", "a 2", "again 1"]);
});

it("a topic is not forgotten before a quiet minute has passed", () => {
  const { summary, reports } = summarizing(1);
  summary.add("a", "first");
  vi.advanceTimersByTime(60_000);
  summary.add("a", "held");
  expect(reports.map(({ event }) => event)).toEqual(["first"]);
});

it("ever new topics share one summary, which a flush reports", () => {
  const { summary, reports, total } = summarizing(1);
  for (let topic = 0; topic < 10_000; topic++) summary.add(`${topic}`, "event", 2);
  summary.flush();
  expect([reports.length, total(), vi.getTimerCount()]).toEqual([34, 20_000, 0]);
});
