import type { NodeId } from "../contract/ids.ts";
import type { Instance } from "./instance.ts";

/** An outgoing message. `due`, `order` and `event` are scratch space for the host. */
export interface Message {
  readonly kind: "message";
  readonly from: NodeId;
  readonly to: NodeId;
  /** Number of the channel in its program. The two ends must share the program's channel table. */
  readonly channel: number;
  /** Keys of the family members on the path to the channel, outermost first. Null if there are none. */
  readonly keys: readonly number[] | null;
  readonly body: unknown;
  due: number;
  order: number;
  event: number;
}

/** An indication at the top of a stack. */
export interface Answer {
  readonly kind: "answer";
  readonly name: string;
  readonly args: readonly unknown[];
  event: number;
}

/** Notifies a module that its writes are durable. It returns to the node as a separate step. */
export interface DurableNotice {
  readonly kind: "durable";
  readonly instance: Instance;
  readonly name: string;
  readonly args: readonly unknown[];
}

/** Any output of a step. */
export type Output = Message | Answer | DurableNotice;

/**
 * Holds outputs until the writes before them are durable (law 1 of ../README.md). This includes writes of earlier
 * steps: otherwise a node that is asked twice could send its second answer before the write of the first one is
 * durable. A crash discards the gate and the outputs in it.
 */
export class OutputGate {
  readonly #leave: (output: Output) => void;
  /** Waiting outputs and the position that each waits for, up to `#end`. The arrays only grow. */
  readonly #held: (Output | undefined)[] = [];
  readonly #after: number[] = [];
  #end = 0;
  /** Reused for the outputs being released. Null during a release. */
  #spare: (Output | undefined)[] | null = [];
  #durable = 0;

  constructor(leave: (output: Output) => void) {
    this.#leave = leave;
  }

  /** Position up to which all writes are durable. */
  get durable(): number {
    return this.#durable;
  }

  /** Number of waiting outputs. */
  get held(): number {
    return this.#end;
  }

  /** Releases an output, immediately or once the write at position `after` is durable. */
  pass(output: Output, after: number): void {
    if (after <= this.#durable) this.#leave(output);
    else {
      this.#held[this.#end] = output;
      this.#after[this.#end++] = after;
    }
  }

  /** All writes up to `position` are durable: releases the outputs that waited for them, in order. */
  advance(position: number): void {
    if (position <= this.#durable) return;
    this.#durable = position;
    if (this.#end === 0) return;
    const leaving = this.#spare ?? [];
    this.#spare = null;
    const count = this.#takeUpTo(position, leaving);
    for (let at = 0; at < count; at++) {
      const output = leaving[at]!;
      leaving[at] = undefined;
      this.#leave(output);
    }
    this.#spare = leaving;
  }

  /**
   * Moves the outputs that wait for `position` or an earlier one to `leaving`. The remaining outputs are compacted
   * before any output is released, because releasing an output may add new ones.
   */
  #takeUpTo(position: number, leaving: (Output | undefined)[]): number {
    const held = this.#held;
    const after = this.#after;
    const end = this.#end;
    let kept = 0;
    let left = 0;
    for (let at = 0; at < end; at++) {
      const output = held[at]!;
      held[at] = undefined;
      if (after[at]! <= position) leaving[left++] = output;
      else {
        after[kept] = after[at]!;
        held[kept++] = output;
      }
    }
    this.#end = kept;
    return left;
  }
}
