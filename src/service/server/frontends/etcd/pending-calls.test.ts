import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Call } from "./call.ts";
import { CallMemory } from "./call-memory.ts";
import { PendingCalls } from "./pending-calls.ts";
import { deadlineExceeded, tooSlow } from "./timeouts.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pendingCalls = (count: number) => {
  const pending = new PendingCalls();
  const aborts: unknown[] = [];
  const calls = Array.from({ length: count }, (_, at) => {
    const call: Call = new Call(new CallMemory(1), {}, (status) => {
      aborts.push([at, status]);
      pending.delete(call);
      call.end();
    });
    pending.add(call);
    return call;
  });
  return { pending, calls, aborts };
};

it.each([
  [0, 1, 2],
  [1, 0, 2],
  [1, 2, 0],
  [2, 1, 0],
])("keeps the order of the rest while calls %i, %i and %i end", (...order) => {
  const { pending, calls } = pendingCalls(3);
  const left = new Set([0, 1, 2]);
  for (const at of order) {
    pending.delete(calls[at]!);
    left.delete(at);
    expect([pending.size, pending.list().map((call) => calls.indexOf(call))]).toEqual([left.size, [...left]]);
  }
});

it("aborts each call once, at its earliest limit that was not lifted", () => {
  const { pending, calls, aborts } = pendingCalls(3);
  for (const call of calls) pending.abortAfter(call, 2_000, deadlineExceeded);
  pending.abortAfter(calls[0]!, 1_000, tooSlow);
  pending.abortAfter(calls[1]!, 500, tooSlow).lift();
  pending.delete(calls[2]!);
  vi.advanceTimersByTime(999);
  expect(aborts).toEqual([]);
  vi.advanceTimersByTime(1_000);
  expect(aborts).toEqual([[0, tooSlow]]);
  vi.advanceTimersByTime(50);
  expect([aborts.slice(1), vi.getTimerCount()]).toEqual([[[1, deadlineExceeded]], 0]);
});
