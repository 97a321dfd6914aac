/** Runs asynchronous work one piece after the other. A failure doesn't stop the later pieces. */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  run<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#last.then(work);
    this.#last = result.catch(() => undefined);
    return result;
  }

  /** Resolves when all work so far has ended. */
  async drained(): Promise<void> {
    await this.#last;
  }
}
