import { expect, it, onTestFinished, vi } from "vitest";
import { phaseShrinking, pulseBeat, pulsePhase, pulseRuns } from "../searches/pulse.ts";
import type { RunTask } from "../searches/search-task.ts";
import { addWorkers } from "./more-workers.ts";
import { makePulse } from "./worker-pool.ts";

const stepSeconds = 4;

/** A campaign in its second run, in virtual time. */
const campaign = () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const pulse = makePulse();
  const events = [] as string[];
  pulse[pulseRuns] = 1;
  const pool = { run: async () => events.push("start"), close: async () => void events.push("end") };
  const end = addWorkers({} as RunTask, { name: "team", workers: 2 }, pulse, stepSeconds, () => pool);
  const step = (count: number, ms: number): void => {
    for (let done = 0; done < count; done++) {
      vi.advanceTimersByTime(ms);
      Atomics.add(pulse, pulseBeat, 1);
    }
  };
  return { pulse, events, step, end };
};

it("keeps the further workers during a long run of short steps", async () => {
  const { events, step, end } = campaign();
  step(1_000, 50);
  expect(events).toEqual(["start"]);
  await end();
  step(1_000, 50);
  expect(events).toEqual(["start", "end"]);
});

it("ends the further workers during a slow step, and starts new ones after it", () => {
  const { events, step } = campaign();
  step(40, 50);
  step(1, 2_000);
  expect(events).toEqual(["start", "end"]);
  step(60, 50);
  expect(events).toEqual(["start", "end", "start"]);
});

it("ends the further workers once the campaign only shrinks", () => {
  const { pulse, events, step } = campaign();
  step(40, 50);
  pulse[pulsePhase] = phaseShrinking;
  step(1_000, 50);
  expect(events).toEqual(["start", "end"]);
});
