import { DiskFullError } from "../errors.ts";
import { storageError } from "../files/node-files.ts";
import type { Shortage } from "../files/reserve-files.ts";

/** Delay before a write is retried on a full disk. */
const retryMs = 500;

/** Tries to free space for a write. Resolves with whether it has freed any. */
export type MakeRoom = (error: DiskFullError, shortage: Shortage) => Promise<boolean>;

/**
 * Lets writes take space from the reserve, or wait for space, instead of failing. No output that depends on such a
 * write has left the node, so this looks like a slow disk. The whole write is repeated, since any part of the first
 * attempt may be on disk.
 */
export class FullDiskWait {
  readonly #makeRoom: MakeRoom;
  #isOn = false;
  #isWaiting = false;
  #wake: () => void = () => undefined;

  constructor(makeRoom: MakeRoom) {
    this.#makeRoom = makeRoom;
  }

  /** Whether a write has met a full disk, and is not done yet. */
  get isWaiting(): boolean {
    return this.#isWaiting;
  }

  /**
   * Turns waiting on or off. It is off at first, since a node that is starting or stopping cannot wait. While it is
   * off, a write fails as soon as no room can be made, even a write that was already waiting.
   */
  set(isOn: boolean): void {
    this.#isOn = isOn;
    if (!isOn) this.retry();
  }

  /** Repeats a waiting write now. */
  retry(): void {
    this.#wake();
  }

  /**
   * Runs a write. `shortage` is what it needs if the disk is full.
   *
   * @throws a typed error if the write fails.
   */
  async write(shortage: Shortage, work: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        await work();
        this.#isWaiting = false;
        return;
      } catch (cause) {
        const error = storageError("write to", shortage.path, cause);
        if (!(error instanceof DiskFullError)) throw error;
        this.#isWaiting = true;
        // This loop terminates, since the reserve shrinks with each retry.
        if (await this.#makeRoom(error, shortage)) continue;
        if (!this.#isOn) throw error;
      }
      await this.#pause();
    }
  }

  #pause(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, retryMs);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}
