import { expect, it, onTestFinished, vi } from "vitest";
import type { StateMachine } from "../../replication/index.ts";
import { keyValueMachine } from "../../store/index.ts";
import { LeaseClock } from "./lease-clock.ts";
import { watchedMachine } from "./watched-machine.ts";

it("a long lease counts down between log entries, but not through a pause", () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const store = keyValueMachine() as StateMachine<unknown, unknown, unknown, unknown, unknown>;
  const answers = { onAnswer: () => undefined, onAccessAnswer: () => undefined };
  const machine = watchedMachine(store, () => undefined, { answers, leases: new LeaseClock() });
  const state = machine.init();
  machine.enable!(state, "coordination");
  const { lease } = machine.apply(state, { kind: "grant", ttlMs: 3_600_000 }, { index: 1, place: 0, timeMs: 0 });
  const remainingAfter = (ms: number): number => {
    vi.advanceTimersByTime(ms);
    return machine.parts!.part(state, { kind: "lease", lease }, null).result.remainingMs;
  };
  expect([remainingAfter(0), remainingAfter(14_000)]).toEqual([3_600_000, 3_586_000]);
  machine.passTime!(state, 14_000);
  expect([remainingAfter(1_000), remainingAfter(600_000)]).toEqual([3_585_000, 3_571_000]);
});
