import { expect, it } from "vitest";
import { coordinator } from "./coordinator.ts";
import type { CoordinatorIO } from "./coordinator-state.ts";
import { admit } from "./locks.ts";

it("admits 128 waiters at a time, in order, and keeps no state after their release", () => {
  const { init, upon } = coordinator();
  const s = (init as () => ReturnType<typeof init>)();
  const started: number[] = [];
  const ignore = () => undefined;
  const timer = { set: ignore, cancel: ignore };
  const io = {
    clock: () => 0,
    up: { ended: ignore },
    store: { execute: (call: number) => started.push(s.calls.get(call)!.id), cancel: ignore },
    timers: { renew: timer, expire: timer, retry: timer, admit: { set: () => admit(s, io) } },
  } as unknown as CoordinatorIO;
  const ids = Array.from({ length: 1_000 }, (_, id) => id);
  for (const id of ids) upon.request.acquire(s, io, id, 1_000, { prefix: "a/", value: "", waits: true });
  expect(started).toHaveLength(128);
  for (const id of [999, ...ids]) upon.request.release(s, io, id);
  expect(started).toEqual(ids.slice(0, -1));
  expect([s.calls, s.callsOf, s.joining, s.backlog].map(({ size }) => size)).toEqual([0, 0, 0, 0]);
});
