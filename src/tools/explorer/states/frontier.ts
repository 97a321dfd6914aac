import { IntBuffer } from "./int-buffer.ts";

/**
 * The states that have not been expanded yet, as a FIFO queue (one buffer per level) or as a stack. Records are stored
 * back to back, each with its length before and after it. A stack can defer records until all others are taken.
 */
export class Frontier {
  /** The buffer that holds the last record taken. On a stack, the next record added overwrites that record. */
  taken: Int32Array;
  length = 0;
  readonly #isStack: boolean;
  #open = new IntBuffer();
  #next = new IntBuffer();
  /** The deferred records. `#isDeferred` says whether the record being written is one of them. */
  #deferred = new IntBuffer();
  #isDeferred = false;
  /** The number of times that the stack ran empty and was replaced by the deferred records. */
  turns = 0;
  #cursor = 0;

  constructor(isStack: boolean) {
    this.#isStack = isStack;
    this.taken = this.#open.data;
  }

  get bytes(): number {
    return this.#open.bytes + (this.#isStack ? 0 : this.#next.bytes) + this.#deferred.bytes;
  }

  get isEmpty(): boolean {
    return this.#isStack
      ? this.#next.length + this.#deferred.length === 0
      : this.#cursor === this.#open.length && this.#next.length === 0;
  }

  /** Whether the next record starts a new breadth-first level. */
  get beginsLevel(): boolean {
    return !this.#isStack && this.#cursor === this.#open.length;
  }

  /** Reserves room for a record and returns its offset in `data`. */
  begin(length: number, isDeferred = false): number {
    this.#isDeferred = isDeferred;
    const records = this.#written();
    records.reserve(length + 2);
    return records.length + 1;
  }

  /** The buffer to write the record to. Read it again after every `begin`. */
  get data(): Int32Array {
    return this.#written().data;
  }

  /**
   * The buffer that the current record is written to. This is a method and not a getter because, in Node 20, each use
   * of a private getter calls into the runtime.
   */
  #written(): IntBuffer {
    return this.#isDeferred ? this.#deferred : this.#next;
  }

  /** Commits the record that was written at offset `at`. */
  end(at: number, length: number): void {
    const records = this.#written();
    records.data[at - 1] = length;
    records.data[at + length] = length;
    records.length = at + length + 1;
  }

  /** Removes the record that was committed last. */
  dropLast(length: number): void {
    this.#written().length -= length + 2;
  }

  /** Removes the next record, returns its offset in `taken` and sets `length`. Check `isEmpty` first. */
  take(): number {
    if (this.#isStack) {
      if (this.#next.length === 0) {
        [this.#next, this.#deferred] = [this.#deferred, this.#next];
        this.turns++;
      }
      const stack = this.#next;
      this.length = stack.data[stack.length - 1]!;
      stack.length -= this.length + 2;
      this.taken = stack.data;
      return stack.length + 1;
    }
    if (this.#cursor === this.#open.length) this.#turn();
    const at = this.#cursor + 1;
    this.length = this.taken[at - 1]!;
    this.#cursor += this.length + 2;
    return at;
  }

  #turn(): void {
    const done = this.#open;
    done.length = 0;
    this.#open = this.#next;
    this.#next = done;
    this.#cursor = 0;
    this.taken = this.#open.data;
  }
}
