import type { Edit, Message, NodeId, TimerBox } from "../../model/index.ts";
import type { RunSource } from "../engine/run-input.ts";
import { UsageError } from "../scenario/usage-error.ts";

/*
 * A pinned run lists its inputs: every delivery, timeout, call and crash, with its time. Other messages and timers are
 * postponed beyond its end. So no step depends on a draw or on a count of earlier events, and each can be removed alone.
 */

/**
 * Replay strings contain the positions, so append new kinds. Writes are synced as soon as possible, but after `delay sync`
 * only by steps, until a `sync` covers them all or the node recovers.
 */
const stepKinds = ["deliver", "timer", "call", "crash", "recover", "clock step", "delay sync", "sync"] as const;
const kindsMax = 16;

/** What a step took in an earlier run. Numbers change when steps are removed, so the shrinker matches by this. */
export type Likeness =
  | { readonly kind: "deliver"; readonly message: Message; readonly sentUs: number; readonly isCopy: boolean }
  | { readonly kind: "timer"; readonly box: TimerBox; readonly setUs: number }
  | { readonly kind: "call"; readonly origin: number };

/** One input of a pinned run. Consecutive steps with the same time run before any node flushes its batches. */
export interface PinnedStep {
  readonly kind: (typeof stepKinds)[number];
  readonly node: NodeId;
  /**
   * The number of the message, timer or client; the outputs before a crash; the milliseconds of a clock step; the
   * frames that a sync leaves unsynced.
   */
  readonly id: number;
  readonly atUs: number;
  readonly like?: Likeness;
}

/** The steps of a pinned run. */
export interface PinnedSchedule {
  /** The window in which the faults that are not steps are drawn, such as full disks. */
  readonly windowUs: number;
  readonly steps: readonly PinnedStep[];
}

/** Replay strings contain these names. */
const windowEdit = "pinned";
const stepEdit = "step";

/** Whether an edit is part of a schedule. */
export const isScheduleEdit = ({ name }: Edit): boolean => name === windowEdit || name === stepEdit;

/** A schedule as edits, so that it travels wherever a source does. Their order matters. */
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
