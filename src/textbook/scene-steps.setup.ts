import type { Edit, NodeId } from "../model/index.ts";
import type { TellingRun } from "../simulate/index.ts";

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

/** A message, by its sender, its receiver and the number of earlier messages between them. */
type Sent = readonly [from: NodeId, to: NodeId, earlier: number];

const decisionsOf = (name: string, processes: number, messages: readonly Sent[]): readonly Edit[] =>
  messages.map(([from, to, count]) => ({ name, which: from * processes + to, count, value: 1 }));

/** The decisions with which a fair-loss network loses these messages. Without them, they would stay in transit. */
export const losses = (processes: number, ...messages: readonly Sent[]): readonly Edit[] =>
  decisionsOf("loss", processes, messages);

/** A reliable network loses only messages whose sender has crashed, at the step that would receive them. */
export const lossesWithSender = (processes: number, ...messages: readonly Sent[]): readonly Edit[] =>
  decisionsOf("lost with its sender", processes, messages);
