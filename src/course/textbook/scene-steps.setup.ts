import type { TellingRun } from "../../tools/simulator/index.ts";

/** A step of a telling run. */
export type Step = TellingRun["scenes"][number]["steps"][number];

/** A request from outside. */
export const calls = (ms: number, process: string, request: string, ...args: readonly unknown[]): Step => ({
  ms,
  step: "call",
  process,
  request,
  args,
});

/** The oldest message from a process arrives, or the oldest one of a kind. */
export const receives = (ms: number, process: string, from: string, kind?: string): Step => ({
  ms,
  step: "receive",
  process,
  from,
  ...(kind === undefined ? {} : { message: { kind } }),
});

/** A timer fires. */
export const timesOut = (ms: number, process: string, timer: string, ...args: readonly unknown[]): Step => ({
  ms,
  step: "timer",
  process,
  timer,
  args,
});

/** The process with this id crashes. */
export const crashes = (ms: number, node: number): Step => ({
  ms,
  step: "fault",
  fault: { kind: "crash", at: ms, node },
});

export { losses, lossesWithSender } from "../../tools/simulator/replay/loss-decisions.ts";
