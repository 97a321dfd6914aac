import { IntBuffer } from "../states/int-buffer.ts";

const wordsPerState = 4;
/**
 * The number of messages per process that can have a bit. Bit 0 is reserved for all other messages, and is never set.
 */
const bitsMax = 32 * wordsPerState - 1;

const cover = (column: IntBuffer, length: number): void => {
  while (column.length < length) column.push(0);
};

/**
 * For each local state, a bit set of the messages that are known to have no effect there. Stale messages pile up in the
 * network, so most deliveries are no-ops, and testing a bit is cheaper than a lookup in the transition table. The
 * "Paxos" row of `npm run bench -- explorer` measures the gain.
 */
export class IgnoredMessages {
  /** By message: its bit index in the sets of its receiver's states. */
  readonly #bits = new IntBuffer();
  readonly #sets = new IntBuffer();
  /** By process: how many of its messages have a bit. */
  readonly #counts: number[] = [];

  /** Records that a state of a process ignores a message, unless the process has used up its bits. */
  add(node: number, state: number, message: number): void {
    cover(this.#bits, message + 1);
    if (this.#bits.data[message] === 0) {
      const count = this.#counts[node] ?? 0;
      if (count === bitsMax) return;
      this.#counts[node] = count + 1;
      this.#bits.data[message] = count + 1;
    }
    const bit = this.#bits.data[message]!;
    cover(this.#sets, (state + 1) * wordsPerState);
    this.#sets.data[state * wordsPerState + (bit >> 5)]! |= 1 << bit;
  }

  /** 1 if the state is known to ignore the message, else 0. */
  has(state: number, message: number): number {
    if (message >= this.#bits.length || state * wordsPerState >= this.#sets.length) return 0;
    const bit = this.#bits.data[message]!;
    return (this.#sets.data[state * wordsPerState + (bit >> 5)]! >>> bit) & 1;
  }
}
