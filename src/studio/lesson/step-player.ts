import { computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { Frame } from "../../tools/lesson-engine/index.ts";
import { viewsBetween } from "../../tools/lesson-engine/views-between.ts";
import { prefersStill } from "../page/reduced-motion.ts";

/** Real milliseconds: before a step starts to move, for each of its rows, and at most for all of them. */
const [leadMs, rowMs, stepMsMax] = [250, 850, 9000];

/** The playhead of one step. It moves through the rows of the step's figure. */
export class StepPlayer {
  readonly frame: Frame;
  readonly startRow: number;
  readonly endRow: number;
  readonly row: Signal<number>;
  readonly isPlaying: Signal<boolean>;
  readonly isOver: ReadonlySignal<boolean> = computed(() => this.row.value >= this.endRow);
  readonly views: ReadonlySignal<Frame["views"]> = computed(() => {
    const { motion, views } = this.frame;
    const at = motion.findLastIndex(({ row }) => row <= this.row.value);
    const [from, to] = [motion[at], motion[at + 1]];
    if (this.isOver.value || from === undefined) return views;
    if (to === undefined || !to.isSample) return from.views;
    return viewsBetween(from.views, to.views, (this.row.value - from.row) / (to.row - from.row));
  });
  #leadMs = leadMs;

  /** Without `plays`, and with reduced motion, it starts at the end. */
  constructor(frame: Frame, plays: boolean) {
    this.frame = frame;
    this.endRow = frame.figure.rows - 1;
    // A step may only deliver or lose messages of an earlier one, and so add no row.
    const first = Math.min(
      frame.motion[0]?.row ?? this.endRow,
      frame.motion.length > 1 ? this.endRow - 1 : this.endRow,
    );
    this.startRow = Math.max(-0.5, first);
    const moves = plays && !prefersStill() && this.startRow < this.endRow;
    this.row = signal(moves ? this.startRow : this.endRow);
    this.isPlaying = signal(moves);
  }

  advance(realMs: number): void {
    this.#leadMs -= realMs;
    const rowsPerMs = Math.max(1 / rowMs, (this.endRow - this.startRow) / stepMsMax);
    if (this.#leadMs < 0) this.row.value = Math.min(this.endRow, this.row.value + realMs * rowsPerMs);
    if (this.isOver.value) this.isPlaying.value = false;
  }

  /** At the end, it plays again from the start. */
  toggle(): void {
    if (this.isOver.value) [this.row.value, this.#leadMs] = [this.startRow, leadMs];
    this.isPlaying.value = !this.isPlaying.value;
  }

  seek(row: number): void {
    [this.isPlaying.value, this.row.value] = [false, row];
  }
}
