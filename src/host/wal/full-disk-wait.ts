import { DiskFullError } from "../errors.ts";
import { storageError } from "../files/node-files.ts";

/** Delay before a write is retried on a full disk. */
const retryMs = 500;

/**
 * Lets writes wait for space instead of failing. No output that depends on such a write has left the node, so this
 * looks like a slow disk. The whole write is repeated, since any part of the first attempt may be on disk.
 */
export class FullDiskWait {
  readonly #onFull: (error: DiskFullError) => void;
  #isOn = false;
  #wake: () => void = () => undefined;

  constructor(onFull: (error: DiskFullError) => void) {
    this.#onFull = onFull;
  }

  /**
   * While off, as it is at first, a full disk fails a write immediately, including one that is waiting. A node that
   * starts or stops cannot wait.
   */
  set(isOn: boolean): void {
    this.#isOn = isOn;
    if (!isOn) this.#wake();
  }

  /**
   * Writes to the file at `path`.
   *
   * @throws a typed error if the write fails.
   */
  async write(path: string, work: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        return await work();
      } catch (cause) {
        const error = storageError("write to", path, cause);
        if (!this.#isOn || !(error instanceof DiskFullError)) throw error;
        this.#onFull(error);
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
