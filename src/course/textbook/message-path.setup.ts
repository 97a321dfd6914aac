import type { NodeId } from "../../model/index.ts";
import { receives, type Step } from "./scene-steps.setup.ts";

/** Each process receives the oldest message from the one before it, one each millisecond. */
export const passes = (ms: number, ...path: readonly string[]): readonly Step[] =>
  path.slice(1).map((process, at) => receives(ms + at, process, path[at]!));

/** The same steps, each followed by a sync if its process is one of `writers`. */
export const synced = (writers: readonly string[], ...steps: readonly Step[]): readonly Step[] =>
  steps.flatMap((step): readonly Step[] =>
    "process" in step && writers.includes(step.process)
      ? [step, { ms: step.ms + 0.1, step: "sync", process: step.process }]
      : [step],
  );

/** A partition that outlasts the story. */
export const partitions = (ms: number, left: readonly NodeId[], right: readonly NodeId[]): Step => ({
  ms,
  step: "fault",
  fault: { kind: "partition", at: ms, until: 1_000, form: "full", left, right },
});
