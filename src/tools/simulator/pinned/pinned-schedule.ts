import type { Edit, Message, NodeId, TimerBox } from "../../../model/index.ts";
import type { RunSource } from "../engine/run-input.ts";
import { UsageError } from "../scenario/usage-error.ts";

/*
 * A pinned run lists its inputs as steps: every delivery, timeout, call and crash, with its time. Messages and timers
 * that no step takes are postponed beyond the end of the run. No step depends on a random draw or on a count of earlier
 * events, so each step can be removed without moving the others.
 */

/**
 * The kinds of step. Replay strings store indices into this list, so add new kinds at the end.
 *
 * A node's writes are normally synced as soon as possible. After a `delay sync` step, only `sync` steps sync them. This
 * lasts until a `sync` step covers all pending writes, or the node recovers from a crash.
 *
 * Replay strings store the index of a kind, so add new kinds at the end.
 */
const stepKinds = ["deliver", "timer", "call", "crash", "recover", "clock step", "delay sync", "sync"] as const;
const kindsMax = 16;

/**
 * Describes the input that a step took in an earlier run. The ids of inputs change when steps are removed, so the
 * shrinker matches steps to inputs by this description instead.
 */
export type Likeness =
  | { readonly kind: "deliver"; readonly message: Message; readonly sentUs: number; readonly isCopy: boolean }
  | { readonly kind: "timer"; readonly box: TimerBox; readonly setUs: number }
  | { readonly kind: "call"; readonly origin: number };

/** One input of a pinned run. Consecutive steps with the same time run before any node flushes its batches. */
export interface PinnedStep {
  readonly kind: (typeof stepKinds)[number];
  readonly node: NodeId;
  /**
   * The meaning depends on `kind`:
   * - `deliver`, `timer`, `call`: the number of the message, timer or client.
   * - `crash`: the number of outputs that the node emits before it crashes.
   * - `clock step`: the size of the step in milliseconds.
   * - `sync`: the number of frames that stay unsynced.
   */
  readonly id: number;
  readonly atUs: number;
  readonly like?: Likeness;
}

/** The steps of a pinned run. */
export interface PinnedSchedule {
  /** The length of the fault window. Faults that are not steps, such as full disks, are still drawn within it. */
  readonly windowUs: number;
  readonly steps: readonly PinnedStep[];
}

/** The names of the edits that encode a schedule. Replay strings contain them, so they must not change. */
const windowEdit = "pinned";
const stepEdit = "step";

/** Whether an edit is part of a schedule. */
export const isScheduleEdit = ({ name }: Edit): boolean => name === windowEdit || name === stepEdit;

/**
 * Encodes a schedule as edits, so that it can be stored in any `RunSource` or replay string. The order of the edits
 * matters.
 */
export const editsOf = ({ windowUs, steps }: PinnedSchedule): readonly Edit[] => [
  { name: windowEdit, which: 0, count: 0, value: windowUs },
  ...steps.map(({ kind, node, id, atUs }) => ({
    name: stepEdit,
    which: node * kindsMax + stepKinds.indexOf(kind),
    count: id,
    value: atUs,
  })),
];

const stepOf = ({ which, count, value }: Edit): PinnedStep => {
  const kind = stepKinds[which % kindsMax];
  if (kind === undefined) throw new UsageError("this run has an unknown kind of step; a newer quorate may replay it");
  return { kind, node: Math.floor(which / kindsMax), id: count, atUs: value };
};

/** The schedule in a source; undefined unless its run is pinned. */
export const scheduleOf = (source: RunSource): PinnedSchedule | undefined => {
  const edits = source.kind === "seed" ? source.edits : [];
  const windowUs = edits.find(({ name }) => name === windowEdit)?.value;
  if (windowUs === undefined) return undefined;
  return { windowUs, steps: edits.filter(({ name }) => name === stepEdit).map(stepOf) };
};
