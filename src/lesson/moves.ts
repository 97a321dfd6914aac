import { assert } from "../model/index.ts";
import type { SavedStep } from "../simulate/index.ts";

/** What happens next in a lesson's run. Disk writes become durable by themselves. */
export type Move =
  /** Inputs that share one row of the picture. Their times are set when the lesson runs. */
  | { readonly kind: "inputs"; readonly steps: readonly SavedStep[] }
  | { readonly kind: "loss"; readonly from: string; readonly to: string }
  /** Moves that run, but are drawn as one line of text. */
  | { readonly kind: "summary"; readonly text: string; readonly moves: readonly Move[] };

const inputs = (...steps: readonly SavedStep[]): Move => ({ kind: "inputs", steps });

/** A client calls a process. */
export const calls = (process: string, request: string, ...args: readonly unknown[]): Move =>
  inputs({ ms: 0, step: "call", process, request, args });

/** A timer fires. */
export const fires = (process: string, timer: string): Move =>
  inputs({ ms: 0, step: "timer", process, timer, args: [] });

/** A message arrives: the equal one, or else the oldest of its `kind`, which must have the given fields. */
export const arrives = (from: string, process: string, message?: unknown): Move =>
  inputs({ ms: 0, step: "receive", process, from, ...(message === undefined ? {} : { message }) });

/** All messages that are on their way from one process to another are lost: no later move may deliver them. */
export const loses = (from: string, to: string): Move => ({ kind: "loss", from, to });

/** Several inputs in one row. */
export const together = (...moves: readonly Move[]): Move => {
  assert(
    moves.every(({ kind }) => kind === "inputs"),
    "only inputs share a row: put a loss or a summary beside `together`",
  );
  return inputs(...moves.flatMap(stepsOf));
};

/** Moves that the lesson is not about, or has shown before. */
export const summary = (text: string, ...moves: readonly Move[]): Move => ({ kind: "summary", text, moves });

export const stepsOf = (move: Move): readonly SavedStep[] => {
  if (move.kind === "loss") return [];
  return move.kind === "inputs" ? move.steps : move.moves.flatMap(stepsOf);
};
