import type { NodeId } from "../../../model/index.ts";
import type { TellingRun } from "../../../tools/simulator/index.ts";

type Scene = TellingRun["scenes"][number];

/** Steps among the processes p0, p1 and so on. `scenes` gives them their times. */
export type Steps = Scene["steps"];

/** A process proposes a value. */
export const proposes = (node: NodeId, value: string): Steps => [
  { ms: 0, step: "call", process: `p${node}`, request: "propose", args: [value] },
];

/** A process receives the oldest message of a kind from each of the senders. */
export const receives = (node: NodeId, kind: string, ...senders: readonly NodeId[]): Steps =>
  senders.map((from) => ({ ms: 0, step: "receive", process: `p${node}`, from: `p${from}`, message: { kind } }));

/** A process receives exactly this message, which overtakes older ones. */
export const receivesExactly = (node: NodeId, message: unknown, from: NodeId): Steps => [
  { ms: 0, step: "receive", process: `p${node}`, from: `p${from}`, message },
];

/** A timer fires. */
export const timesOut = (node: NodeId, timer: string): Steps => [
  { ms: 0, step: "timer", process: `p${node}`, timer, args: [] },
];

/** The writes of a process become durable, and its outputs leave. */
export const syncs = (node: NodeId): Steps => [{ ms: 0, step: "sync", process: `p${node}` }];

/** A process crashes for good. */
export const crashes = (node: NodeId): Steps => [{ ms: 0, step: "fault", fault: { kind: "crash", at: 0, node } }];

/** A process crashes and starts again. */
export const restarts = (node: NodeId): Steps => [
  { ms: 0, step: "fault", fault: { kind: "crash", at: 0, node, recoverAt: 0 } },
  { ms: 0, step: "recover", process: `p${node}` },
];

/** Scenes from captions and their steps, one step each millisecond. */
export const scenes = (...all: readonly (readonly [caption: string, ...steps: Steps[]])[]): readonly Scene[] => {
  let ms = 0;
  return all.map(([caption, ...steps]) => ({ caption, steps: steps.flat().map((step) => ({ ...step, ms: ms++ })) }));
};
