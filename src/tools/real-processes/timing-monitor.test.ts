import { expect, it } from "vitest";
import { TimingMonitor } from "./timing-monitor.ts";

const monitorOf = (timing: string, pausedUntil = 0) => {
  const nodes = ["p0", "p1"].map((name) => ({ name, pausedUntil }));
  const monitor = new TimingMonitor({
    nodes,
    healed: true,
    input: { model: { timing }, dials: { delayMsMax: 10 } },
  } as never);
  return { monitor, node: nodes[1] as never };
};
const sentAt5 = { item: { from: 0, to: 1 }, madeUs: 5_000, dueUs: 7_000 } as never;

it.each([
  ["synchronous", 0, 15_000, undefined],
  ["synchronous", 0, 15_001, "a message from p0 to p1 took 10.1 ms, and the model allows 10 ms"],
  ["eventually-synchronous", 100_000, 110_000, undefined],
  ["eventually-synchronous", 100_000, 120_000, "a message from p0 to p1 took 115 ms, and the model allows 105 ms"],
  ["asynchronous", 0, 1e9, undefined],
])("%s, paused until %i: a message that arrives at %i breaks: %s", (timing, pausedUntil, atUs, broken) => {
  const { monitor } = monitorOf(timing, pausedUntil);
  monitor.undelivered(sentAt5, atUs);
  expect(monitor.broken).toBe(broken);
});

it.each([
  [0, 10_000, false],
  [0, 10_001, true],
  [50_000, 59_000, false],
  [50_000, 59_001, true],
])("after a pause until %i, a step that is %i µs late breaks the model: %s", (pausedUntil, lagUs, isBroken) => {
  const { monitor, node } = monitorOf("unknown-bound", pausedUntil);
  monitor.step(node, { dueUs: 1_000, lagUs });
  expect(monitor.broken !== undefined).toBe(isBroken);
});

it("delays count as unstable if more than one step in twenty is late after the fault window", () => {
  const { monitor, node } = monitorOf("eventually-synchronous");
  for (let step = 0; step < 20; step++) monitor.step(node, { dueUs: 0, lagUs: step === 0 ? 20_000 : 0 });
  expect(monitor.unstable).toBeUndefined();
  monitor.step(node, { dueUs: 0, lagUs: 20_000 });
  expect(monitor.unstable).toContain("2 of 21 steps");
});
