/** The time between two lines to one node. */
const gapMs = 0.2;
/** If more lines than this are waiting, the node counts as busy, and all lines are written at once. */
const pacedLinesMax = 8;

/**
 * Writes lines to a node's standard input with short gaps between them, as Maelstrom does. Many programs, among them
 * Maelstrom's Raft demo in Python, call `select` and then a buffered `readline`. If two lines arrive together, such a
 * program sees the second only when a third arrives.
 */
export class PacedInput {
  readonly #write: (text: string) => void;
  readonly #now: () => number;
  #lines: string[] = [];
  #writtenAt = Number.NEGATIVE_INFINITY;
  #isScheduled = false;

  constructor(write: (text: string) => void, now: () => number = () => performance.now()) {
    this.#write = write;
    this.#now = now;
  }

  push(line: string): void {
    this.#lines.push(line);
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    process.nextTick(() => this.#flush());
  }

  clear(): void {
    this.#lines = [];
  }

  #flush(): void {
    const isBusy = this.#lines.length > pacedLinesMax;
    if (isBusy || (this.#lines.length > 0 && this.#now() - this.#writtenAt >= gapMs)) {
      this.#write(this.#lines.splice(0, isBusy ? this.#lines.length : 1).join(""));
      this.#writtenAt = this.#now();
    }
    this.#isScheduled = this.#lines.length > 0;
    // Use `setImmediate`, because a timer would wait at least a millisecond, which is longer than the gap.
    if (this.#isScheduled) setImmediate(() => this.#flush());
  }
}
